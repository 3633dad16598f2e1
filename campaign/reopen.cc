#include "campaign/reopen.h"

#include <algorithm>
#include <vector>

#include "campaign/basis.h"
#include "soak/outages.h"

namespace csnake::campaign {
namespace {

using model::Outcome;
using model::Result;
using model::Trial;

// Series that could not decide have no trial left to ask for, so their trials have to go.
Result<void> ForgetUnclear(const model::SoakBasis& soak, const std::vector<Trial>& trials, store::Campaign& campaign,
                           runner::ProgressSink& sink) {
  std::vector<model::Trigger> unclear;
  for (const soak::Outage& outage : soak::OutagesOf({}, soak::TrialsOf(trials, soak.setup)))
    if (outage.state == soak::State::kUnclear) unclear.push_back(outage.trigger);
  if (!soak.fails_by_itself && unclear.empty()) return {};
  sink.OnMessage(runner::Severity::kNote, "soak " + soak.setup.name + ": trials without a clear result are made again");
  return campaign.ForgetTrials([&](const Trial& trial) {
    if (trial.setup != soak.setup) return false;
    if (trial.role == model::TrialRole::kControl && trial.outcome != Outcome::kRecovered) return true;
    return soak.fails_by_itself ||
           (trial.role == model::TrialRole::kConfirm && std::ranges::count(unclear, trial.trigger) > 0);
  });
}

}  // namespace

Result<void> ReopenSoaks(const config::Config& config, soak::SweepOptions& sweep, store::Campaign& campaign,
                         runner::ProgressSink& sink) {
  const auto trials = campaign.ReadTrials();
  if (!trials) return std::unexpected(trials.error());
  const auto sweeps = store::ReadSweeps(campaign);
  if (!sweeps) return std::unexpected(sweeps.error());
  const bool chosen = sweep.only && (!sweep.only->empty() || !sweep.events.empty());
  for (const model::SoakBasis& soak : SoakBasesOf(SetupsOf(config), *trials, *sweeps)) {
    if (auto good = ForgetUnclear(soak, *trials, campaign, sink); !good) return good;
    if (!sweep.only) continue;
    if (soak.trials == 0 || soak.fails_by_itself || !soak.failure.empty() || (soak.owed && !chosen))
      sweep.whole.insert(soak.setup);
    for (const Trial& outage : soak.unconfirmed)
      if (outage.trigger.fault)
        sweep.only->insert(outage.trigger.fault->site);
      else
        sweep.events.insert(outage.trigger.event);
  }
  return {};
}

}  // namespace csnake::campaign
