#include "cli/kinds.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "config/soaks/find_event.h"
#include "model/runs/activity.h"
#include "report/text/outage.h"
#include "soak/evidence/confirm.h"
#include "soak/obstacles.h"

namespace csnake::cli {

std::vector<std::string> StressGaps(const config::Config& config, const model::Basis& basis) {
  std::set<std::string> gaps;
  for (const model::SoakBasis& one : basis.soaks) {
    const config::Soak& entry = *std::ranges::find(config.soaks, one.setup.name, &config::Soak::name);
    if (!entry.names_conditions) continue;
    for (const config::Server& server : entry.servers)
      for (const disturb::Stress* stress : disturb::AllStresses())
        if (const std::string why = soak::WhyNoStress(*stress, server.name, entry.conditions, one.obstacles);
            stress->NeedsRelay(true) && !why.empty() &&
            !soak::IsSwitchedOff(*stress, server.name, entry.conditions, one.obstacles))
          gaps.insert(
              fmt::format("{} has `{}` among its conditions, which could not be tried: {}", report::NameOf(one.setup),
                          disturb::ConditionsOf(FaultOf(stress->activity, server.name).site, true).front(), why));
  }
  return {gaps.begin(), gaps.end()};
}

model::Trigger TriggerToRepeat(const config::Config& config, const model::Confirmation& outage) {
  const auto entry = std::ranges::find(config.soaks, outage.setup.name, &config::Soak::name);
  const config::SoakEvent* event = entry == config.soaks.end() ? nullptr : FindEvent(*entry, outage.trigger.event);
  return event != nullptr && event->length_ns > 0 ? outage.trigger : soak::WellBeyondEdge(outage.trigger);
}

}  // namespace csnake::cli
