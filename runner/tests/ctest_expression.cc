// CMake's regular expressions, as POSIX's extended ones. They differ in what is special: CMake has no braces and no
// classes, and a backslash makes any character stand for itself.
#include <regex.h>

#include <bitset>

#include "runner/tests/test_rules.h"

namespace csnake::runner {
namespace {

constexpr size_t kBytes = 256;
constexpr ptrdiff_t kGroupsMax = 32;  // CMake compiles no more, and regcomp needs stack for each.

std::string Literal(char c) { return std::string("[[.") + c + ".]]"; }

// `rest` begins after "[" and loses all up to "]". Nothing: it has no end, or a range runs backwards.
std::optional<std::string> TakeSet(std::string_view& rest) {
  const bool negated = rest.starts_with('^');
  if (negated) rest.remove_prefix(1);
  const size_t end = rest.find(']', 1);
  if (end == std::string_view::npos) return std::nullopt;
  const auto byte = [&](size_t at) { return static_cast<unsigned char>(rest[at]); };
  std::bitset<kBytes> members;
  for (size_t at = 0; at < end; ++at) {
    const bool range = rest[at] == '-' && at > 0 && at + 1 < end;
    if (range && byte(at - 1) > byte(at + 1)) return std::nullopt;
    const size_t first = byte(range ? at - 1 : at);
    if (range) ++at;
    for (size_t member = first; member <= byte(at); ++member) members.set(member);
  }
  rest.remove_prefix(end + 1);
  std::string set = negated ? "[^" : "[";
  for (size_t member = 1; member < kBytes; ++member)
    if (members[member]) set += std::string("[.") + static_cast<char>(member) + ".]";
  return set + "]";
}

std::optional<std::string> ToPosix(std::string_view rest) {
  std::string posix;
  std::string open;  // Groups.
  ptrdiff_t groups = 0;
  bool repeats = true;  // What came last cannot be repeated.
  while (!rest.empty()) {
    const char c = rest.front();
    rest.remove_prefix(1);
    const bool is_repeat = c == '*' || c == '+' || c == '?';
    if ((is_repeat && repeats) || (c == '\\' && rest.empty()) || (c == ')' && open.empty())) return std::nullopt;
    repeats = is_repeat || c == '(' || c == '|';
    if (c == '(') open.push_back(c), ++groups;
    if (c == ')') open.pop_back();
    if (c == '[') {
      const auto set = TakeSet(rest);
      if (!set) return std::nullopt;
      posix += *set;
    } else if (c == '\\') {
      posix += Literal(rest.front());
      rest.remove_prefix(1);
    } else {
      posix += c == '{' || c == '}' ? Literal(c) : std::string(1, c);
    }
  }
  if (groups > kGroupsMax || !open.empty()) return std::nullopt;
  return posix;
}

// CTest reads line by line: a line ends with a zero too, loses its carriage returns, and gets a line feed.
std::string AsCtestReads(const std::string& text) {
  std::string lines;
  const auto end_line = [&] {
    while (lines.ends_with('\r')) lines.pop_back();
    lines += '\n';
  };
  for (const char c : text) c == '\n' || c == '\0' ? end_line() : lines.push_back(c);
  if (!lines.empty() && !lines.ends_with('\n')) end_line();
  return lines;
}

}  // namespace

bool CtestFinds(std::string_view expression, const std::string& text) {
  const auto posix = ToPosix(expression);
  regex_t compiled;
  if (!posix || regcomp(&compiled, posix->c_str(), REG_EXTENDED | REG_NOSUB) != 0) return false;
  const bool found = regexec(&compiled, AsCtestReads(text).c_str(), 0, nullptr, 0) == 0;
  regfree(&compiled);
  return found;
}

}  // namespace csnake::runner
