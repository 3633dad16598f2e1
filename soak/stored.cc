#include "soak/stored.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include "model/runs/activity.h"
#include "soak/evidence/confirm.h"
#include "soak/judge/borne.h"
#include "soak/judge/describe.h"
#include "soak/judge/judge.h"
#include "soak/judge/load_check.h"
#include "soak/margin_summary.h"
#include "soak/survival.h"
#include "soak/valid_trials.h"

namespace csnake::soak {
namespace {

using model::Result;
using model::Trial;

Result<std::vector<Trial>> OnlyOf(const std::vector<model::SoakSetup>& setups, Result<std::vector<Trial>> trials) {
  if (trials)
    std::erase_if(*trials,
                  [&](const Trial& trial) { return std::ranges::count(setups, AsConfigured(trial.setup)) == 0; });
  return trials;
}

constexpr std::string_view kExcused = "controls have the same";

// `trial` with the outcome that its controls leave of it.
Trial Excused(Trial trial, model::Outcome reviewed, const model::TrialRecord& record) {
  trial.outcome = reviewed;
  trial.note = kExcused;
  trial.extra = Describe(Measures(record), reviewed).extra;
  if (trial.health) trial.health->back = true;
  if (reviewed == model::Outcome::kRecovered) trial.persists.clear(), trial.failures.clear(), trial.rates.clear();
  return trial;
}

// The record of a trial that was excused may end before there is a verdict on what its controls leave of it.
Trial JudgedAgainst(const Background& background, const Trial& stored, const model::TrialRecord& record) {
  Trial again = Judge(record);
  if (again.trigger.IsNothing() || model::IsProbe(again.role)) return again;
  if (again.outcome == model::Outcome::kUndecided && stored.note == kExcused) return stored;
  const model::Outcome reviewed = Review(again, background);
  return reviewed == again.outcome ? again : Excused(again, reviewed, record);
}

}  // namespace

std::vector<std::string> SearchNotes(const Table& table) {
  std::vector<std::string> notes;
  std::set<model::Fault> tried;
  for (const auto& [key, row] : table.rows())
    if (key.first.slowed && std::ranges::count(row, model::Outcome::kNotMade, &Trial::outcome) < std::ssize(row))
      tried.insert(*key.first.slowed);
  if (!tried.empty())
    notes.push_back(fmt::format(
        "{} had injected latency and a trigger",
        tried.size() == 1 ? "1 loop or activity has" : fmt::format("{} loops or activities have", tried.size())));
  std::map<model::Fault, const Trial*> failed;
  for (const auto& [key, row] : table.probes())
    if (key.second.fault && row.back()->role == model::TrialRole::kCapacity &&
        row.back()->outcome == model::Outcome::kNotMade && !row.back()->is_void)
      failed.emplace(*key.second.fault, row.back());
  // A server may be done with an activity, as with its disk once all is cached. Then there is nothing to slow.
  std::erase_if(failed, [](const auto& one) {
    return model::IsActivity(one.first) && one.second->caveat == model::Caveat::kIdleStress;
  });
  if (!failed.empty())
    notes.push_back(fmt::format("no cost could be added in {} of its loops; of the first: {}", failed.size(),
                                failed.begin()->second->note));
  return notes;
}

Result<Report> ReportOf(const config::Config& config, const model::Catalogue& catalogue,
                        const std::vector<model::SoakSetup>& setups, const store::Campaign& campaign) {
  auto trials = OnlyOf(setups, ValidTrials(config, campaign));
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
    const auto lost = std::ranges::count_if(some, [](const Trial* trial) { return trial->is_void; });
    report.left += static_cast<size_t>(lost);
    if (lost > 0)
      report.notes.push_back(setup.name + ": " + std::to_string(lost) +
                             " trials are invalid, so an outage may have been missed; `csnake runs` shows "
                             "their health, and the next call makes them again");
    std::set<std::string> remarks;
    for (const Trial* trial : some) remarks.insert(trial->remarks.begin(), trial->remarks.end());
    for (const std::string& remark : remarks) report.notes.push_back(setup.name + ": " + remark);
    for (const std::string& note : report.conclusions.by_chance[setup])
      report.notes.push_back(setup.name + ": " + note);
    if (!BackgroundOf(some).failures.empty()) report.notes.push_back(setup.name + ": " + std::string(kHasOrdinary));
    for (const std::string& note : SearchNotes(Table(setup, *trials))) report.notes.push_back(setup.name + ": " + note);
  }
  auto sweeps = store::ReadSweeps(campaign);
  if (!sweeps) return std::unexpected(sweeps.error());
  std::erase_if(*sweeps, [&](const store::Sweep& sweep) { return std::ranges::count(setups, sweep.setup) == 0; });
  report.margins = SummariseMargins(catalogue, *trials, *sweeps);
  report.survival =
      SurvivalOf(config.soaks, catalogue, *trials, report.conclusions.slow, *sweeps, report.conclusions.suspicions);
  report.trials = *std::move(trials);
  return report;
}

Result<Trial> JudgeWithControls(const Trial& trial, const Healthy& healthy, const Background& background,
                                store::Campaign& campaign) {
  auto stored = campaign.ReadTrialRecord(trial);
  if (!stored) return std::unexpected(stored.error());
  std::optional<model::TrialRecord>& record = *stored;
  if (!record) return trial;
  healthy.Fill(*record);
  const model::Outcome reviewed = Review(trial, background);
  Trial again = Judge(*record);
  // The record may end in a dip that only just counts, and it cannot be observed any longer.
  if (again.outcome != reviewed) again = Excused(trial, reviewed, *record);
  if (const auto good = campaign.WriteTrial(again, &*record); !good) return std::unexpected(good.error());
  return again;
}

Result<JudgedAgain> JudgeAgain(const std::vector<model::SoakSetup>& setups, store::Campaign& campaign) {
  auto trials = OnlyOf(setups, campaign.ReadTrials());
  if (!trials) return std::unexpected(trials.error());
  // The controls come first, because the others are compared with them.
  std::ranges::stable_partition(*trials, &model::Trigger::IsNothing, &Trial::trigger);
  std::map<model::SoakSetup, Trials> controls;
  JudgedAgain judged;
  for (Trial& trial : *trials) {
    const auto stored = campaign.ReadTrialRecord(trial);
    if (!stored) return std::unexpected(stored.error());
    if (const std::optional<model::TrialRecord>& record = *stored) {
      Trial again = JudgedAgainst(BackgroundOf(controls[trial.setup]), trial, *record);
      ++judged.trials;
      judged.changed += again.outcome != trial.outcome ? 1 : 0;
      trial = std::move(again);
      if (auto good = campaign.WriteTrial(trial); !good) return std::unexpected(good.error());
    }
    if (trial.role == model::TrialRole::kControl) controls[trial.setup].push_back(&trial);
  }
  return judged;
}

}  // namespace csnake::soak
