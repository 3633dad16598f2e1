#include "campaign/gating/anew.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <utility>

#include "campaign/gating/basis.h"
#include "model/trials/configured.h"
#include "soak/evidence/confirm.h"
#include "soak/findings/conclusions.h"
#include "soak/search/agenda.h"
#include "store/campaign/sweeps.h"

namespace csnake::campaign {

using model::Result;
using model::Trial;
using model::Trigger;

namespace {

// The trials that new ones must not clear. One recovery says little against an outage that is undecided or comes by chance,
// so its first trials stay. A control that failed stays with all the others of its soak, so that their share is true.
std::set<model::TrialPlan> EvidenceIn(std::span<const Trial> trials, const soak::Conclusions& conclusions) {
  std::set<std::pair<model::SoakSetup, Trigger>> doubtful;
  for (const Trial& trial : conclusions.unconfirmed) doubtful.emplace(trial.setup, soak::WithLength(trial.trigger, 0));
  for (const model::Confirmation& outage : conclusions.confirmed)
    if (outage.with < outage.with_of) doubtful.emplace(outage.setup, soak::WithLength(outage.trigger, 0));
  for (const Trial& trial : trials)
    if (trial.role == model::TrialRole::kControl && soak::IsUnhealthy(trial)) doubtful.emplace(trial.setup, Trigger());
  std::set<model::TrialPlan> kept;
  for (const Trial& trial : trials)
    if (doubtful.contains({trial.setup, soak::WithLength(trial.trigger, 0)}) &&
        (trial.role == model::TrialRole::kControl ||
         (trial.role == model::TrialRole::kSweep && model::Persists(trial.outcome))))
      kept.insert(model::PlanOf(trial));
  return kept;
}

}  // namespace

Result<std::vector<Trigger>> OrderOf(const store::Campaign& campaign) {
  auto trials = campaign.ReadTrials();
  if (!trials) return std::unexpected(trials.error());
  std::ranges::stable_sort(*trials, std::greater(), [](const Trial& trial) {
    return std::pair(model::Persists(trial.outcome), trial.recovery_ns);
  });
  std::vector<Trigger> order;
  std::set<Trigger> seen;
  for (const Trial& trial : *trials)
    if (Trigger trigger = soak::WithLength(trial.trigger, 0); IsAsConfigured(trial) && seen.insert(trigger).second)
      order.push_back(std::move(trigger));
  return order;
}

Result<void> BeginAnew(const config::Config& config, const model::Shard& shard, store::Campaign& campaign) {
  auto trials = campaign.ReadTrials();
  if (!trials) return std::unexpected(trials.error());
  const auto stored = store::ReadSweeps(campaign);
  if (!stored) return std::unexpected(stored.error());
  const auto catalogue = campaign.ReadCatalogue();
  if (!catalogue) return std::unexpected(catalogue.error());
  std::erase_if(*trials, std::not_fn(model::IsAsConfigured));
  std::map<model::SoakSetup, std::set<Trigger>> again, simulated;
  for (const store::Sweep& sweep : *stored) {
    again[sweep.setup].insert(sweep.again.begin(), sweep.again.end());
    simulated[sweep.setup].insert(sweep.again_simulated.begin(), sweep.again_simulated.end());
  }
  const soak::Conclusions conclusions = soak::Conclude(*catalogue, *trials);
  for (const model::Confirmation& outage : conclusions.confirmed)
    again[outage.setup].insert(outage.recovered_ns > 0 ? soak::WellBeyondEdge(outage.trigger) : outage.trigger);
  const std::set<model::TrialPlan> kept = EvidenceIn(*trials, conclusions);
  for (const Trial& trial : *trials)
    if (soak::Probes(model::PlanOf(trial)) &&
        (model::Persists(trial.outcome) || trial.outcome == model::Outcome::kDown))
      (trial.clock == model::Clock::kReal ? again : simulated)[trial.setup].insert(trial.trigger);
  std::vector<store::Sweep> sweeps;
  for (const model::SoakSetup& setup : SetupsOf(config))
    sweeps.push_back({.setup = setup,
                      .shard = shard.number,
                      .shards = shard.of,
                      .again = {again[setup].begin(), again[setup].end()},
                      .again_simulated = {simulated[setup].begin(), simulated[setup].end()}});
  // The sweeps come first: if this process is killed in between, the old trials must not pass for complete.
  if (auto good = store::ReplaceSweeps(sweeps, campaign); !good) return good;
  return campaign.ForgetTrials([&](const Trial& trial) {
    return (GatesConditions(config) || IsAsConfigured(trial)) && !kept.contains(model::PlanOf(trial));
  });
}

}  // namespace csnake::campaign
