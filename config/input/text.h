// config/input/text.h — from the bytes of a file to UTF-8 text with "\n" at the end of each line, and back.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "model/status.h"

namespace csnake::input {

// Reads at most one block more than `bytes_max`, also from a pipe or a device.
// Errors: kNotFound, kUnavailable  with the cause; kInvalidArgument  the file is larger than `bytes_max`.
model::Result<std::string> ReadFile(const std::string& path, size_t bytes_max);

// How an editor saved a file.
struct Encoding {
  bool byte_order_mark = false;
  std::string_view line_end = "\n";  // That of the first line.
};

struct Text {
  std::string text;
  Encoding encoding;
};

// Takes UTF-8, with or without a byte-order mark, and LF, CRLF and CR. Bytes that are no character stay as they are.
// Errors: kInvalidArgument  the text is larger than `bytes_max`, is binary or UTF-16, or has the markers of a merge conflict.
model::Result<Text> Decode(std::string_view bytes, const std::string& name, size_t bytes_max);

// The reverse of Decode().
std::string Encode(const Text& text);

// The offset of the first byte that belongs to no UTF-8 character, or npos.
size_t FindBadByte(std::string_view text);

// Reads each such byte as Latin-1. Only text that is merely shown may be guessed at in this way.
std::string AsUtf8(std::string_view text);

}  // namespace csnake::input
