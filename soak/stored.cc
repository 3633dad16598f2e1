#include "soak/stored.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "model/runs/activity.h"
#include "soak/evidence/confirm.h"
#include "soak/headroom_summary.h"
#include "soak/judge/judge.h"
#include "soak/judge/load_check.h"
#include "soak/survival.h"
#include "soak/view.h"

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
  auto stored = OnlyOf(setups, campaign.ReadTrials());
  if (!stored) return std::unexpected(stored.error());
  auto diagnosed = DiagnosedView(config, catalogue, *std::move(stored), campaign);
  if (!diagnosed) return std::unexpected(diagnosed.error());
  View& view = *diagnosed;
  Report report;
  for (const model::SoakSetup& setup : setups) {
    const Trials some = TrialsOf(view.trials, setup);
    if (FailsByItself(some))
      report.notes.push_back(setup.name +
                             ": it fails without any trigger, so its trials say nothing; lower its load, or give it "
                             "the machine alone: csnake soak --fresh --jobs 1");
    else if (FollowsAnswers(view.trials, setup))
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
    for (const std::string& note : view.conclusions.by_chance[setup]) report.notes.push_back(setup.name + ": " + note);
    if (!BackgroundOf(some).failures.empty()) report.notes.push_back(setup.name + ": " + std::string(kHasOrdinary));
    for (const std::string& note : SearchNotes(Table(setup, view.trials)))
      report.notes.push_back(setup.name + ": " + note);
  }
  auto sweeps = store::ReadSweeps(campaign);
  if (!sweeps) return std::unexpected(sweeps.error());
  std::erase_if(*sweeps, [&](const store::Sweep& sweep) { return std::ranges::count(setups, sweep.setup) == 0; });
  report.margins = SummariseHeadroom(catalogue, view.trials, *sweeps);
  report.survival = SurvivalOf(config.soaks, setups, catalogue, view, *sweeps);
  report.conclusions = std::move(view.conclusions);
  report.trials = std::move(view.trials);
  return report;
}

Result<JudgedAgain> JudgeAgain(const config::Config& config, const std::vector<model::SoakSetup>& setups,
                               store::Campaign& campaign) {
  const auto stored = OnlyOf(setups, campaign.ReadTrials());
  if (!stored) return std::unexpected(stored.error());
  const auto before = ValidTrials(config, campaign);
  if (!before) return std::unexpected(before.error());
  JudgedAgain judged;
  for (const Trial& trial : *stored) {
    const auto record = campaign.ReadTrialRecord(trial);
    if (!record) return std::unexpected(record.error());
    if (!record->has_value()) continue;
    ++judged.trials;
    if (const auto good = campaign.WriteTrial(Judge(record->value())); !good) return std::unexpected(good.error());
  }
  const auto after = ValidTrials(config, campaign);
  if (!after) return std::unexpected(after.error());
  std::set<std::pair<model::TrialPlan, model::Outcome>> shown;
  for (const Trial& trial : *before) shown.emplace(model::PlanOf(trial), trial.outcome);
  for (const Trial& trial : *after) judged.changed += shown.contains({model::PlanOf(trial), trial.outcome}) ? 0 : 1;
  return judged;
}

}  // namespace csnake::soak
