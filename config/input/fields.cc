#include "config/input/fields.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <cmath>
#include <optional>

#include "config/input/text.h"

namespace csnake::input {
namespace {

std::string Enumerate(std::initializer_list<std::string_view> names) {
  std::string text;
  for (const std::string_view& name : names)
    text += (text.empty() ? "" : &name + 1 == names.end() ? " and " : ", ") + std::string(name);
  return text;
}

std::optional<double> ParseNumber(std::string_view text) {
  if (text.starts_with('+')) text.remove_prefix(1);
  double value = 0;
  const auto [end, error] = std::from_chars(text.begin(), text.end(), value);
  if (error != std::errc() || end != text.end() || !std::isfinite(value)) return std::nullopt;
  return value;
}

}  // namespace

Fields::Fields(const std::string& file, Node node, std::initializer_list<std::string_view> known)
    : file_(file), node_(std::move(node)) {
  if (node_.IsNull() && node_.Mark().line == 0) Complain("the file is empty");
  if (!node_.IsMap()) Complain("expected keys with values, out of these: " + Enumerate(known));
  for (const auto& [key, value] : node_.Members()) {
    if (std::ranges::find(known, key.Scalar()) != known.end()) continue;
    Complain(key, "unknown key `" + Excerpt(key.Scalar()) + "`; there are " + Enumerate(known) +
                      (value.IsNull() ? "; within braces, a text that has a comma needs quotes" : ""));
    return;
  }
}

void Fields::Require(std::initializer_list<std::string_view> keys) {
  for (const std::string_view key : keys)
    if (!Has(key)) Complain("`" + std::string(key) + "` is missing");
}

std::string Fields::Text(std::string_view key) {
  const Node value = node_[key];
  if (value && !value.IsScalar()) Expected(key, "one value");
  return value.Scalar();
}

std::string Fields::Word(std::string_view key) {
  std::string text = Text(key);
  if (Has(key) && text.empty()) Expected(key, "a value");
  return text;
}

int64_t Fields::Whole(std::string_view key, int64_t min, int64_t max) {
  if (!Has(key)) return 0;
  const auto value = ParseNumber(node_[key].Scalar());
  if (value && *value == std::floor(*value) && *value >= static_cast<double>(min) && *value <= static_cast<double>(max))
    return static_cast<int64_t>(*value);
  Expected(key, "a whole number from " + std::to_string(min) + " to " + std::to_string(max) +
                    " without a unit or separators");
  return 0;
}

double Fields::Number(std::string_view key) {
  if (!Has(key)) return 0;
  if (const auto value = ParseNumber(node_[key].Scalar()); value && *value >= 0) return *value;
  Expected(key, "a number that is not negative, such as 1200.5");
  return 0;
}

bool Fields::Flag(std::string_view key) {
  std::string text = node_[key].Scalar();
  std::ranges::transform(text, text.begin(), [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
  if (text == "true" || text == "yes" || text == "y" || text == "on") return true;
  if (Has(key) && text != "false" && text != "no" && text != "n" && text != "off") Expected(key, "true or false");
  return false;
}

std::span<const Node> Fields::List(std::string_view key) {
  const Node value = node_[key];
  if (value && !value.IsNull() && !value.IsSequence()) Expected(key, "a list");
  return value.Items();
}

std::vector<std::string> Fields::Texts(std::string_view key) {
  if (const Node value = node_[key]; value.IsScalar()) return {value.Scalar()};
  std::vector<std::string> texts;
  for (const Node& item : List(key)) {
    if (!item.IsScalar()) Complain(item, std::string(key) + ": expected one value, not a list or map");
    texts.push_back(item.Scalar());
  }
  return texts;
}

void Fields::Complain(const Node& at, const std::string& what) {
  if (good_) good_ = At(file_, at.Mark(), AsUtf8(what));
}

void Fields::Expected(std::string_view key, const std::string& expected) {
  const Node value = node_[key];
  Complain(value, std::string(key) + ": expected " + expected +
                      (value.IsNull()           ? ", but it has none"
                       : value.Scalar().empty() ? ""
                                                : ", not `" + Excerpt(value.Scalar()) + "`"));
}

}  // namespace csnake::input
