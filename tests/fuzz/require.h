// tests/fuzz/require.h — ends a fuzzer at an input that breaks a property.
#pragma once

#include <cstdio>
#include <cstdlib>

namespace csnake::fuzz {

inline void Require(bool holds, const char* what) {
  if (holds) return;
  std::fprintf(stderr, "fuzz: %s\n", what);
  std::abort();
}

}  // namespace csnake::fuzz
