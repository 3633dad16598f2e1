// store/programs/program_outline.h — what a program calls and which texts it holds, read without executing it.
#pragma once

#include <optional>
#include <set>
#include <string>

namespace csnake::store {

struct Outline {
  std::set<std::string> calls = {};  // Names of functions, as the linker spells them.
  std::set<std::string> texts = {};  // Short constant texts: options, formats and messages.
};

// `calls` are the imported symbols; for a static program, which imports none, they are all its symbols.
// The result is absent when the file is no 64-bit ELF file, or a damaged one.
std::optional<Outline> ReadOutline(const std::string& path);

}  // namespace csnake::store
