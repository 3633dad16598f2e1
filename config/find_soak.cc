#include "config/find_soak.h"

#include <algorithm>

#include "model/held_test.h"

namespace csnake::config {

const Soak* FindSoak(const Config& config, const model::SoakSetup& setup) {
  // The test supplies the command. It has no health, so its errors are all that a trial shows.
  static const Soak kOfHeldTests{.name = std::string(model::kHeldTest),
                                 .run = {},
                                 .events = {{.name = std::string(model::kOwnRecovery)}},
                                 .conditions = {"cost"}};
  if (model::IsHeldTest(setup)) return &kOfHeldTests;
  const auto soak = std::ranges::find(config.soaks, setup.name, &Soak::name);
  return soak == config.soaks.end() ? nullptr : &*soak;
}

}  // namespace csnake::config
