// model/trials/node.h — a node of a system is one of its servers, or its load.
#pragma once

#include <string_view>

namespace csnake::model {

inline constexpr std::string_view kLoadNode = "the load";  // No server can have this name.

}  // namespace csnake::model
