#include "report/internal/characters.h"

#include <array>

namespace csnake::report {
namespace {

constexpr std::string_view kReplacement = "\xEF\xBF\xBD";
constexpr std::string_view kEllipsis = "\xE2\x80\xA6";

struct Character {
  char32_t value = 0;
  size_t length = 0;  // In bytes; 0: there is none.
};

// The first character of `text`, which is not empty.
Character Decode(std::string_view text) {
  const auto byte = [&](size_t i) { return static_cast<unsigned char>(text[i]); };
  if (byte(0) < 0x80) return {byte(0), 1};
  const size_t length = byte(0) >= 0xF0 ? 4 : byte(0) >= 0xE0 ? 3 : 2;
  if (byte(0) < 0xC2 || byte(0) > 0xF4 || text.size() < length) return {};
  char32_t value = byte(0) & (0x7Fu >> length);
  for (size_t i = 1; i < length; ++i) {
    if ((byte(i) & 0xC0) != 0x80) return {};
    value = (value << 6) | (byte(i) & 0x3Fu);
  }
  constexpr std::array<char32_t, 5> kLeast = {0, 0, 0x80, 0x800, 0x10000};
  const bool surrogate = value >= 0xD800 && value <= 0xDFFF;
  return value < kLeast[length] || value > 0x10FFFF || surrogate ? Character{} : Character{value, length};
}

bool IsShown(char32_t value) {
  if (value < 0x20) return value == '\t' || value == '\n';
  const bool control = value >= 0x7F && value < 0xA0;
  const bool turns = (value >= 0x202A && value <= 0x202E) || (value >= 0x2066 && value <= 0x2069);
  return !control && !turns && value != 0xFFFE && value != 0xFFFF;
}

size_t ColumnsOf(char32_t value) {
  const bool sign = (value >= 0x2000 && value < 0x2600) || value == 0xFFFD;  // Punctuation, arrows, boxes, bars.
  return value >= 0x1100 && !sign ? 2 : 1;
}

}  // namespace

std::string CleanText(std::string_view text) {
  std::string clean;
  clean.reserve(text.size());
  while (!text.empty()) {
    const Character next = Decode(text);
    const size_t length = next.length == 0 ? 1 : next.length;
    clean += next.length > 0 && IsShown(next.value) ? text.substr(0, length) : kReplacement;
    text.remove_prefix(length);
  }
  return clean;
}

size_t Columns(std::string_view text) {
  size_t columns = 0;
  while (!text.empty()) {
    const Character next = Decode(text);
    columns += ColumnsOf(next.value);
    text.remove_prefix(next.length == 0 ? 1 : next.length);
  }
  return columns;
}

std::string Shorten(std::string_view text, size_t columns) {
  const size_t whole = Columns(text);
  if (whole <= columns) return std::string(text);
  if (columns < 2) return std::string(kEllipsis);
  // The end tells more than the beginning: the function of a class, the file of a path.
  const size_t head = (columns - 1) / 3, tail = columns - 1 - head;
  std::string first, last;
  size_t at = 0;
  while (!text.empty()) {
    const Character next = Decode(text);
    const size_t length = next.length == 0 ? 1 : next.length;
    const size_t end = at + ColumnsOf(next.value);
    if (end <= head) first += text.substr(0, length);
    if (at >= whole - tail) last += text.substr(0, length);
    at = end;
    text.remove_prefix(length);
  }
  return first + std::string(kEllipsis) + last;
}

}  // namespace csnake::report
