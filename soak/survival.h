// soak/survival.h — what the stored trials say that each system survives.
//
//   trials and sweeps of all soaks => SurvivalOf() => model::Survival => report/text/survival.h
//
// Pure.
#pragma once

#include <span>
#include <vector>

#include "config/config.h"
#include "model/code/site.h"
#include "model/trials/survival.h"
#include "soak/evidence/trials.h"
#include "store/campaign/sweeps.h"

namespace csnake::soak {

// One for each setup that has trials, in the order of `soaks`. `slow`: as Conclusions::slow.
std::vector<model::Survival> SurvivalOf(std::span<const config::Soak> soaks, const model::Catalogue& catalogue,
                                        std::span<const model::Trial> trials, std::span<const model::Trial> slow,
                                        std::span<const store::Sweep> sweeps, const Suspicions& suspicions);

}  // namespace csnake::soak
