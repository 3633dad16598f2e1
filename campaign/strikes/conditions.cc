#include "campaign/strikes/conditions.h"

#include <cstddef>
#include <filesystem>
#include <fstream>
#include <regex>
#include <sstream>

namespace csnake::campaign {
namespace {

constexpr int kLinesOfCondition = 6;
constexpr size_t kLineBytesMax = 400;

std::string WithSingleBlanks(std::string_view text) {
  std::istringstream words{std::string(text)};
  std::string joined;
  for (std::string word; words >> word;) joined += (joined.empty() ? "" : " ") + word;
  return joined;
}

}  // namespace

std::string ConditionIn(std::string_view source) {
  static const std::regex kKeyword(R"(\b(if|while|for)\s*\()");
  const std::string line(source.substr(0, source.find('\n')));
  std::smatch keyword;
  if (!std::regex_search(line, keyword, kKeyword)) return WithSingleBlanks(line);
  std::string_view rest = source.substr(static_cast<size_t>(keyword.position() + keyword.length()));
  size_t end = 0;
  for (int depth = 1; end < rest.size(); ++end) {
    depth += rest[end] == '(' ? 1 : rest[end] == ')' ? -1 : 0;
    if (depth == 0) break;
  }
  rest = rest.substr(0, end);
  if (const size_t first = rest.find(';'); keyword[1] == "for" && first < rest.rfind(';'))
    rest = rest.substr(first + 1, rest.rfind(';') - first - 1);
  return WithSingleBlanks(rest);
}

std::string ConditionAt(const std::string& root, const std::string& file, int line) {
  std::ifstream in(std::filesystem::path(root) / file);
  std::string source, text;
  for (int number = 1; number < line + kLinesOfCondition && std::getline(in, text); ++number)
    if (number >= line) source += text.substr(0, kLineBytesMax) + "\n";
  return ConditionIn(source);
}

}  // namespace csnake::campaign
