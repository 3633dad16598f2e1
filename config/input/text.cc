#include "config/input/text.h"

#include <iconv.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <cstdio>
#include <memory>
#include <optional>
#include <system_error>

#include "config/input/internal/causes.h"
#include "config/input/limits.h"
#include "config/input/node.h"

namespace csnake::input {
namespace {

using namespace std::string_view_literals;
using model::Code;
using model::Fail;
using model::Result;

constexpr size_t kNone = std::string_view::npos;
constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";

std::unexpected<model::Error> TooLarge(const std::string& name, size_t bytes_max) {
  return At(name, {}, "the file is too large; the limit is " + std::to_string(bytes_max / kMebibyte) + " MiB");
}

std::unexpected<model::Error> CannotRead(const std::string& path, int error) {
  return Fail(error == ENOENT ? Code::kNotFound : Code::kUnavailable,
              "cannot read " + path + ": " + std::generic_category().message(error));
}

// A file begins with a byte-order mark or with an ASCII character, whose zero bytes tell the charset (YAML 1.2, 5.2).
std::string_view CharsetOf(std::string_view bytes) {
  if (bytes.size() >= 4 && bytes.starts_with("\0\0"sv) && bytes[3] != 0) return "UTF-32BE";
  if (bytes.size() >= 4 && bytes[0] != 0 && bytes.substr(2, 2) == "\0\0"sv) return "UTF-32LE";
  if (bytes.size() < 2) return "UTF-8";
  if (bytes.starts_with("\xFE\xFF") || (bytes[0] == 0 && bytes[1] != 0)) return "UTF-16BE";
  if (bytes.starts_with("\xFF\xFE") || (bytes[0] != 0 && bytes[1] == 0)) return "UTF-16LE";
  return "UTF-8";
}

std::optional<std::string> Convert(std::string bytes, std::string_view from, std::string_view to) {
  if (from == to) return bytes;
  iconv_t converter = iconv_open(std::string(to).c_str(), std::string(from).c_str());
  if (reinterpret_cast<intptr_t>(converter) == -1) return std::nullopt;
  std::string result(4 * bytes.size(), '\0');
  char* in = bytes.data();
  char* out = result.data();
  size_t in_left = bytes.size(), out_left = result.size();
  iconv(converter, &in, &in_left, &out, &out_left);
  iconv_close(converter);
  if (in_left > 0) return std::nullopt;
  result.resize(result.size() - out_left);
  return result;
}

// Returns the first line end as it was.
std::string_view UnifyLineEnds(std::string& text) {
  if (text.find('\r') == kNone) return "\n";
  const std::string_view first = std::string_view(text).substr(text.find_first_of("\r\n"), 2);
  const std::string_view line_end = first == "\r\n" ? "\r\n" : first[0] == '\r' ? "\r" : "\n";
  size_t size = 0;
  for (size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '\r' && text[i + 1] == '\n') continue;
    text[size++] = text[i] == '\r' ? '\n' : text[i];
  }
  text.resize(size);
  return line_end;
}

// Markers are looked for before parsing, because within brackets YAML would take them for values.
size_t FindConflictMarker(std::string_view text) {
  for (size_t begin = 0; begin < text.size();) {
    const size_t end = std::min(text.find('\n', begin), text.size());
    const std::string_view line = text.substr(begin, end - begin);
    for (const std::string_view marker : {"<<<<<<<"sv, "======="sv, ">>>>>>>"sv, "|||||||"sv})
      if (line.starts_with(marker)) return begin;
    begin = end + 1;
  }
  return kNone;
}

// The length of the character at the beginning of `text`; 0 when there is none (RFC 3629, 4).
size_t CharacterLength(std::string_view text) {
  const auto byte = [&](size_t i) { return i < text.size() ? static_cast<unsigned char>(text[i]) : 0; };
  const int lead = byte(0);
  if (lead < 0x80) return 1;
  if (lead < 0xC2 || lead > 0xF4) return 0;
  const int low = lead == 0xE0 ? 0xA0 : lead == 0xF0 ? 0x90 : 0x80;
  const int high = lead == 0xED ? 0x9F : lead == 0xF4 ? 0x8F : 0xBF;
  if (byte(1) < low || byte(1) > high) return 0;
  const size_t length = lead < 0xE0 ? 2 : lead < 0xF0 ? 3 : 4;
  for (size_t i = 2; i < length; ++i)
    if ((byte(i) & 0xC0) != 0x80) return 0;
  return length;
}

}  // namespace

Result<std::string> ReadFile(const std::string& path, size_t bytes_max) {
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> file(std::fopen(path.c_str(), "rbe"), std::fclose);
  if (!file) return CannotRead(path, errno);
  std::string bytes;
  std::array<char, 16384> block{};
  for (size_t size = block.size(); size == block.size();) {
    size = std::fread(block.data(), 1, block.size(), file.get());
    if (std::ferror(file.get()) != 0) return CannotRead(path, errno);
    bytes.append(block.data(), size);
    if (bytes.size() > bytes_max) return TooLarge(path, bytes_max);
  }
  return bytes;
}

Result<Text> Decode(std::string_view bytes, const std::string& name, size_t bytes_max) {
  if (bytes.size() > bytes_max) return TooLarge(name, bytes_max);
  Encoding encoding{.charset = CharsetOf(bytes)};
  auto converted = Convert(std::string(bytes), encoding.charset, "UTF-8");
  if (!converted)
    return At(name, {}, "the file begins as " + std::string(encoding.charset) + " but is not; save it as UTF-8");
  std::string text = *std::move(converted);
  encoding.byte_order_mark = text.starts_with(kByteOrderMark);
  if (encoding.byte_order_mark) text.erase(0, kByteOrderMark.size());
  encoding.line_end = UnifyLineEnds(text);
  // The parsers take these two bytes for the end of the file.
  if (const size_t at = std::min(text.find('\0'), text.find('\4')); at != kNone)
    return At(name, PositionOf(text, at),
              NameOfByte(text[at]) + " is no text; the file is binary or damaged, or it mixes UTF-8 and UTF-16");
  if (const size_t at = FindConflictMarker(text); at != kNone)
    return At(name, PositionOf(text, at),
              "this line is the marker of a merge conflict; keep the lines that you want, without the markers");
  return Text{std::move(text), encoding};
}

Result<std::string> Encode(const Text& text, const std::string& name) {
  std::string utf8(text.encoding.byte_order_mark ? kByteOrderMark : "");
  for (const char c : text.text) utf8 += c == '\n' ? text.encoding.line_end : std::string_view(&c, 1);
  auto bytes = Convert(std::move(utf8), "UTF-8", text.encoding.charset);
  if (!bytes) return At(name, {}, "the text cannot be written as " + std::string(text.encoding.charset));
  return *std::move(bytes);
}

size_t FindBadByte(std::string_view text) {
  for (size_t at = 0; at < text.size();) {
    const size_t length = CharacterLength(text.substr(at));
    if (length == 0) return at;
    at += length;
  }
  return kNone;
}

std::string AsUtf8(std::string_view text) {
  std::string utf8;
  for (size_t bad = FindBadByte(text); bad != kNone; bad = FindBadByte(text)) {
    const auto byte = static_cast<unsigned char>(text[bad]);
    utf8 += text.substr(0, bad);
    utf8 += {static_cast<char>(0xC0 | byte >> 6), static_cast<char>(0x80 | (byte & 0x3F))};
    text.remove_prefix(bad + 1);
  }
  return utf8.append(text);
}

}  // namespace csnake::input
