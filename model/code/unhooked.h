// model/code/unhooked.h — how Site::excluded begins when the site's whole function had to stay without hooks.
//
// The instrumenter writes these words into catalogues, and `doctor` counts the functions by them.
#pragma once

#include <string_view>

namespace csnake::model {

inline constexpr std::string_view kDoesNotCompile = "the function does not compile with hooks: ";
// It follows the name and the version of the Clang that made the catalogue.
inline constexpr std::string_view kCannotBeRead = "cannot read the function: ";

}  // namespace csnake::model
