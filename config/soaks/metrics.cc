#include "config/soaks/metrics.h"

#include <algorithm>
#include <cctype>

namespace csnake::config {
namespace {

void SkipBlanks(std::string_view& text) { text.remove_prefix(std::min(text.size(), text.find_first_not_of(" \t"))); }

bool TakeToken(std::string_view& text, std::string_view token) {
  SkipBlanks(text);
  if (!text.starts_with(token)) return false;
  text.remove_prefix(token.size());
  return true;
}

std::string TakeName(std::string_view& text) {
  SkipBlanks(text);
  const auto is_part = [](unsigned char letter) { return std::isalnum(letter) != 0 || letter == '_' || letter == ':'; };
  std::string name(text.begin(), std::ranges::find_if_not(text, is_part));
  text.remove_prefix(name.size());
  return name;
}

// Only \n, \" and \\ are escapes, so that the \d of a regular expression keeps its meaning.
std::optional<std::string> TakeQuoted(std::string_view& text) {
  const char quote = TakeToken(text, "'") ? '\'' : '"';
  if (quote == '"' && !TakeToken(text, "\"")) return std::nullopt;
  std::string value;
  for (; !text.empty() && text.front() != quote; text.remove_prefix(1)) {
    const bool is_escape =
        text.size() > 1 && text[0] == '\\' && (text[1] == 'n' || text[1] == quote || text[1] == '\\');
    if (is_escape) text.remove_prefix(1);
    value += is_escape && text.front() == 'n' ? '\n' : text.front();
  }
  if (text.empty()) return std::nullopt;
  text.remove_prefix(1);
  return value;
}

std::optional<Label> TakeLabel(std::string_view& text) {
  const std::string name = TakeName(text);
  for (const char* relation : {"=~", "!~", "!=", "="})
    if (!name.empty() && TakeToken(text, relation))
      return TakeQuoted(text).transform([&](std::string value) { return Label{name, relation, std::move(value)}; });
  return std::nullopt;
}

}  // namespace

std::optional<Metric> TakeMetric(std::string_view& text) {
  Metric metric{TakeName(text)};
  if (metric.name.empty()) return std::nullopt;
  if (!TakeToken(text, "{")) return metric;
  while (!TakeToken(text, "}")) {
    std::optional<Label> label = TakeLabel(text);
    if (!label || !(TakeToken(text, ",") || text.starts_with('}'))) return std::nullopt;
    metric.labels.push_back(*std::move(label));
  }
  SkipBlanks(text);
  std::ranges::sort(metric.labels);
  return metric;
}

}  // namespace csnake::config
