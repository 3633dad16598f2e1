// model/unhooked.h — how Site::excluded begins when the site's whole function had to stay without hooks.
//
// The instrumenter writes these words into catalogues, and `doctor` counts the functions by them.
#pragma once

#include <string_view>

namespace csnake::model {

inline constexpr std::string_view kDoesNotCompile = "the function does not compile with hooks: ";
inline constexpr std::string_view kCannotBeRead = "Clang 19 cannot read the function: ";

}  // namespace csnake::model
