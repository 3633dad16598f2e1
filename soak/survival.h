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
#include "soak/view.h"
#include "store/campaign/sweeps.h"

namespace csnake::soak {

// One for each of `setups` that has trials. They belong to `soaks`, or are held tests, which are left out.
std::vector<model::Survival> SurvivalOf(std::span<const config::Soak> soaks, std::span<const model::SoakSetup> setups,
                                        const model::Catalogue& catalogue, const View& view,
                                        std::span<const store::Sweep> sweeps);

}  // namespace csnake::soak
