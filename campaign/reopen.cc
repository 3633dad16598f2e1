#include "campaign/reopen.h"

#include <algorithm>
#include <vector>

#include "campaign/basis.h"

namespace csnake::campaign {
namespace {

using model::Result;
using model::Trial;

}  // namespace

Result<void> ReopenSoaks(const config::Config& config, soak::SweepOptions& sweep, store::Campaign& campaign,
                         runner::ProgressSink& sink) {
  const auto trials = campaign.ReadTrials();
  if (!trials) return std::unexpected(trials.error());
  const auto sweeps = store::ReadSweeps(campaign);
  if (!sweeps) return std::unexpected(sweeps.error());
  const bool chosen = sweep.only && (!sweep.only->empty() || !sweep.events.empty());
  for (const model::SoakBasis& soak : SoakBasesOf(config, *trials, *sweeps)) {
    if (soak.fails_by_itself) {
      sink.OnMessage(runner::Severity::kNote,
                     "soak " + soak.setup.name + ": trials without a clear result are made again");
      if (auto good =
              campaign.ForgetTrials([&](const Trial& trial) { return AsConfigured(trial.setup) == soak.setup; });
          !good)
        return good;
    }
    if (!sweep.only) continue;
    if (soak.trials == 0 || soak.fails_by_itself || !soak.failure.empty() || (soak.owed && !chosen))
      sweep.whole.insert(soak.setup);
    if (GatesConditions(config) && (soak.conditional_left != 0U || !soak.conditional_unconfirmed.empty()))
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
