// support/seed.h — where every property test gets its seed.
#pragma once

#include <cstdlib>
#include <string>

namespace csnake::support {

// TEST_SEED, which `./dev test --all` draws; otherwise always the same, so that a commit passes or fails for good.
inline unsigned Seed() {
  const char* const named = std::getenv("TEST_SEED");
  return named != nullptr ? static_cast<unsigned>(std::stoul(named)) : 1;
}

}  // namespace csnake::support
