#include "report/internal/markdown_text.h"

#include <algorithm>
#include <boost/algorithm/string/trim.hpp>
#include <cctype>

#include "report/text/log_text.h"

namespace csnake::report {
namespace {

// Whether the sign at `at` makes a link of a bare address.
bool Links(std::string_view text, size_t at) {
  const auto is_w = [](char c) { return c == 'w' || c == 'W'; };
  return text.substr(at).starts_with("://") ||
         (text[at] == '.' && at >= 3 && std::ranges::all_of(text.substr(at - 3, 3), is_w));
}

// Where a sign stands that makes a list, a rule or a command of a line that begins with `text`.
size_t BlockSign(std::string_view text) {
  if (!text.empty() && std::ispunct(static_cast<unsigned char>(text.front()))) return 0;
  const size_t end = text.find_first_not_of("0123456789");
  if (end == std::string_view::npos || (text[end] != '.' && text[end] != ')')) return std::string_view::npos;
  return end + 1 == text.size() || text[end + 1] == ' ' ? end : std::string_view::npos;
}

std::string Escaped(std::string_view text, bool begins_line) {
  const size_t block = begins_line ? BlockSign(text) : std::string_view::npos;
  std::string escaped;
  for (size_t i = 0; i < text.size(); ++i) {
    if (i == block || std::string_view("\\`*_<>[]#|~&@$").contains(text[i]) || Links(text, i)) escaped += '\\';
    escaped += text[i];
  }
  return escaped;
}

// Blanks in front would make a block of code.
std::string Trimmed(std::string_view text) { return boost::trim_copy_if(OneLine(text), boost::is_any_of(" ")); }

}  // namespace

std::string PlainToMarkdown(std::string_view text) { return Escaped(Trimmed(text), true); }

std::string ToMarkdown(std::string_view phrase) {
  std::string line = Trimmed(phrase);
  // Markdown pairs two backquotes in a row only with two others, so they would end nothing.
  for (size_t at = line.find("``"); at != std::string::npos; at = line.find("``", at)) line.erase(at, 2);
  std::string text;
  std::string_view rest = line;
  while (true) {
    const size_t begin = rest.find('`');
    const size_t end = begin == std::string_view::npos ? begin : rest.find('`', begin + 1);
    if (end == std::string_view::npos) return text + Escaped(rest, text.empty());
    text += Escaped(rest.substr(0, begin), text.empty());
    text += rest.substr(begin, end + 1 - begin);
    rest.remove_prefix(end + 1);
  }
}

}  // namespace csnake::report
