#include "soak/valid_trials.h"

#include "soak/search/clock_check.h"

namespace csnake::soak {

model::Result<std::vector<model::Trial>> ValidTrials(const config::Config& config, const store::Campaign& campaign) {
  auto trials = campaign.ReadTrials();
  if (!trials || config.clock == "simulated") return trials;
  std::erase_if(*trials, [own_clocks = OwnClocksIn(*trials)](const model::Trial& trial) {
    return trial.clock == model::Clock::kSimulated && own_clocks.contains(AsConfigured(trial.setup));
  });
  return trials;
}

}  // namespace csnake::soak
