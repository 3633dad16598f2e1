// instrument/rewrite/gcc_text.h — the text that GCC preprocesses, in the forms that the rewriter and our Clang need.
//
//   gcc -E => JoinLines => the unit's text => ForClang => a copy to parse
//                                          => insertions at the copy's offsets => gcc
//
// GCC compiles its own text, so its macros, headers and #if branches hold. Only the copy is adapted to Clang.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace csnake::instrument {

// GCC breaks a line wherever tokens of a system header's macro begin or end, and marks them as system code. Returns the
// text with these lines whole and with one kind for each file, as Clang's preprocessor writes it.
// `is_own`: by name, the files that are no system headers although a precompiled header's pragma makes them so.
std::string JoinLines(std::string_view preprocessed, const std::function<bool(const std::string&)>& is_own);

// Returns a text of the same length and lines, in which every expression of the target begins and ends where it did,
// and in which Clang's forms stand for those of GCC's headers that Clang does not take.
std::string ForClang(std::string_view text);

// The options with which Clang reads that copy.
std::vector<std::string> ForClangOptions();

}  // namespace csnake::instrument
