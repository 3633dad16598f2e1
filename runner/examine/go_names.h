// runner/examine/go_names.h — the names of a Go program's functions. Its own table of them outlasts stripping, and libdw
// does not read that table.
#pragma once

#include <cstdint>
#include <string_view>

namespace csnake::runner {

// `table` is the section .gopclntab of a 64-bit program of Go 1.18 or later, and `offset` counts from the beginning of
// its code. Empty: the table has another form or is damaged, or no function lies there.
std::string_view GoFunctionAt(std::string_view table, uint64_t offset);

}  // namespace csnake::runner
