// campaign/soaks/preview.h — the trials that the search would make next, without making them.
//
//   one start of each soak + the stored trials => search/search.h => plans with their reasons
//
// Threads: one call at a time on a campaign; `stop` may be set from anywhere, also from a signal handler.
#pragma once

#include <atomic>
#include <string>
#include <vector>

#include "config/config.h"
#include "soak/run/real_world.h"
#include "soak/search/wanted.h"
#include "store/campaign/campaign.h"

namespace csnake::soak {

struct NextTrial {
  std::string soak;   // With its settings.
  std::string trial;  // As the progress lines tell it.
  std::string why;
};

// Soak by soak, each in its order. Errors: those of the store and of Recorder::TakeSurvey().
model::Result<std::vector<NextTrial>> NextTrials(const config::Config& config,
                                                 const std::vector<model::SoakSetup>& setups,
                                                 const SweepOptions& options, Sites& sites,
                                                 const store::Campaign& campaign, const std::atomic<int>& stop);

}  // namespace csnake::soak
