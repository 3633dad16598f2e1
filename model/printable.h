// model/printable.h — text that a terminal shows and does not obey.
//
// Names, paths and the output of programs may hold escape codes. Each program passes its text through here where that
// leaves for stdout or stderr. Pure.
#pragma once

#include <utf8.h>

#include <cstddef>
#include <string>
#include <string_view>

namespace csnake::model {
namespace printable {

struct Character {
  char32_t value = 0;
  size_t length = 1;  // In bytes.
  bool is_utf8 = true;
};

// The first character of `text`. A byte that begins no UTF-8 stands for itself, as in a terminal with 8-bit characters.
inline Character First(std::string_view text) {
  const std::string_view head = text.substr(0, 4);  // No character is longer.
  const char* next = head.data();
  if (utf8::find_invalid(head.begin(), head.end()) == head.begin())
    return {.value = static_cast<unsigned char>(*next), .is_utf8 = false};
  const char32_t value = utf8::unchecked::next(next);
  return {.value = value, .length = static_cast<size_t>(next - head.data())};
}

inline bool IsControl(char32_t value) {
  const bool turns = (value >= 0x202A && value <= 0x202E) || (value >= 0x2066 && value <= 0x2069);
  return (value < 0x20 && value != '\t' && value != '\n') || (value >= 0x7F && value < 0xA0) || turns;
}

}  // namespace printable

// Control characters but tab and newline, and marks that turn the reading direction, become their code, such as
// `\u001b`. JSON keeps its meaning, because it has them only inside strings. CR LF becomes a newline.
inline std::string Printable(std::string_view text) {
  constexpr std::string_view kDigits = "0123456789abcdef";
  std::string shown;
  shown.reserve(text.size());
  while (!text.empty()) {
    const printable::Character next = printable::First(text);
    if (!printable::IsControl(next.value)) {
      shown += text.substr(0, next.length);
    } else if (!text.starts_with("\r\n")) {
      shown += "\\u";
      for (const unsigned shift : {12U, 8U, 4U, 0U}) shown += kDigits[(next.value >> shift) & 0xFU];
    }
    text.remove_prefix(next.length);
  }
  return shown;
}

}  // namespace csnake::model
