#include "config/placeholders.h"

#include <algorithm>

namespace csnake::config {
namespace {

bool IsPlaceholder(std::string_view text) {
  const size_t colon = text.find(':');
  return IsName(text.substr(0, colon)) && (colon == std::string_view::npos || IsName(text.substr(colon + 1)));
}

// Calls `on_name` for each placeholder, `on_text` for what is between them.
template <typename OnName, typename OnText>
void Split(std::string_view text, const OnName& on_name, const OnText& on_text) {
  size_t done = 0;
  for (size_t open = text.find('{'); open != std::string_view::npos; open = text.find('{', open + 1)) {
    const size_t close = text.find_first_of("{}", open + 1);
    if (close == std::string_view::npos) break;
    if (text[close] == '{') continue;
    const std::string_view name = text.substr(open + 1, close - open - 1);
    if (!IsPlaceholder(name) || (open > 0 && text[open - 1] == '$')) continue;
    on_text(text.substr(done, open - done));
    on_name(name);
    done = close + 1;
  }
  on_text(text.substr(done));
}

}  // namespace

bool IsName(std::string_view text) {
  const auto letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; };
  const auto later = [&](char c) { return letter(c) || (c >= '0' && c <= '9') || c == '-'; };
  return !text.empty() && letter(text.front()) && std::ranges::all_of(text, later);
}

std::vector<std::string> PlaceholdersIn(std::string_view text) {
  std::vector<std::string> names;
  Split(text, [&](std::string_view name) { names.emplace_back(name); }, [](std::string_view) {});
  std::erase_if(names, [](const std::string& name) { return name.contains(':'); });
  return names;
}

std::vector<std::string> NamesIn(std::string_view text, std::string_view kind) {
  std::vector<std::string> names;
  const auto on_name = [&](std::string_view name) {
    const size_t colon = name.find(':');
    if (colon != std::string_view::npos && name.substr(0, colon) == kind) names.emplace_back(name.substr(colon + 1));
  };
  Split(text, on_name, [](std::string_view) {});
  return names;
}

std::string FillOnly(std::string_view text, std::string_view wanted, std::string_view value) {
  std::string filled;
  const auto on_name = [&](std::string_view name) {
    filled += name == wanted ? std::string(value) : "{" + std::string(name) + "}";
  };
  Split(text, on_name, [&](std::string_view between) { filled += between; });
  return filled;
}

std::string Fill(std::string_view text, const std::map<std::string, std::string>& values) {
  std::string filled;
  const auto on_name = [&](std::string_view name) {
    const auto value = values.find(std::string(name));
    if (constexpr std::string_view kLiteral = "literal:"; name.starts_with(kLiteral))
      name.remove_prefix(kLiteral.size());
    filled += value == values.end() ? "{" + std::string(name) + "}" : value->second;
  };
  Split(text, on_name, [&](std::string_view between) { filled += between; });
  return filled;
}

}  // namespace csnake::config
