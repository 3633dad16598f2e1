#include "campaign/reopen.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <utility>
#include <vector>

#include "campaign/basis.h"
#include "campaign/confirmations.h"

namespace csnake::campaign {
namespace {

using model::Outcome;
using model::Result;
using model::Trial;

// A later sweep may use the number of a series again, so the length of the trigger belongs to its name.
std::pair<int, int64_t> SeriesOf(const Trial& fresh) { return {fresh.repeat / kSeries, fresh.trigger.length_ns}; }

// The series of unconfirmed outages that further trials cannot bring to an answer.
std::set<std::pair<int, int64_t>> SpoiltSeries(const model::SoakBasis& soak, const std::vector<Trial>& trials) {
  std::set<std::pair<int, int64_t>> spoilt;
  for (const Trial& trial : trials) {
    if (!trial.fresh || trial.setup != soak.setup) continue;
    const auto spoils = [&](const Trial& outage) {
      if (IsControl(trial.repeat))
        return outage.fresh && SeriesOf(outage) == SeriesOf(trial) && FailsToo(trial, outage.persists);
      return SameTrigger(trial.trigger, outage.trigger) && trial.outcome != Outcome::kStayed;
    };
    if (std::ranges::any_of(soak.unconfirmed, spoils)) spoilt.insert(SeriesOf(trial));
  }
  return spoilt;
}

Result<void> ForgetSpoilt(const model::SoakBasis& soak, const std::vector<Trial>& trials, store::Campaign& campaign,
                          runner::ProgressSink& sink) {
  const auto spoilt = SpoiltSeries(soak, trials);
  if (!soak.fails_by_itself && spoilt.empty()) return {};
  sink.OnMessage(runner::Severity::kNote, "soak " + soak.setup.name + ": trials without a clear result are made again");
  return campaign.ForgetTrials([&](const Trial& trial) {
    return trial.setup == soak.setup && (soak.fails_by_itself || (trial.fresh && spoilt.contains(SeriesOf(trial))));
  });
}

}  // namespace

Result<void> ReopenSoaks(const config::Config& config, SweepOptions& sweep, store::Campaign& campaign,
                         runner::ProgressSink& sink) {
  const auto trials = campaign.ReadTrials();
  if (!trials) return std::unexpected(trials.error());
  const auto sweeps = store::ReadSweeps(campaign);
  if (!sweeps) return std::unexpected(sweeps.error());
  const bool chosen = sweep.only && (!sweep.only->empty() || !sweep.events.empty());
  for (const model::SoakBasis& soak : SoakBasesOf(SetupsOf(config), *trials, *sweeps)) {
    if (auto good = ForgetSpoilt(soak, *trials, campaign, sink); !good) return good;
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
