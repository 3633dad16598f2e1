#include "config/soaks/find_soak.h"

#include <algorithm>

#include "model/trials/held_test.h"

namespace csnake::config {

const Soak* FindSoak(const Config& config, const model::SoakSetup& setup) {
  // The test supplies the command. It has no health, so its errors are all that a trial shows.
  // Its windows grow with the length of its slowed recovery, so the timeout only has to cover the pause between two rounds.
  static const Soak kOfHeldTests = [] {
    constexpr int64_t kSecond = 1'000'000'000;
    Soak soak{.name = std::string(model::kHeldTest),
              .run = {},
              .events = {{.name = std::string(model::kOwnRecovery)}},
              .conditions = {"cost"}};
    soak.longest_timeout_ns = 15 * kSecond;
    soak.horizon_ns = 60 * kSecond;
    return soak;
  }();
  if (model::IsHeldTest(setup)) return &kOfHeldTests;
  const auto soak = std::ranges::find(config.soaks, setup.name, &Soak::name);
  return soak == config.soaks.end() ? nullptr : &*soak;
}

}  // namespace csnake::config
