// campaign/gating/basis.h — what a stored campaign tried of all that csnake.yml asks for.
//
//   runs, trials, sweeps (store/) + the plan (possible.h) + the soaks of csnake.yml => ReadBasis() => model::Basis
//
// Runs nothing. Cost: reads every run once, and makes the plan.
#pragma once

#include <algorithm>
#include <span>
#include <vector>

#include "config/config.h"
#include "model/findings/basis.h"
#include "model/shard.h"
#include "store/campaign/campaign.h"
#include "store/campaign/sweeps.h"

namespace csnake::campaign {

// `shard`: the share of the required sets that the campaign answers for. Errors: those of the store.
model::Result<model::Basis> ReadBasis(const config::Config& config, const store::Campaign& campaign,
                                      std::span<const model::Scenario> scenarios = {}, const model::Shard& shard = {});

// Of all soaks of csnake.yml.
std::vector<model::SoakSetup> SetupsOf(const config::Config& config);

// One for each of `setups`. Trials and sweeps of other setups do not count. Pure.
std::vector<model::SoakBasis> SoakBasesOf(std::span<const model::SoakSetup> setups,
                                          std::span<const model::Trial> trials, std::span<const store::Sweep> sweeps,
                                          const model::Catalogue& catalogue = {});
// The same of all soaks of csnake.yml. One without `conditions` has nothing left under them.
std::vector<model::SoakBasis> SoakBasesOf(const config::Config& config, std::span<const model::Trial> trials,
                                          std::span<const store::Sweep> sweeps, const model::Catalogue& catalogue = {});

// Whether gate.fail_on asks for the trials under conditions.
inline bool GatesConditions(const config::Config& config) {
  return std::ranges::count(config.gate.fail_on, "new-conditional") > 0;
}

}  // namespace csnake::campaign
