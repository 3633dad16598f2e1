#include "config/entry.h"

#include <algorithm>
#include <charconv>
#include <regex>

#include "config/input/limits.h"

namespace csnake::config {

Entry::Entry(const Config& config, const input::Node& node, std::string_view where,
             std::span<const std::string_view> known)
    : config_(config), node_(node), where_(where), good_(CheckKeys(config, node, where, known)) {}

bool Entry::Has(const char* key) const { return good_ && node_[key]; }

void Entry::Complain(const input::Node& at, const std::string& what) {
  if (good_) good_ = config::At(config_, at.Mark(), where_ + ": " + what);
}

void Entry::Text(const char* key, std::string& out) {
  if (!Has(key)) return;
  const input::Node value = node_[key];
  if (value.IsNull()) return Complain(key, "expected a value");
  if (!value.IsScalar()) return Complain(key, "expected one value, not a list or map");
  if (value.Scalar().empty()) return Complain(key, "expected a value");
  out = value.Scalar();
}

void Entry::Texts(const char* key, std::vector<std::string>& out) {
  if (Has(key)) Texts(key, node_[key], out);
}

void Entry::Texts(const std::string& label, const input::Node& value, std::vector<std::string>& out) {
  if (!value.IsScalar() && !value.IsSequence()) return Complain(value, label + ": expected a list, such as [a, b]");
  if (value.IsScalar()) out.push_back(value.Scalar());
  for (const input::Node& item : value.Items()) {
    if (item.IsNull()) return Complain(item, label + ": a value is missing; the words null and ~ need quotes");
    if (item.Members().size() == 1 && item.Members()[0].value.IsNull())
      return Complain(item, label + ": expected one value, not a map; a word with braces needs quotes, such as \"{" +
                                input::Excerpt(item.Members()[0].key.Scalar()) + "}\"");
    if (!item.IsScalar()) return Complain(item, label + ": expected one value, not a list or map");
    out.push_back(item.Scalar());
  }
  if (out.empty()) Complain(value, label + ": expected at least one value");
}

void Entry::Commands(const char* key, std::vector<std::vector<std::string>>& out) {
  if (!Has(key)) return;
  const input::Node list = node_[key];
  if (std::ranges::none_of(list.Items(), &input::Node::IsSequence)) return Texts(key, list, out.emplace_back());
  for (const input::Node& command : list.Items()) Texts(key, command, out.emplace_back());
}

std::vector<std::pair<std::string, input::Node>> Entry::Members(const char* key, std::string_view example) {
  std::vector<std::pair<std::string, input::Node>> members;
  if (!Has(key)) return members;
  const input::Node map = node_[key];
  if (!map.IsMap()) Complain(key, "expected names with values, such as " + std::string(example));
  for (const auto& [name, value] : map.Members()) {
    if (name.Scalar().empty()) Complain(name, std::string(key) + ": a name must be one word");
    if (good_) members.emplace_back(name.Scalar(), value);
  }
  return members;
}

void Entry::Variables(const char* key, std::map<std::string, std::string>& out) {
  for (const auto& [name, value] : Members(key, "{TIMEOUT: \"3\"}")) {
    if (!value.IsScalar()) return Complain(value, std::string(key) + ": " + name + ": expected one value, or \"\"");
    if (name.find('=') != std::string::npos)
      return Complain(value, std::string(key) + ": a variable's name has no \"=\", unlike \"" + name + "\"");
    out.emplace(name, value.Scalar());
  }
}

void Entry::Pattern(const char* key, std::string& out) {
  Text(key, out);
  if (out.empty()) return;
  if (out.size() > input::kPatternBytesMax)
    return Complain(
        key, "the regular expression is too long; the limit is " + std::to_string(input::kPatternBytesMax) + " bytes");
  try {
    const std::regex checked(out);
  } catch (const std::regex_error& error) {
    Complain(key, "expected a regular expression, not \"" + out + "\": " + error.what());
  }
}

void Entry::Cpus(int& out) {
  std::string text;
  Text("cpus", text);
  if (text.empty()) return;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
  if (error != std::errc() || end != text.data() + text.size() || out < 1 || out > 1024)
    Complain("cpus", "expected a whole number from 1 to 1024, not \"" + text + "\"");
}

}  // namespace csnake::config
