#include "config/input/internal/causes.h"

#include <yaml-cpp/exceptions.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>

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

constexpr std::string_view kFenceCause = "this line is the fence of a Markdown code block; delete both fences";

size_t LineBegin(std::string_view text, size_t offset) { return text.substr(0, offset).rfind('\n') + 1; }
size_t LineEnd(std::string_view text, size_t offset) { return std::min(text.find('\n', offset), text.size()); }

// "key:value" is one word to YAML.
size_t FindBareColon(std::string_view line, size_t indent) {
  const size_t colon = line.find_first_not_of("abcdefghijklmnopqrstuvwxyz_", indent);
  const bool bare = colon != kNone && colon > indent && line[colon] == ':' && colon + 1 < line.size() &&
                    !std::string_view(" \t:/").contains(line[colon + 1]);
  return bare ? colon : kNone;
}

// The column, from 0, and the cause of a slip that often lies behind a syntax error.
std::optional<std::pair<size_t, std::string_view>> FindSlip(std::string_view line) {
  const size_t indent = line.find_first_not_of(" \t-");
  if (indent == kNone || line[indent] == '#') return std::nullopt;
  line = line.substr(0, line.find(" #"));
  if (const size_t tab = line.find('\t'); tab < indent)
    return {{tab, "this line is indented with a tab; YAML takes only spaces there"}};
  if (line.starts_with("```")) return {{0, kFenceCause}};
  if (line.substr(indent).starts_with("//")) return {{indent, "a comment begins with # in YAML"}};
  for (const Lookalike& space : kSpaces)
    if (const size_t at = line.find(space.bytes); at != kNone) return {{at, space.cause}};
  for (const Lookalike& quote : kQuotes)
    if (const size_t at = line.find(quote.bytes); at != kNone && (at == 0 || line[at - 1] == ' '))
      return {{at, quote.cause}};
  if (const size_t colon = FindBareColon(line, indent); colon != kNone)
    return {{colon, "a space is missing after the colon"}};
  return std::nullopt;
}

// The first slip in the lines from `begin` to `end`.
std::optional<Refusal> FindSuspect(std::string_view text, size_t begin, size_t end) {
  for (; begin < end; begin = LineEnd(text, begin) + 1)
    if (const auto slip = FindSlip(text.substr(begin, LineEnd(text, begin) - begin)))
      return Refusal(PositionOf(text, begin + slip->first), std::string(slip->second));
  return std::nullopt;
}

// A text that is never closed runs to the end of the file, so the quote that opens it is the last one of its kind.
size_t FindOpenQuote(std::string_view text, size_t parsed) {
  size_t first = text.size();
  for (const char quote : {'"', '\''}) {
    size_t at = text.rfind(quote);
    while (at != kNone && at > 0 && text[at - 1] == '\\') at = text.rfind(quote, at - 1);
    if (at != kNone && at >= parsed && (at == 0 || std::string_view(" \t\n[{,").contains(text[at - 1])))
      first = std::min(first, at);
  }
  return first;
}

std::string AdviceFor(const std::string& message) {
  namespace said = YAML::ErrorMsg;
  if (message == said::MAP_VALUE)
    return "; align the line with its neighbours, put a space after each key's colon, and put a text that has \": \" "
           "in quotes";
  if (message == said::END_OF_MAP || message == said::END_OF_SEQ || message == said::BLOCK_ENTRY)
    return "; align the line with its neighbours, and end a text in quotes with its closing quote";
  if (message == said::END_OF_MAP_FLOW || message == said::END_OF_SEQ_FLOW || message == said::FLOW_END)
    return "; a comma, a bracket or a brace is missing, or a text that has one needs quotes";
  if (message.starts_with(said::UNKNOWN_ANCHOR) || message == said::ALIAS_NOT_FOUND || message == said::CHAR_IN_ALIAS)
    return "; put a value that begins with * in quotes, or define the anchor above its alias";
  if (message.starts_with(said::INVALID_ESCAPE) || message == said::INVALID_HEX)
    return "; put a text that has a backslash in 'single quotes'";
  if (message == said::UNKNOWN_TOKEN) return "; put a value that begins with this character in quotes";
  return "";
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
  if (message == YAML::ErrorMsg::EOF_IN_SCALAR || message == YAML::ErrorMsg::DOC_IN_SCALAR)
    return {PositionOf(text, FindOpenQuote(text.substr(0, offset), parsed)), "the quote of this text is never closed"};
  const size_t end = LineEnd(text, offset);
  // The line of the error is the likeliest place. The cause may also lie in what was scanned since the last event.
  for (const size_t begin : {offset, std::min(parsed, offset)})
    if (auto suspect = FindSuspect(text, LineBegin(text, begin), end)) return *std::move(suspect);
  return {PositionOf(text, offset), "not YAML: " + AsUtf8(message) + AdviceFor(message)};
}

Refusal ExplainJson(std::string_view text, size_t offset, const std::string& message) {
  offset = std::min(offset, text.size());
  const Position at = PositionOf(text, offset);
  const std::string_view rest = text.substr(offset);
  if (text.find_first_not_of(" \t\n") == kNone) return {{}, "the file is empty"};
  if (rest.empty()) return {at, "the file ends too early; a bracket or a brace is not closed"};
  if (const size_t bad = FindBadByte(text); bad <= offset)
    return {PositionOf(text, bad), NameOfByte(text[bad]) + " is not UTF-8; save the file as UTF-8"};
  for (const std::span<const Lookalike> kind :
       {std::span<const Lookalike>(kSpaces), std::span<const Lookalike>(kQuotes)})
    for (const Lookalike& lookalike : kind)
      if (rest.starts_with(lookalike.bytes)) return {at, std::string(lookalike.cause)};
  if (rest.starts_with("```")) return {at, std::string(kFenceCause)};
  if (rest.starts_with('#') || rest.starts_with('/')) return {at, "JSON has no comments; delete this one"};
  const size_t last = text.substr(0, offset).find_last_not_of(" \t\n");
  if (last != kNone && text[last] == ',' && (rest.starts_with(']') || rest.starts_with('}')))
    return {PositionOf(text, last), "JSON has no comma after the last entry; delete it"};
  if (message.ends_with("expected end of input")) return {at, "more follows the end of the document; keep only one"};
  if (last != kNone && text[last] == '}' && rest.starts_with('{'))
    return {PositionOf(text, last + 1), "a comma is missing between two entries"};
  // "[json.exception.parse_error.101] parse error at line 3, column 1: syntax error while parsing value - invalid ..."
  const size_t dash = message.find(" - ");
  const std::string what = message.substr(dash == kNone ? message.find(' ') + 1 : dash + 3);
  const std::string_view advice =
      what.starts_with("invalid literal") ? "; a text needs double quotes, and a number is written in digits" : "";
  return {at, "not JSON: " + Excerpt(AsUtf8(what.substr(0, what.find("; last read")))) + std::string(advice)};
}

}  // namespace csnake::input
