#include "runner/health/numbers.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <cmath>
#include <span>
#include <string>
#include <system_error>
#include <vector>

namespace csnake::runner {
namespace {

// The last four are the typographic apostrophe and the no-break, thin and narrow blanks of locales, in UTF-8.
constexpr std::array<std::string_view, 9> kSigns = {
    ".", ",", " ", "'", "_", "\xe2\x80\x99", "\xc2\xa0", "\xe2\x80\x89", "\xe2\x80\xaf"};
// What load tools count, in lower case and without the s of the plural.
constexpr std::array<std::string_view, 21> kUnits = {"b",   "bit", "bp",  "byte",    "ep",  "event", "hz",
                                                     "iop", "it",  "msg", "op",      "pkt", "pp",    "qp",
                                                     "rec", "req", "rp",  "request", "row", "tp",    "txn"};

size_t CountDigits(std::string_view text) {
  return static_cast<size_t>(std::ranges::find_if_not(text, IsDigit) - text.begin());
}

std::string_view SignOf(std::string_view text) {
  for (const std::string_view sign : kSigns)
    if (text.starts_with(sign)) return sign;
  return {};
}

size_t ExponentLength(std::string_view text) {
  if (!text.starts_with('e') && !text.starts_with('E')) return 0;
  const size_t begin = text.size() > 1 && (text[1] == '+' || text[1] == '-') ? 2 : 1;
  const size_t digits = CountDigits(text.substr(begin));
  return digits == 0 ? 0 : begin + digits;
}

bool IsFirstGroup(std::string_view digits) { return !digits.empty() && digits.size() <= 3 && digits[0] != '0'; }

struct Group {
  std::string_view sign;  // Before it.
  std::string_view digits;
};

// Groups of three; with commas also the Indian 12,34,567.
bool AreThousands(std::span<const Group> groups) {
  if (groups.size() == 1) return true;
  const std::string_view sign = groups[1].sign;
  const size_t width = sign == "," && groups[1].digits.size() == 2 ? 2 : 3;
  return IsFirstGroup(groups[0].digits) && groups.back().sign == sign && groups.back().digits.size() == 3 &&
         std::ranges::all_of(groups.subspan(1, groups.size() - 2),
                             [&](const Group& group) { return group.sign == sign && group.digits.size() == width; });
}

// Leaves in `text` what follows the last group.
std::vector<Group> TakeGroups(std::string_view& text) {
  std::vector<Group> groups{{"", text.substr(0, CountDigits(text))}};
  text.remove_prefix(groups[0].digits.size());
  for (std::string_view sign = SignOf(text); !sign.empty(); sign = SignOf(text)) {
    const size_t digits = CountDigits(text.substr(sign.size()));
    if (digits == 0) break;
    groups.push_back({sign, text.substr(sign.size(), digits)});
    text.remove_prefix(sign.size() + digits);
  }
  return groups;
}

}  // namespace

size_t DigitsLength(std::string_view text, Joins joins) {
  size_t at = CountDigits(text);
  bool blanks = joins.blanks && IsFirstGroup(text.substr(0, at));
  for (std::string_view sign = SignOf(text.substr(at)); !sign.empty(); sign = SignOf(text.substr(at))) {
    const size_t digits = CountDigits(text.substr(at + sign.size()));
    if (digits == 0 || (sign == "," && !joins.commas) || (sign == " " && (!blanks || digits != 3))) break;
    blanks = blanks && sign == " ";
    at += sign.size() + digits;
  }
  return at == 0 ? 0 : at + ExponentLength(text.substr(at));
}

std::optional<Digits> ParseDigits(std::string_view text) {
  const std::vector<Group> groups = TakeGroups(text);
  if (text.size() != ExponentLength(text)) return std::nullopt;
  const Group& last = groups.back();
  const bool fraction = (last.sign == "." || last.sign == ",") && groups[groups.size() - 2].sign != last.sign;
  const auto whole = std::span(groups).first(groups.size() - (fraction ? 1 : 0));
  if (!AreThousands(whole)) return std::nullopt;

  Digits digits{.bare = groups.size() == 1 && text.empty()};
  if (fraction && groups.size() == 2 && text.empty() && AreThousands(groups))
    digits.doubtful = last.sign[0];
  else if (fraction)
    digits.decimal = last.sign[0];
  else if (last.sign == "." || last.sign == ",")
    digits.decimal = last.sign == "." ? ',' : '.';

  std::string plain;
  for (const Group& group : whole) plain += group.digits;
  if (fraction) plain.append(".").append(last.digits);
  plain += text;
  if (std::from_chars(plain.data(), plain.data() + plain.size(), digits.value).ec != std::errc()) return std::nullopt;
  return digits;
}

Prefix PrefixOf(std::string_view text) {
  if (text.empty()) return {};
  const size_t power = std::string_view("KMG").find(text[0] == 'k' ? 'K' : text[0]);
  if (power == std::string_view::npos) return {};
  const bool binary = text.substr(1).starts_with('i') && (text.size() == 2 || text[2] < 'a' || text[2] == 'b');
  return {binary ? 2U : 1U, std::pow(binary ? 1024.0 : 1000.0, static_cast<double>(power + 1))};
}

Prefix UnitPrefixOf(std::string_view text) {
  const Prefix prefix = PrefixOf(text);
  text.remove_prefix(prefix.length);
  std::string unit(text.begin(), std::ranges::find_if_not(text, IsLetter));
  for (char& c : unit) c = static_cast<char>(std::tolower(c));
  if (unit.size() > 1 && unit.ends_with('s')) unit.pop_back();
  return unit.empty() || std::ranges::count(kUnits, unit) > 0 ? prefix : Prefix{};
}

}  // namespace csnake::runner
