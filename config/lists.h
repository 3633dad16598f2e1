// config/lists.h — keys that hold lists or maps, and errors with a position. Private to config/.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "config/config.h"
#include "config/input/node.h"

namespace csnake::config {

// `file:line:column: what`, with code kInvalidArgument.
std::unexpected<model::Error> At(const Config& config, input::Position mark, const std::string& what);

// Errors: an unknown key (with the nearest of `known`), a node that is not a map.
// At the top, where `where` is empty, keys that begin with "x-" are free to hold anchors.
model::Result<void> CheckKeys(const Config& config, const input::Node& map, std::string_view where,
                              std::span<const std::string_view> known);

// Reads the value of one of ListKeys().
model::Result<void> ReadList(Config& config, std::string_view key, const input::Node& node);

}  // namespace csnake::config
