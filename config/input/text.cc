#include "config/input/text.h"

#include <utf8.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <iterator>
#include <memory>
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
  std::string text(bytes);
  Encoding encoding;
  encoding.byte_order_mark = text.starts_with(kByteOrderMark);
  if (encoding.byte_order_mark) text.erase(0, kByteOrderMark.size());
  encoding.line_end = UnifyLineEnds(text);
  // The parsers take these two bytes for the end of the file.
  if (const size_t at = std::min(text.find('\0'), text.find('\4')); at != kNone)
    return At(name, PositionOf(text, at),
              NameOfByte(text[at]) + " is no text; the file is UTF-16, binary or damaged; save it as UTF-8");
  if (const size_t at = FindConflictMarker(text); at != kNone)
    return At(name, PositionOf(text, at),
              "this line is the marker of a merge conflict; keep the lines that you want, without the markers");
  return Text{std::move(text), encoding};
}

std::string Encode(const Text& text) {
  std::string bytes(text.encoding.byte_order_mark ? kByteOrderMark : "");
  for (const char c : text.text) bytes += c == '\n' ? text.encoding.line_end : std::string_view(&c, 1);
  return bytes;
}

size_t FindBadByte(std::string_view text) { return utf8::find_invalid(text); }

std::string AsUtf8(std::string_view text) {
  std::string good;
  for (size_t bad = FindBadByte(text); bad != kNone; bad = FindBadByte(text)) {
    good += text.substr(0, bad);
    utf8::unchecked::append(static_cast<unsigned char>(text[bad]), std::back_inserter(good));
    text.remove_prefix(bad + 1);
  }
  return good.append(text);
}

}  // namespace csnake::input
