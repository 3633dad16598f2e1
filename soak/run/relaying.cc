#include "soak/run/relaying.h"

#include <algorithm>

#include "config/soaks/find_event.h"
#include "config/soaks/schedule.h"
#include "config/soaks/victims.h"
#include "model/disturb/stress.h"
#include "runner/system/links.h"

namespace csnake::soak {

runner::Relaying RelayingFor(const config::Soak& soak, const model::TrialPlan& plan,
                             const std::set<std::string>& unseen) {
  runner::Relaying relaying;
  if (const auto* event = config::FindEvent(soak, plan.trigger.IsNothing() ? plan.control_of : plan.trigger.event)) {
    const disturb::Trigger& kind = config::KindOf(*event);
    relaying.AddNeedsOf(soak, *event);
    // The controls of all events are compared with each other, so they have the current build.
    relaying.has_previous_build &= !plan.trigger.IsNothing();
    // Only the relay shows what the return of such a server moves. A machine that refuses it still gets the event.
    if (!unseen.empty() && kind.Restarts() && kind.HasLength() && !kind.is_rare && plan.setup.condition.IsNone() &&
        std::ranges::count(soak.conditions, disturb::kRelayedDisk) > 0 && runner::WhyNoRelay().empty()) {
      relaying.links = true;
      relaying.disks.insert(unseen.begin(), unseen.end());
    }
  }
  const model::SiteId slowed = disturb::SlowedSite(plan.setup.condition, plan.trigger);
  for (const disturb::Stress* stress : disturb::Stresses()) {
    if (!disturb::Applies(slowed, *stress)) continue;
    relaying.links |= stress->way == disturb::Stress::Way::kRelay;
    for (const std::string& server : unseen)
      if (stress->way == disturb::Stress::Way::kLibraryOrRelay && disturb::Covers(slowed, server))
        relaying.disks.insert(server);
  }
  return relaying;
}

bool Explores(const config::Soak& soak, const model::TrialPlan& plan) {
  return !plan.setup.condition.IsNone() || config::IsSearched(soak, plan.trigger) ||
         config::IsSearched(soak, {.event = plan.control_of});
}

}  // namespace csnake::soak
