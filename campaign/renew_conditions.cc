#include "campaign/renew_conditions.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "model/configured.h"
#include "store/sweeps.h"

namespace csnake::campaign {
namespace {

using model::Trial;
using Search = std::pair<model::SoakSetup, std::optional<model::Fault>>;  // A soak as configured, and its slowed loop.

Search SearchOf(const Trial& trial) {
  const bool rises = trial.role == model::TrialRole::kCapacity && trial.trigger.fault;
  return {AsConfigured(trial.setup), rises ? trial.trigger.fault : trial.setup.condition.slowed};
}

bool IsWorthless(const Trial& trial, const soak::SweepOptions& sweep, const ConditionsChange& change) {
  const auto again = [&](const std::optional<model::Fault>& fault) {
    if (!fault) return false;
    const model::Site* site = change.now != nullptr ? change.now->Find(fault->site) : nullptr;
    const bool gone = change.now != nullptr && (site == nullptr || !site->excluded.empty());
    return gone || (sweep.only && sweep.only->contains(fault->site));
  };
  const auto concerned = [&](const model::Fault& fault) { return change.concerned.contains(fault.site); };
  if (again(trial.setup.condition.slowed) || again(trial.trigger.fault)) return true;
  if (trial.role == model::TrialRole::kCapacity) return false;
  return sweep.events.contains(trial.trigger.event) || std::ranges::any_of(trial.rose, concerned) ||
         std::ranges::any_of(trial.persists, concerned) ||
         (change.all_outages && trial.outcome == model::Outcome::kStayed);
}

}  // namespace

model::Result<void> ForgetConditional(const soak::SweepOptions& sweep, const ConditionsChange& change,
                                      store::Campaign& campaign) {
  const auto trials = campaign.ReadTrials();
  if (!trials) return std::unexpected(trials.error());
  std::set<Search> worthless;
  for (const Trial& trial : *trials)
    if (!IsAsConfigured(trial) && IsWorthless(trial, sweep, change)) worthless.insert(SearchOf(trial));
  if (worthless.empty()) return {};
  auto sweeps = store::ReadSweeps(campaign);
  if (!sweeps) return std::unexpected(sweeps.error());
  for (store::Sweep& one : *sweeps)
    if (std::ranges::count(worthless, one.setup, &Search::first) > 0) one.left_conditional.reset();
  // The record comes first: if this process is killed in between, the soak must not pass for searched.
  if (auto good = store::WriteSweeps(*sweeps, campaign); !good) return good;
  return campaign.ForgetTrials(
      [&](const Trial& trial) { return !IsAsConfigured(trial) && worthless.contains(SearchOf(trial)); });
}

}  // namespace csnake::campaign
