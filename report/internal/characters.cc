#include "report/internal/characters.h"

#include "model/printable.h"

namespace csnake::report {
namespace {

constexpr std::string_view kReplacement = "\xEF\xBF\xBD";
constexpr std::string_view kEllipsis = "\xE2\x80\xA6";

using model::printable::Character;

bool IsShown(const Character& next) {
  return next.is_utf8 && !model::printable::IsControl(next.value) && next.value != 0xFFFE && next.value != 0xFFFF;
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
    const Character next = model::printable::First(text);
    clean += IsShown(next) ? text.substr(0, next.length) : kReplacement;
    text.remove_prefix(next.length);
  }
  return clean;
}

size_t Columns(std::string_view text) {
  size_t columns = 0;
  while (!text.empty()) {
    const Character next = model::printable::First(text);
    columns += ColumnsOf(next.value);
    text.remove_prefix(next.length);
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
    const Character next = model::printable::First(text);
    const size_t end = at + ColumnsOf(next.value);
    if (end <= head) first += text.substr(0, next.length);
    if (at >= whole - tail) last += text.substr(0, next.length);
    at = end;
    text.remove_prefix(next.length);
  }
  return first + std::string(kEllipsis) + last;
}

}  // namespace csnake::report
