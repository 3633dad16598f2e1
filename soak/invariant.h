// soak/invariant.h — checks what the code relies on, in release builds too.
#pragma once

#include <cstdio>
#include <cstdlib>
#include <source_location>

namespace csnake::soak {

// A broken invariant is a bug of ours, and no input can cause it. The process ends, because any verdict could be wrong.
inline void Invariant(bool holds, const char* rule, std::source_location at = std::source_location::current()) {
  if (holds) return;
  std::fprintf(stderr, "csnake: internal error at %s:%u: %s\n", at.file_name(), at.line(), rule);
  std::abort();
}

}  // namespace csnake::soak
