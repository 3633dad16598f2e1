// config/soaks/find_soak.h — the soak that a setup belongs to.
#pragma once

#include "config/config.h"
#include "model/trials/soak.h"

namespace csnake::config {

// An entry of `soaks`, or the built-in soak of a held test (model/trials/held_test.h). Null: csnake.yml has no such soak.
const Soak* FindSoak(const Config& config, const model::SoakSetup& setup);

}  // namespace csnake::config
