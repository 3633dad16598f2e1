#include "soak/stored.h"

#include <algorithm>
#include <utility>

#include "soak/confirm.h"
#include "soak/judge.h"
#include "soak/load_check.h"

namespace csnake::soak {
namespace {

using model::Result;
using model::Trial;

Result<std::vector<Trial>> ReadTrials(const std::vector<model::SoakSetup>& setups, const store::Campaign& campaign) {
  auto trials = campaign.ReadTrials();
  if (trials) std::erase_if(*trials, [&](const Trial& trial) { return std::ranges::count(setups, trial.setup) == 0; });
  return trials;
}

}  // namespace

Result<Report> ReportOf(const model::Catalogue& catalogue, const std::vector<model::SoakSetup>& setups,
                        const store::Campaign& campaign) {
  auto trials = ReadTrials(setups, campaign);
  if (!trials) return std::unexpected(trials.error());
  Report report{.conclusions = Conclude(catalogue, *trials)};
  for (const model::SoakSetup& setup : setups) {
    const Trials some = TrialsOf(*trials, setup);
    if (FailsByItself(some))
      report.notes.push_back(setup.name +
                             ": it fails without any trigger, so its trials say nothing; lower its load, or give it "
                             "the machine alone: csnake soak --fresh --jobs 1");
    else if (FollowsAnswers(*trials, setup))
      report.notes.push_back(setup.name + ": " + std::string(kFollowsAnswers));
    if (const size_t ordinary = OrdinaryFailures(some).size(); ordinary > 0)
      report.notes.push_back(setup.name + ": systems without a trigger begin to show " + std::to_string(ordinary) +
                             " of its failures too, so these are no sign of an outage; `csnake runs` lists them");
  }
  report.trials = *std::move(trials);
  return report;
}

Result<JudgedAgain> JudgeAgain(const std::vector<model::SoakSetup>& setups, store::Campaign& campaign) {
  const auto trials = ReadTrials(setups, campaign);
  if (!trials) return std::unexpected(trials.error());
  JudgedAgain judged;
  for (const Trial& trial : *trials) {
    const auto stored = campaign.ReadTrialRecord(trial);
    if (!stored) return std::unexpected(stored.error());
    const std::optional<model::TrialRecord>& record = *stored;
    if (!record) continue;
    const Trial again = Judge(*record);
    ++judged.trials;
    judged.changed += again.outcome != trial.outcome ? 1 : 0;
    if (auto good = campaign.WriteTrial(again); !good) return std::unexpected(good.error());
  }
  return judged;
}

}  // namespace csnake::soak
