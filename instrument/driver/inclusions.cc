#include "instrument/driver/inclusions.h"

#include <algorithm>
#include <array>

namespace csnake::instrument {
namespace {

constexpr size_t kNone = std::string_view::npos;

void SkipPast(std::string_view& text, std::string_view end, size_t from = 0) {
  const size_t at = text.find(end, from);
  text.remove_prefix(at == kNone ? text.size() : at + end.size());
}

void SkipAny(std::string_view& text, std::string_view characters) {
  text.remove_prefix(std::min(text.find_first_not_of(characters), text.size()));
}

// Of what follows the '#' of a directive; empty when that includes nothing by name.
std::string_view IncludedName(std::string_view text) {
  constexpr std::string_view kInclude = "include";
  SkipAny(text, " \t");
  if (!text.starts_with(kInclude)) return {};
  text.remove_prefix(kInclude.size());
  SkipAny(text, " \t");
  if (!text.starts_with('"') && !text.starts_with('<')) return {};
  const size_t end = text.find_first_of(text.front() == '<' ? ">\n" : "\"\n", 1);
  return end == kNone || text[end] == '\n' ? std::string_view() : text.substr(1, end - 1);
}

}  // namespace

Inclusions SkimInclusions(std::string_view text) {
  constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";
  if (text.starts_with(kByteOrderMark)) text.remove_prefix(kByteOrderMark.size());
  Inclusions found;
  while (SkipAny(text, " \t\r\n\f\v"), !text.empty()) {
    if (text.starts_with("/*")) {
      SkipPast(text, "*/", 2);
      continue;
    }
    found.has_code |= !text.starts_with('#') && !text.starts_with("//");
    if (const std::string_view name = text.starts_with('#') ? IncludedName(text.substr(1)) : ""; !name.empty())
      found.names.emplace_back(name);
    SkipPast(text, "\n");
  }
  return found;
}

std::vector<std::filesystem::path> IncludeFolders(const std::vector<std::string>& arguments) {
  std::vector<std::filesystem::path> folders;
  for (const std::string_view option : {"-iquote", "-I"}) {
    for (size_t i = 0; i < arguments.size(); ++i) {
      if (!arguments[i].starts_with(option)) continue;
      if (arguments[i] != option)
        folders.emplace_back(arguments[i].substr(option.size()));
      else if (++i < arguments.size())
        folders.emplace_back(arguments[i]);
    }
  }
  return folders;
}

bool IsSourceName(std::string_view path) {
  static constexpr auto kEndings = std::to_array<std::string_view>(
      {".c", ".cc", ".cpp", ".cxx", ".c++", ".cp", ".C", ".CC", ".CPP", ".CXX", ".C++"});
  return std::ranges::any_of(kEndings, [path](std::string_view ending) { return path.ends_with(ending); });
}

}  // namespace csnake::instrument
