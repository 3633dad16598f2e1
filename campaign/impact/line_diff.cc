#include "campaign/impact/line_diff.h"

#include <algorithm>
#include <cctype>
#include <span>
#include <unordered_map>
#include <utility>

#include "model/records.h"

namespace csnake::impact {
namespace {

constexpr std::string_view kBlanks = " \t\r\f\v";
// Marks a line break inside a literal, where blanks and empty lines count.
constexpr std::string_view kLiteralBreak = "\x01\n\x01";

// The place behind the first `end` from `from` on that no backslash escapes; a line break ends the search, too.
size_t BehindUnescaped(std::string_view text, size_t from, char end) {
  while (from < text.size() && text[from] != end && text[from] != '\n') from += text[from] == '\\' ? 2 : 1;
  return std::min(text.size(), from + (from < text.size() && text[from] != '\n' ? 1 : 0));
}

size_t Behind(std::string_view text, size_t from, std::string_view end) {
  const size_t found = text.find(end, from);
  return found == std::string_view::npos ? text.size() : found + end.size();
}

// The length of the comment, literal, word or single character with which `rest` begins.
size_t NextPiece(std::string_view rest) {
  if (rest.starts_with("//")) return BehindUnescaped(rest, 2, '\n');
  if (rest.starts_with("/*")) return Behind(rest, 2, "*/");
  if (rest.front() == '"' || rest.front() == '\'') return BehindUnescaped(rest, 1, rest.front());
  const bool number = std::isdigit(static_cast<unsigned char>(rest.front())) != 0;
  size_t end = 0;
  while (end < rest.size() && (std::isalnum(static_cast<unsigned char>(rest[end])) != 0 || rest[end] == '_' ||
                               (number && rest[end] == '\'')))
    ++end;
  if (end == 0 || rest[end - 1] != 'R' || !rest.substr(end).starts_with('"')) return std::max<size_t>(end, 1);
  const size_t open = Behind(rest, end, "(");
  return Behind(rest, open, ")" + std::string(rest.substr(end + 1, std::max(open, end + 2) - end - 2)) + "\"");
}

struct Line {
  std::string_view code;
  int number = 0;
};
using Lines = std::span<const Line>;

std::vector<Line> Numbered(const std::vector<std::string>& lines) {
  std::vector<Line> numbered;
  for (size_t i = 0; i < lines.size(); ++i)
    if (!lines[i].empty()) numbered.push_back({lines[i], static_cast<int>(i + 1)});
  return numbered;
}

// Places in `a` and `b` of lines that occur once in each, as many as keep their order (patience diff).
std::vector<std::pair<size_t, size_t>> Anchors(Lines a, Lines b) {
  struct Seen {
    int in_a = 0, in_b = 0;
    size_t at_b = 0;
  };
  std::unordered_map<std::string_view, Seen> seen;
  for (const Line& line : a) ++seen[line.code].in_a;
  for (size_t i = 0; i < b.size(); ++i) ++seen[b[i].code].in_b, seen[b[i].code].at_b = i;
  std::vector<size_t> ends, before(a.size());  // Of increasing chains, by length; the link before each line.
  const auto at_b = [&](size_t i) { return seen[a[i].code].at_b; };
  for (size_t i = 0; i < a.size(); ++i) {
    if (seen[a[i].code].in_a != 1 || seen[a[i].code].in_b != 1) continue;
    const auto length = static_cast<size_t>(std::ranges::lower_bound(ends, at_b(i), {}, at_b) - ends.begin());
    before[i] = length > 0 ? ends[length - 1] : 0;
    ends.resize(std::max(ends.size(), length + 1));
    ends[length] = i;
  }
  std::vector<std::pair<size_t, size_t>> anchors(ends.size());
  for (size_t k = ends.size(), i = ends.empty() ? 0 : ends.back(); k-- > 0; i = before[i]) anchors[k] = {i, at_b(i)};
  return anchors;
}

// `a` and `b` lie between matched lines; `whole` is all of the new text.
void Compare(Lines a, Lines b, Lines whole, bool with_anchors, LineDiff& diff) {
  while (!a.empty() && !b.empty() && a.front().code == b.front().code) a = a.subspan(1), b = b.subspan(1);
  while (!a.empty() && !b.empty() && a.back().code == b.back().code)
    a = a.first(a.size() - 1), b = b.first(b.size() - 1);
  if (with_anchors) {
    size_t from_a = 0, from_b = 0;
    for (const auto& [at_a, at_b] : Anchors(a, b)) {
      Compare(a.subspan(from_a, at_a - from_a), b.subspan(from_b, at_b - from_b), whole, false, diff);
      from_a = at_a + 1, from_b = at_b + 1;
    }
    return Compare(a.subspan(from_a), b.subspan(from_b), whole, false, diff);
  }
  for (const Line& line : a) diff.removed.insert(line.number);
  for (const Line& line : b) diff.added.insert(line.number);
  if (a.empty() || !b.empty()) return;
  const auto gap = static_cast<size_t>(b.data() - whole.data());
  if (gap > 0) diff.gaps.insert(whole[gap - 1].number);
  if (gap < whole.size()) diff.gaps.insert(whole[gap].number);
}

}  // namespace

std::vector<std::string> CodeLines(std::string_view text) {
  std::string code;
  while (!text.empty()) {
    const std::string_view piece = text.substr(0, NextPiece(text));
    text.remove_prefix(piece.size());
    if (piece.starts_with("//") || piece.starts_with("/*"))
      code.append(" ").append(static_cast<size_t>(std::ranges::count(piece, '\n')), '\n');
    else
      for (const char& c : piece) code += c == '\n' && piece.size() > 1 ? kLiteralBreak : std::string_view(&c, 1);
  }
  std::vector<std::string> lines;
  for (std::string_view line : model::Split(code, '\n')) {
    line.remove_prefix(std::min(line.find_first_not_of(kBlanks), line.size()));
    lines.emplace_back(line.substr(0, line.find_last_not_of(kBlanks) + 1));
  }
  return lines;
}

LineDiff CompareCode(std::string_view before, std::string_view after) {
  const std::vector<std::string> old_code = CodeLines(before), new_code = CodeLines(after);
  const std::vector<Line> a = Numbered(old_code), b = Numbered(new_code);
  LineDiff diff;
  Compare(a, b, b, true, diff);
  return diff;
}

}  // namespace csnake::impact
