#include "campaign/setup/doctor/gate_time.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "config/processors.h"
#include "model/runs/activity.h"
#include "soak/judge/window.h"
#include "soak/run/jobs.h"
#include "soak/search/required.h"
#include "soak/search/stalls.h"
#include "soak/tuning.h"

namespace csnake::doctor {

GateTime EstimateGate(const config::Config& config, const config::Soak& soak, const model::SoakSetup& setup,
                      const Tried& tried, bool has_hooks) {
  const model::Clock clock = tried.speed ? model::Clock::kSimulated : model::Clock::kReal;
  soak::Subject subject{
      .setup = setup, .events = soak.events, .survey = {.clock = clock}, .longest_timeout_ns = soak.longest_timeout_ns};
  for (const config::Server& server : has_hooks ? std::vector<config::Server>() : soak.servers)
    subject.survey.reached.push_back({.trigger = {.fault = model::FaultOf(model::Activity::kConnect, server.name)}});
  const std::vector<soak::Required> required = soak::RequiredOf(
      {.events = soak.events, .stalls = soak::BlindPauses(subject, {}), .longest_timeout_ns = soak.longest_timeout_ns},
      soak::Table(setup, {}));

  // The estimate gives each trial a new instance, as it does not know after which events an instance is used again.
  const double speed = tried.speed ? tried.speed->times : 1;
  double sum_ns = 0, longest_ns = 0;
  for (soak::Required one : required) {
    one.plan.is_required = true;
    const int64_t trial_ns =
        soak.warmup_ns + soak::kBaselineNs + soak::ExpectedNs(one.plan, soak::AllowanceOf(soak, one.plan.trigger));
    const double real_ns = static_cast<double>(tried.start_ns) + (static_cast<double>(trial_ns) / speed);
    sum_ns += real_ns;
    longest_ns = std::max(longest_ns, real_ns);
  }
  soak::Jobs jobs(config::UsableProcessors().count, config.jobs > 0 ? std::max(1, config.jobs / soak.cpus) : 0);
  const model::TrialPlan plan{.setup = setup, .clock = clock};
  jobs.Add(plan, {std::llround(tried.checkup.processors * static_cast<double>(tried.checkup.rested_ns)),
                  tried.checkup.rested_ns});
  // Instances that run at once do not end together, so the longest trial may run alone at the end.
  const int at_once = jobs.Allowed(plan);
  return {required.size(), std::llround((sum_ns / at_once) + (at_once > 1 ? longest_ns : 0))};
}

}  // namespace csnake::doctor
