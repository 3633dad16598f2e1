#include "report/text/fold.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "report/internal/characters.h"

namespace csnake::report {
namespace {

std::string FoldedLine(std::string_view line, size_t width) {
  const size_t gap = line.substr(0, width / 2).rfind("  ");
  const size_t head = gap == std::string_view::npos ? 0 : gap + 2;
  const size_t indent = Columns(line.substr(0, head));
  std::string out(line.substr(0, head));
  for (size_t at = head, used = indent; at < line.size();) {
    std::string_view word = line.substr(at, line.find(' ', at + 1) - at);  // With the blank in front of it.
    at += word.size();
    if (used > indent && used + Columns(word) > width) {
      out += '\n' + std::string(indent, ' ');
      used = indent;
      word.remove_prefix(1);
    }
    out += word;
    used += Columns(word);
  }
  return out;
}

}  // namespace

std::string Fold(std::string_view text, size_t width) {
  const std::string clean = CleanText(text);
  const auto folded = [&](const auto& line) { return FoldedLine(std::string_view(line), width); };
  return fmt::to_string(fmt::join(std::views::split(clean, '\n') | std::views::transform(folded), "\n"));
}

}  // namespace csnake::report
