// config/input/read.h — parses the bytes of a YAML or JSON file into a tree, whole or not at all.
//
// Both functions refuse what Decode() refuses, a key that is given twice, bytes that are no UTF-8, anything after the
// first document, and input past limits.h. Errors: kInvalidArgument  `name:line:column: cause`.
// Cost: linear in the size of the text. Threads: no shared state.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "config/input/node.h"
#include "model/status.h"

namespace csnake::input {

// Aliases and merge keys (`<<: *name`) are resolved. A file without content gives a null node.
// Values at and below the keys of `free_text` are taken as they stand: they may hold any bytes, invisible characters
// and typographic quotes.
model::Result<Node> ReadYaml(std::string_view bytes, const std::string& name,
                             std::span<const std::string_view> free_text = {});

model::Result<Node> ReadJson(std::string_view bytes, const std::string& name);

}  // namespace csnake::input
