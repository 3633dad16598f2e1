// config/input/internal/causes.h — names the characters that an editor does not show, and what YAML would silently misread.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "config/input/internal/tree.h"
#include "config/input/node.h"

namespace csnake::input {

// The time is linear in `offset`.
Position PositionOf(std::string_view text, size_t offset);

// "the byte 0xE9"
std::string NameOfByte(char byte);

// Throws a Refusal when `text` has a byte that belongs to no UTF-8 character.
void CheckUtf8(std::string_view text, Position at);

// Throws a Refusal when a YAML key or value without quotes has a character that looks like syntax but is none.
// `begins_line`: only indentation and dashes stand before it.
void CheckLookalikes(std::string_view text, Position at, bool is_key, bool begins_line);

// Throws a Refusal when a list's item without quotes has swallowed the next line, which looks like an item of its own.
// `source` is the file's text from the beginning of the item.
void CheckFolding(std::string_view source, std::string_view value, Position at);

// A syntax error at `offset`, with the tab or lookalike that led to it, if any. `message` is what the parser said,
// `parsed` the offset of its last event.
Refusal ExplainYaml(std::string_view text, size_t offset, size_t parsed, const std::string& message);
Refusal ExplainJson(std::string_view text, size_t offset, const std::string& message);

}  // namespace csnake::input
