#include "truth.h"

#include "config/soaks/find_event.h"
#include "config/soaks/victims.h"
#include "instance.h"
#include "soak/tuning.h"

namespace csnake::search_bench {
namespace {

using soak::kSecond;

Loops After(const Blueprint& blueprint, const config::Soak& soak, const Launch& launch, const model::Trigger& trigger) {
  int64_t spent_ns = 0;
  Instance system(blueprint, soak, launch, spent_ns);
  const model::Condition& condition = launch.condition;
  auto process = static_cast<uint32_t>(blueprint.members);
  while (process > 0 && condition.slowed_in != model::ShortNameOf(kProgram, static_cast<int>(process))) --process;
  if (condition.slowed) system.SetCost(condition.slowed->site, condition.cost_ns, process);
  system.Rest(10 * kSecond);
  if (trigger.fault) {
    system.Arm({*trigger.fault, {.total_ns = trigger.length_ns}, static_cast<uint32_t>(trigger.instance)}).value();
    system.Rest(trigger.length_ns);
    system.Disarm(0);
  } else if (!trigger.IsNothing()) {
    for (const config::SoakEvent& turn : config::TurnsOf(soak, *config::FindEvent(soak, trigger.event))) {
      system.Begin(turn).value();
      system.Rest(std::max(soak::kLookNs, trigger.length_ns));
      system.Finish(turn).value();
      while (!system.NowWithoutCounts()->starting_servers.empty()) system.Rest(soak::kLookNs);
    }
  }
  system.Rest(3600 * kSecond);
  const double since_s = system.service().age_s;
  system.Rest(600 * kSecond);
  return system.service().TurnedSince(since_s);
}

}  // namespace

Loops TruthOf(const Blueprint& blueprint, const config::Soak& soak, const model::Condition& condition,
              const model::Trigger& trigger) {
  Loops loops;
  // A finding names the trigger at its tipping point, where noise decides.
  constexpr uint64_t kInstances = 10;
  for (uint64_t number = 0; blueprint.loops.any() && loops.none() && number < kInstances; ++number) {
    const Launch launch{.condition = condition, .number = number};
    loops = After(blueprint, soak, launch, trigger);
    if (loops.any()) loops &= ~After(blueprint, soak, launch, {});
  }
  return loops;
}

}  // namespace csnake::search_bench
