// cli/terminal/colour.h — whether the text on stdout has colours.
#pragma once

#include <string_view>

namespace csnake::cli {

// `choice` is that of --color. With "auto", only a terminal gets colours, and NO_COLOR turns them off.
void ChooseColours(std::string_view choice);
bool HasColours();

}  // namespace csnake::cli
