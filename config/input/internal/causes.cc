#include "config/input/internal/causes.h"

#include <yaml-cpp/exceptions.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <span>

#include "config/input/text.h"

namespace csnake::input {
namespace {

constexpr size_t kNone = std::string_view::npos;

// Web pages, chats and word processors put these in place of ASCII characters.
struct Lookalike {
  std::string_view bytes;
  std::string_view cause;
};
constexpr std::array<Lookalike, 8> kSpaces = {{
    {"\u00A0", "a no-break space (U+00A0) stands here; type an ordinary space"},
    {"\u2002", "an en space (U+2002) stands here; type an ordinary space"},
    {"\u2003", "an em space (U+2003) stands here; type an ordinary space"},
    {"\u2009", "a thin space (U+2009) stands here; type an ordinary space"},
    {"\u202F", "a narrow no-break space (U+202F) stands here; type an ordinary space"},
    {"\u3000", "an ideographic space (U+3000) stands here; type an ordinary space"},
    {"\u200B", "an invisible zero-width space (U+200B) stands here; delete it"},
    {"\uFEFF", "an invisible byte-order mark (U+FEFF) stands here; delete it"},
}};
constexpr std::string_view kQuoteCause = "a typographic quote stands here; type straight quotes, such as \"text\"";
constexpr std::array<Lookalike, 5> kQuotes = {{{"\u201C", kQuoteCause},
                                               {"\u201D", kQuoteCause},
                                               {"\u201E", kQuoteCause},
                                               {"\u2018", kQuoteCause},
                                               {"\u2019", kQuoteCause}}};
constexpr Lookalike kFence = {"```", "this line is the fence of a Markdown code block; delete both fences"};

size_t LineBegin(std::string_view text, size_t offset) { return text.substr(0, offset).rfind('\n') + 1; }
size_t LineEnd(std::string_view text, size_t offset) { return std::min(text.find('\n', offset), text.size()); }

// The lookalike with which `text` begins.
std::optional<Lookalike> LookalikeAt(std::string_view text) {
  if (text.starts_with(kFence.bytes)) return kFence;
  for (const auto kind : {std::span<const Lookalike>(kSpaces), std::span<const Lookalike>(kQuotes)})
    for (const Lookalike& lookalike : kind)
      if (text.starts_with(lookalike.bytes)) return lookalike;
  return std::nullopt;
}

}  // namespace

Position PositionOf(std::string_view text, size_t offset) {
  offset = std::min(offset, text.size());
  return {static_cast<uint32_t>(std::ranges::count(text.substr(0, offset), '\n') + 1),
          static_cast<uint32_t>(offset - LineBegin(text, offset) + 1)};
}

std::string NameOfByte(char byte) {
  constexpr std::string_view kDigits = "0123456789ABCDEF";
  const auto value = static_cast<unsigned char>(byte);
  return std::string("the byte 0x") + kDigits[value / 16] + kDigits[value % 16];
}

void CheckUtf8(std::string_view text, Position at) {
  if (const size_t bad = FindBadByte(text); bad != kNone)
    throw Refusal(at, NameOfByte(text[bad]) + " is not UTF-8; save the file as UTF-8");
}

void CheckLookalikes(std::string_view text, Position at, bool is_key, bool begins_line) {
  for (const Lookalike& space : kSpaces) {
    const size_t found = text.find(space.bytes);
    if (found == kNone) continue;
    const bool at_edge =
        found == 0 || text.ends_with(space.bytes) || text.substr(found + space.bytes.size()).starts_with('#');
    // "key: value" and "- item" turn into one word when their space is none.
    if (is_key || at_edge || (begins_line && (text[found - 1] == ':' || text[found - 1] == '-')))
      throw Refusal(at, std::string(space.cause));
  }
  for (const Lookalike& quote : kQuotes)
    if (text.starts_with(quote.bytes)) throw Refusal(at, std::string(quote.cause));
}

void CheckFolding(std::string_view source, std::string_view value, Position at) {
  // Up to its first line break, a value without quotes stands in the source as it is.
  const auto same = static_cast<size_t>(std::ranges::mismatch(value, source).in1 - value.begin());
  if (same == 0 || same == value.size()) return;
  const std::string_view first = value.substr(0, same), rest = value.substr(same);
  if (rest.starts_with(" - ") || rest.starts_with("- ") || first.find(' ') >= first.size() - 1)
    throw Refusal(at, "this item runs on into the next line, as \"" + Excerpt(value) +
                          "\"; align the dashes or add the missing dash, comma or bracket, or put one value in quotes");
}

Refusal ExplainYaml(std::string_view text, size_t offset, size_t parsed, const std::string& message) {
  offset = std::min(offset, text.size());
  const Position at = PositionOf(text, offset);
  const std::string said =
      "not YAML: " + (message == YAML::ErrorMsg::EOF_IN_SCALAR ? "a quote is never closed" : AsUtf8(message));
  // An editor shows neither a tab nor a lookalike, and the parser may stumble some lines later.
  const std::string besides = " (line " + std::to_string(at.line) + " is " + said + ")";
  bool indents = true;
  for (size_t i = LineBegin(text, std::min(parsed, offset)), end = LineEnd(text, offset); i < end; ++i) {
    if (indents && text[i] == '\t')
      return {PositionOf(text, i), "this line is indented with a tab; YAML takes only spaces there" + besides};
    if (const auto lookalike = LookalikeAt(text.substr(i)))
      return {PositionOf(text, i), std::string(lookalike->cause) + besides};
    if (text[i] == '#') i = LineEnd(text, i);  // A comment may hold anything.
    indents = i < end && (text[i] == '\n' || (indents && text[i] == ' '));
  }
  return {at, said};
}

Refusal ExplainJson(std::string_view text, size_t offset, const std::string& message) {
  offset = std::min(offset, text.size());
  const Position at = PositionOf(text, offset);
  if (text.find_first_not_of(" \t\n") == kNone) return {{}, "the file is empty"};
  if (const size_t bad = FindBadByte(text); bad <= offset)
    return {PositionOf(text, bad), NameOfByte(text[bad]) + " is not UTF-8; save the file as UTF-8"};
  if (const auto lookalike = LookalikeAt(text.substr(offset))) return {at, std::string(lookalike->cause)};
  // "[json.exception.parse_error.101] parse error at line 3, column 1: syntax error while parsing value - invalid ..."
  const size_t dash = message.find(" - ");
  const std::string what = message.substr(dash == kNone ? message.find(' ') + 1 : dash + 3);
  return {at, "not JSON: " + Excerpt(AsUtf8(what))};
}

}  // namespace csnake::input
