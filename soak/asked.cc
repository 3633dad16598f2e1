#include "soak/asked.h"

#include <algorithm>
#include <map>

#include "config/asked.h"
#include "disturb/stress.h"
#include "store/sweeps.h"

namespace csnake::soak {

bool IsUnasked(const config::Config& config, const model::TrialPlan& plan, const model::Obstacles& obstacles) {
  const auto soak = std::ranges::find(config.soaks, plan.setup.name, &config::Soak::name);
  if (soak == config.soaks.end()) return false;
  const bool is_unseen = std::ranges::any_of(soak->servers, [&](const config::Server& server) {
    return disturb::Covers(disturb::SlowedSite(plan.setup.condition, plan.trigger), server.name) &&
           !obstacles.WhyUnseen(server.name).empty();
  });
  return !config::Asks(*soak, plan.setup.condition, plan.trigger, is_unseen) ||
         !config::Asks(*soak, {}, {.event = plan.control_of});
}

model::Result<std::vector<model::Trial>> ReadTrials(const config::Config& config, const store::Campaign& campaign) {
  auto trials = campaign.ReadTrials();
  if (!trials) return trials;
  const auto sweeps = store::ReadSweeps(campaign);
  if (!sweeps) return std::unexpected(sweeps.error());
  std::map<model::SoakSetup, model::Obstacles> surveys;
  for (const store::Sweep& sweep : *sweeps)
    if (sweep.stalls) surveys[sweep.setup] = sweep.obstacles;
  for (model::Trial& trial : *trials) {
    // A stored control no longer knows its event. A change of the events discards it, so its mark holds.
    if (trial.trigger.IsNothing() && trial.setup.condition.IsNone()) continue;
    if (const auto survey = surveys.find(AsConfigured(trial.setup)); survey != surveys.end())
      trial.unasked = IsUnasked(config, model::PlanOf(trial), survey->second);
  }
  return trials;
}

}  // namespace csnake::soak
