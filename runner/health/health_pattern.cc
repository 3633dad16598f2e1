#include "runner/health/health_pattern.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <ranges>

#include "runner/health/durations.h"

namespace csnake::runner {
namespace {

constexpr std::string_view kNumber = "{number}";
constexpr std::string_view kAny = "{any}";
constexpr size_t kNowhere = std::string_view::npos;
constexpr size_t kDigitsMax = 64;  // Bounds the work for each place in a line.
constexpr size_t kQuotedMax = 200;
constexpr double kValueMax = 1e30;  // Leaves room for sums.
constexpr double kJump = 10;        // 1.024 and then 998 are rather two numbers near 1000 than so steep a rise.

constexpr std::string_view kNoNumber = "is no number. If it is a list, write the comma into the pattern: \"{number},\"";
constexpr std::string_view kNegative = "is negative, and health is a rate";
constexpr std::string_view kTwoNumbers =
    "may be one number or two. If it is one, write the text on both sides of it into the pattern; if they are two, "
    "write {any} for the other one";
constexpr std::string_view kOddUnit =
    "has a unit that may scale it. If it does not, write the unit into the pattern, behind {number}";

std::string_view TrimLeft(std::string_view text) {
  return text.substr(std::min(text.find_first_not_of(" \t"), text.size()));
}
std::string_view TrimRight(std::string_view text) { return text.substr(0, text.find_last_not_of(" \t") + 1); }

std::vector<std::string> Pieces(std::string_view text) {
  std::vector<std::string> pieces;
  for (size_t any = text.find(kAny); any != kNowhere; any = text.find(kAny)) {
    pieces.emplace_back(TrimLeft(TrimRight(text.substr(0, any))));
    text.remove_prefix(any + kAny.size());
  }
  pieces.emplace_back(TrimLeft(TrimRight(text)));
  return pieces;
}

// The length of the escape sequence that `text` begins with (ECMA-48). One that is not closed ends with its line.
size_t EscapeLength(std::string_view text) {
  size_t at = 1;
  const auto skip = [&](char low, char high) {
    while (at < text.size() && text[at] >= low && text[at] <= high) ++at;
  };
  if (text.substr(1).starts_with(']')) {  // A title or a link.
    at = std::min(text.find_first_of("\a\x1b\r\n", 1), text.size());
    return text.substr(at).starts_with('\a') ? at + 1 : at;
  }
  const bool control = text.substr(1).starts_with('[');
  at += control ? 1 : 0;
  skip(' ', control ? '?' : '/');
  return at < text.size() && text[at] >= '0' ? at + 1 : at;
}

bool MovesCursor(std::string_view escape) {
  return escape ==
             "\x1b"
             "8" ||
         (escape.size() > 2 && escape[1] == '[' && std::string_view("ABDEFGHdfu").contains(escape.back()));
}

std::string_view FirstWord(std::string_view text) { return text.substr(0, text.find_first_of(" \t")); }
bool IsLabel(std::string_view text) {
  const size_t end = text.find_first_of(":= \t,;");
  return end != kNowhere && (text[end] == ':' || text[end] == '=');
}

// Whether what follows a number shows that the number is over: the end, punctuation, or the label of the next one.
bool ClosesNumber(std::string_view rest) {
  rest = TrimLeft(rest);
  return rest.empty() || rest.starts_with("/s") || std::string_view(",;|()[]").contains(rest[0]) || IsLabel(rest);
}

// The 15 of 12:00:15, or the 3 of node3.
bool EndsOtherWord(std::string_view line, size_t at) {
  return (at > 0 && (IsLetter(line[at - 1]) || line[at - 1] == '#')) ||
         (at > 1 && std::string_view(":/-").contains(line[at - 1]) && IsDigit(line[at - 2]));
}

// The 99 of p99, or the 2 of replica-2.
bool EndsName(std::string_view line, size_t at) {
  if (at > 0 && (line[at - 1] == '-' || line[at - 1] == '_')) --at;
  return at > 0 && IsLetter(line[at - 1]);
}

bool HasMinus(std::string_view line, size_t at) {
  return at > 0 && line[at - 1] == '-' && (at == 1 || std::string_view(" \t:=([|,;\"").contains(line[at - 2]));
}

}  // namespace

std::string WithoutEscapes(std::string_view output) {
  std::string text;
  for (size_t at = output.find('\x1b'); at != kNowhere; at = output.find('\x1b')) {
    text += output.substr(0, at);
    output.remove_prefix(at + EscapeLength(output.substr(at)));
  }
  return text += output;
}

std::vector<std::string> PlainLines(std::string_view output) {
  std::vector<std::string> lines(1);
  while (!output.empty()) {
    const char c = output[0];
    const std::string_view part = output.substr(0, c == '\x1b' ? EscapeLength(output) : 1);
    output.remove_prefix(part.size());
    if (c == '\n' || c == '\r' || c == '\b' || MovesCursor(part)) {
      if (!lines.back().empty()) lines.emplace_back();
    } else if (c == '\t' || (part.starts_with("\x1b[") && part.ends_with('C'))) {
      lines.back() += '\t';
    } else if (static_cast<unsigned char>(c) >= ' ') {
      lines.back() += c;
    }
  }
  std::erase_if(lines, [](const std::string& line) { return TrimLeft(line).empty(); });
  return lines;
}

std::string QuotedLine(std::string_view line) {
  line = TrimLeft(TrimRight(line));
  std::string quoted = "\"";
  for (const char c : line.substr(0, kQuotedMax))
    quoted += c >= ' ' && c <= '~' ? std::string(1, c) : fmt::format("\\x{:02x}", static_cast<unsigned char>(c));
  return quoted + (line.size() > kQuotedMax ? "...\"" : "\"");
}

HealthPattern::HealthPattern(std::string_view pattern, char decimal) : decimal_(decimal) {
  const size_t number = std::min(pattern.find(kNumber), pattern.size());
  heads_ = Pieces(pattern.substr(0, number));
  tails_ = Pieces(pattern.substr(std::min(number + kNumber.size(), pattern.size())));
  before_ = heads_.back();
  after_ = tails_.front();
  heads_.pop_back();
  tails_.erase(tails_.begin());
  joins_.commas = !pattern.substr(0, number).ends_with(',');
  joins_.blanks = (heads_.empty() || !before_.empty()) && (tails_.empty() || !after_.empty());
}

HealthPattern HealthPattern::OfLevel(std::string_view pattern) {
  HealthPattern made(pattern);
  made.level_ = true;
  return made;
}

// What lies between the heads and the tails; empty when one of them is missing.
std::string_view HealthPattern::Middle(std::string_view line) const {
  for (const std::string& head : heads_) {
    const size_t at = line.find(head);
    line = at == kNowhere ? "" : line.substr(at + head.size());
  }
  for (const std::string& tail : std::views::reverse(tails_)) {
    const size_t at = line.rfind(tail);
    line = at == kNowhere ? "" : line.substr(0, at);
  }
  return line;
}

bool HealthPattern::BeginsAt(std::string_view line, size_t at) const {
  const bool bare_point = line[at] == '.' && at + 1 < line.size() && IsDigit(line[at + 1]) &&
                          (at == 0 || std::string_view(" \t:=(").contains(line[at - 1]) || HasMinus(line, at));
  if ((!IsDigit(line[at]) && !bare_point) || (at > 0 && IsDigit(line[at - 1]))) return false;
  if (before_.empty()) return true;
  const bool minus = HasMinus(line, at) && !before_.ends_with('-');
  std::string_view head = TrimRight(line.substr(0, at - (minus ? 1 : 0)));
  if (!head.ends_with(before_)) return false;
  head.remove_suffix(before_.size());
  return head.empty() || !IsLetter(head.back()) || !IsLetter(before_[0]);  // "ops=" is not the end of "drops=".
}

// For a pattern that ends with the number: what follows it may be its unit, or the label of the next number.
HealthPattern::Match HealthPattern::WithUnit(Match match) const {
  const std::string_view rest = TrimLeft(match.rest);
  const double factor = UnitPrefixOf(rest).factor;
  if (rest.size() == match.rest.size()) {
    const bool lone_m = rest.starts_with('m') && (rest.size() == 1 || !IsLetter(rest[1]));
    if (factor == 1 && (PrefixOf(rest).length > 0 || lone_m)) match.problem = kOddUnit;
    match.factor = factor;
  } else if (factor != 1 && !IsLabel(rest)) {
    // In "ops/s 100 MB/s 3.2" labels have no colon.
    const std::string_view next = TrimLeft(rest.substr(FirstWord(rest).size()));
    const bool may_label = IsLetter(FirstWord(rest).back()) && !next.empty() && IsDigit(next[0]);
    if (may_label && !before_.empty() && IsLetter(before_.back())) match.problem = kOddUnit;
    match.factor = factor;
  }
  return match;
}

// `text` has `length` bytes of digits. A pattern that names a unit gets the number in that unit.
std::optional<HealthPattern::Match> HealthPattern::MatchRest(std::string_view text, size_t length) const {
  Match match{text.substr(0, length), text.substr(length)};
  const std::string_view rest = TrimLeft(match.rest);
  if (after_.empty()) return WithUnit(match);
  if (rest.starts_with(after_)) return match;
  const Prefix printed = PrefixOf(rest);
  const Prefix named = UnitPrefixOf(after_);
  const std::string_view unit = TrimLeft(std::string_view(after_).substr(named.length));
  if ((unit.empty() && UnitPrefixOf(rest).length == 0) || !TrimLeft(rest.substr(printed.length)).starts_with(unit))
    return std::nullopt;
  match.factor = printed.factor / named.factor;
  return match;
}

std::optional<HealthPattern::Match> HealthPattern::MatchDigits(std::string_view text, bool blanks) const {
  const auto length = [&](bool commas, bool with_blanks) {
    return DigitsLength(text.substr(0, kDigitsMax), {commas, with_blanks});
  };
  const size_t plain = length(joins_.commas, false);
  if (const size_t grouped = length(joins_.commas, blanks); grouped > plain) {
    if (auto match = MatchRest(text, grouped)) {
      const bool closed = !before_.empty() && (!after_.empty() || ClosesNumber(match->rest));
      if (!closed && !match->digits.contains(" 0")) match->problem = kTwoNumbers;
      return match;
    }
  }
  if (auto match = MatchRest(text, plain)) return match;
  return after_.starts_with(',') ? MatchRest(text, length(false, false)) : std::nullopt;
}

std::optional<HealthPattern::Match> HealthPattern::MatchTime(std::string_view text) const {
  const TimeUnit named = TimeUnitOf(after_);
  // "{number} ms" does not mean the time of day with which a line begins.
  const auto time = DurationOf(text.substr(0, kDigitsMax), named.ns == 0 || !before_.empty());
  if (!time) return std::nullopt;
  const std::string_view rest = text.substr(time->length);
  if (!TrimLeft(rest).starts_with(TrimLeft(std::string_view(after_).substr(named.length)))) return std::nullopt;
  const double unit_ns = named.ns > 0 ? named.ns : time->unit_ns;
  return Match{.digits = text.substr(time->last_part, time->digits),
               .rest = rest,
               .factor = time->unit_ns / unit_ns,
               .unit_ns = unit_ns,
               .added = time->before_ns / unit_ns};
}

std::vector<HealthPattern::Match> HealthPattern::Find(std::string_view line) const {
  std::vector<Match> all;
  for (size_t at = 0; at < line.size(); ++at) {
    if (!BeginsAt(line, at)) continue;
    const std::string_view text = line.substr(at);
    auto match = level_ ? MatchTime(text) : std::nullopt;
    if (!match) match = MatchDigits(text, joins_.blanks && (!before_.empty() || !EndsOtherWord(line, at)));
    if (level_ && before_.empty() && EndsName(line, at)) match.reset();
    const size_t length =
        match ? text.size() - match->rest.size() : DigitsLength(text.substr(0, kDigitsMax), {joins_.commas, false});
    if (match) {
      match->negative = HasMinus(line, at) && !before_.ends_with('-');
      if (match->negative && !level_) match->problem = kNegative;
      if (length + 4 >= kDigitsMax) match->problem = kNoNumber;
      if (before_.empty()) all.clear();
      all.push_back(*match);
    }
    if (match || before_.empty()) at += length - 1;
  }
  return all;
}

bool HealthPattern::Contradicts(const Match& match, const Digits& digits) const {
  if (assumed_.empty()) return false;
  return digits.decimal == ',' || (!level_ && assumed_digits_.doubtful == '.' && digits.bare && match.factor == 1 &&
                                   digits.value < 1000 && digits.value > kJump * assumed_digits_.value);
}

double HealthPattern::Resolve(const Match& match, const Digits& digits, std::string_view line) {
  if (digits.decimal != 0) {
    decimal_ = digits.decimal;
    assumed_.clear();
  }
  if (digits.bare && match.factor == 1 && digits.value > 0 && digits.value < 1000 && assumed_.empty())
    whole_numbers_ = true;
  if (digits.doubtful == 0) return digits.value;
  bool separates = digits.doubtful != decimal_;
  if (decimal_ == 0) {
    const bool shown = !level_ && whole_numbers_ && match.factor == 1;
    separates = shown || digits.doubtful == ',';
    if (!shown && match.factor == 1) {
      assumed_ = line;
      assumed_digits_ = digits;
    }
  }
  return separates ? std::round(digits.value * 1000) : digits.value;
}

Reading HealthPattern::Read(std::string_view line) {
  const std::vector<Match> matches = Find(Middle(line));
  return matches.empty() ? Reading{} : ReadMatch(matches.back(), line);
}

std::vector<Reading> HealthPattern::ReadAll(std::string_view line) {
  std::vector<Reading> all;
  for (const Match& match : Find(Middle(line))) all.push_back(ReadMatch(match, line));
  return all;
}

Reading HealthPattern::ReadMatch(const Match& match, std::string_view line) {
  const auto digits = ParseDigits(match.digits);
  if (!match.problem.empty() || !digits || digits->value * match.factor > kValueMax)
    return {.problem = fmt::format("In the line {}, {} {}.", QuotedLine(line), QuotedLine(match.digits),
                                   match.problem.empty() ? kNoNumber : match.problem)};
  if (Contradicts(match, *digits))
    return {.problem = fmt::format("The line {} was read in English notation, but the line {} does not fit that. Make "
                                   "the program print plain numbers, such as with env: {{LC_ALL: C}}.",
                                   QuotedLine(assumed_), QuotedLine(line)),
            .contradicts = true};
  if (!grouped_.empty() && match.rest.size() > 1 && match.rest[0] == ' ' && IsDigit(match.rest[1]))
    return {.problem = fmt::format("The line {} was read as one number, but the line {} has two. Write {{any}} for the "
                                   "second: \"{{number}} {{any}}\".",
                                   QuotedLine(grouped_), QuotedLine(line)),
            .contradicts = true};
  if (match.digits.contains(' ')) grouped_ = line;
  const double value = match.added + Resolve(match, *digits, line) * match.factor;
  return {.value = match.negative ? -value : value, .unit_ns = match.unit_ns};
}

}  // namespace csnake::runner
