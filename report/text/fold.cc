#include "report/text/fold.h"

#include <algorithm>

#include "report/internal/characters.h"

namespace csnake::report {
namespace {

void AppendFolded(std::string_view line, size_t width, std::string& out) {
  const size_t gap = line.substr(0, width / 2).rfind("  ");
  const size_t head = gap == std::string_view::npos ? 0 : gap + 2;
  const size_t indent = Columns(line.substr(0, head));
  out += line.substr(0, head);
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
}

}  // namespace

std::string Fold(std::string_view text, size_t width) {
  const std::string clean = CleanText(text);
  std::string out;
  for (size_t at = 0; at < clean.size();) {
    const size_t end = std::min(clean.find('\n', at), clean.size());
    AppendFolded(std::string_view(clean).substr(at, end - at), width, out);
    out += clean.substr(end, 1);
    at = end + 1;
  }
  return out;
}

}  // namespace csnake::report
