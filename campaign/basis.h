// campaign/basis.h — what a stored campaign tried of all that csnake.yml asks for.
//
//   runs, trials, sweeps (store/) + the plan (possible.h) + the soaks of csnake.yml => ReadBasis() => model::Basis
//
// Runs nothing. Cost: reads every run once, and makes the plan.
#pragma once

#include <span>
#include <vector>

#include "config/config.h"
#include "model/basis.h"
#include "store/campaign.h"
#include "store/sweeps.h"

namespace csnake::campaign {

// Errors: those of the store.
model::Result<model::Basis> ReadBasis(const config::Config& config, const store::Campaign& campaign);

// Of all soaks of csnake.yml.
std::vector<model::SoakSetup> SetupsOf(const config::Config& config);

// One for each of `setups`. Trials and sweeps of other setups do not count. Pure.
std::vector<model::SoakBasis> SoakBasesOf(std::span<const model::SoakSetup> setups,
                                          std::span<const model::Trial> trials, std::span<const store::Sweep> sweeps);

}  // namespace csnake::campaign
