#include "instrument/rewrite/line_repair.h"

#include <algorithm>
#include <cctype>
#include <charconv>

namespace csnake::instrument {
namespace {

bool IsWord(char c) { return std::isalnum(static_cast<unsigned char>(c)) || c == '_'; }

// The end of the literal whose quote is at `at`.
size_t SkipQuoted(std::string_view text, size_t at) {
  const char quote = text[at];
  for (++at; at < text.size() && text[at] != quote && text[at] != '\n'; ++at)
    if (text[at] == '\\') ++at;
  return std::min(at + 1, text.size());
}

// Whether the quote at `at` belongs to R"...( or one of its prefixed forms.
bool IsRaw(std::string_view text, size_t at) {
  if (at == 0 || text[at] != '"' || text[at - 1] != 'R') return false;
  size_t begin = at - 1;
  while (begin > 0 && IsWord(text[begin - 1])) --begin;
  const std::string_view prefix = text.substr(begin, at - begin);
  return prefix == "R" || prefix == "LR" || prefix == "uR" || prefix == "UR" || prefix == "u8R";
}

size_t SkipRaw(std::string_view text, size_t at) {
  const size_t open = text.find('(', at);
  if (open == std::string_view::npos) return text.size();
  const std::string end = ")" + std::string(text.substr(at + 1, open - at - 1)) + "\"";
  const size_t close = text.find(end, open);
  return close == std::string_view::npos ? text.size() : close + end.size();
}

// How many of the newlines at `at` are there only because of `uncounted` lines before; none when a line marker follows.
size_t Surplus(std::string_view text, size_t at, size_t uncounted) {
  const size_t next = std::min(text.find_first_not_of('\n', at), text.size());
  const bool marked = next < text.size() && text[next] == '#';
  return marked || next - at <= uncounted ? 0 : uncounted;
}

// A quote behind a digit separates digits.
bool IsQuote(std::string_view text, size_t at) {
  return text[at] == '"' || (text[at] == '\'' && (at == 0 || !std::isxdigit(static_cast<unsigned char>(text[at - 1]))));
}

bool HasRaw(std::string_view text) {
  for (size_t at = text.find("R\""); at != std::string_view::npos; at = text.find("R\"", at + 1))
    if (IsRaw(text, at + 1)) return true;
  return false;
}

}  // namespace

std::string RepairLines(std::string_view text) {
  if (!HasRaw(text)) return std::string(text);
  std::string out;
  size_t copied = 0;
  size_t uncounted = 0;
  for (size_t at = 0; at < text.size();) {
    if (IsRaw(text, at)) {
      const size_t end = SkipRaw(text, at);
      uncounted += static_cast<size_t>(std::ranges::count(text.substr(at, end - at), '\n'));
      at = end;
    } else if (IsQuote(text, at)) {
      at = SkipQuoted(text, at);
    } else if (text[at] == '\n' && uncounted > 0) {
      out.append(text, copied, at - copied);
      copied = at + Surplus(text, at, uncounted);
      at = std::min(text.find_first_not_of('\n', at), text.size());
      uncounted = 0;
    } else {
      ++at;
    }
  }
  return out.append(text, copied);
}

size_t EndOfLine(std::string_view text, size_t at) {
  const size_t end = std::min(text.find('\n', at), text.size());
  if (!HasRaw(text.substr(at, end - at))) return end;
  while (at < text.size() && text[at] != '\n') {
    if (IsRaw(text, at))
      at = SkipRaw(text, at);
    else
      at = IsQuote(text, at) ? std::min(SkipQuoted(text, at), text.find('\n', at)) : at + 1;
  }
  return at;
}

std::optional<LineMarker> ReadMarker(std::string_view line) {
  if (!line.starts_with("# ")) return std::nullopt;
  LineMarker marker;
  const size_t open = line.find('"');
  const size_t close = line.rfind('"');
  const auto read = std::from_chars(line.data() + 2, line.data() + line.size(), marker.line);
  if (read.ec != std::errc() || open == close) return std::nullopt;
  marker.file = line.substr(open, close + 1 - open);
  const std::string_view flags = line.substr(close);
  marker.enters = flags.contains('1');
  marker.returns = flags.contains('2');
  marker.system = flags.contains('3');
  marker.extern_c = flags.contains('4');
  return marker;
}

// Clang writes a byte that is no printable ASCII as three octal digits.
std::string LineMarker::Path() const {
  std::string path;
  for (size_t i = 1; i + 1 < file.size(); ++i) {
    unsigned char octal = 0;
    if (file[i] != '\\') {
      path += file[i];
    } else if (++i + 3 < file.size() && std::from_chars(&file[i], &file[i + 3], octal, 8).ptr == &file[i + 3]) {
      path += static_cast<char>(octal);
      i += 2;
    } else {
      path += file[i] == 'n' ? '\n' : file[i] == 't' ? '\t' : file[i];
    }
  }
  return path;
}

}  // namespace csnake::instrument
