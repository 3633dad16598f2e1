#include "soak/sweep_log.h"

#include <algorithm>
#include <chrono>
#include <set>
#include <utility>

#include "soak/judge/measures.h"
#include "soak/judge/signs.h"

namespace csnake::soak {

model::Result<SweepLog> SweepLog::Begin(std::span<const model::SoakSetup> setups, const SweepOptions& options,
                                        store::Campaign& campaign) {
  const auto stored = store::ReadSweeps(campaign);
  if (!stored) return std::unexpected(stored.error());
  const auto trials = campaign.ReadTrials();
  if (!trials) return std::unexpected(trials.error());
  SweepLog log;
  log.triggers_ = options.untriggered == 0 && options.repeats.empty();
  for (const model::SoakSetup& setup : setups)
    log.entries_[setup].sweep = {.setup = setup, .shard = options.shard.number, .shards = options.shard.of};
  for (const store::Sweep& sweep : *stored)
    if (const auto found = log.entries_.find(sweep.setup);
        found != log.entries_.end() && model::Shard{sweep.shard, sweep.shards} == options.shard)
      found->second.sweep = sweep;
  log.chosen_ = options.only.has_value();
  std::set<model::SoakSetup> tried;
  for (const model::Trial& trial : *trials) tried.insert(trial.setup);
  for (auto& [setup, entry] : log.entries_) {
    entry.changed = log.triggers_;
    if (tried.contains(setup) || !entry.sweep.left) continue;
    entry.sweep.left_conditional.reset();
    entry.sweep.reached.clear();
    entry.sweep.left.reset();  // It may speak of trials that were forgotten since.
    entry.changed = true;
  }
  if (auto good = log.Write(campaign); !good) return std::unexpected(good.error());
  return log;
}

model::Result<void> SweepLog::Started(const model::SoakSetup& setup, const Survey& survey, int64_t start_ns,
                                      const Agenda& agenda, store::Campaign& campaign) {
  Entry& entry = entries_.at(setup);
  entry.started = entry.changed = true;
  entry.sweep.failure.clear();
  entry.sweep.notes = survey.notes;
  entry.sweep.obstacles = survey.obstacles;
  entry.sweep.stalls = agenda.SearchIn(setup).stalls();
  entry.sweep.start_ns = start_ns;
  return Write(campaign);
}

void SweepLog::CutOff(const model::TrialPlan& plan) {
  store::Sweep& sweep = entries_.at(plan.setup).sweep;
  std::vector<model::Trigger>& again = plan.clock == model::Clock::kReal ? sweep.again : sweep.again_simulated;
  if (std::ranges::count(again, plan.trigger) == 0) again.push_back(plan.trigger);
}

void SweepLog::Reached(const model::TrialRecord& record) {
  std::vector<model::SiteId>& reached = entries_.at(AsConfigured(record.plan.setup)).sweep.reached;
  // No trial can try what runs only while its system starts. An error is counted only when it occurs, so that cannot
  // be told of it.
  for (const model::Series& series : record.series) {
    const bool counts_all = IsWork(series.fault) || model::HasOutcomes(series.fault.kind);
    if (!counts_all || Measures::Count(series, {0, record.looks.size()}) > 0) reached.push_back(series.fault.site);
  }
  std::ranges::sort(reached);
  reached.erase(std::ranges::unique(reached).begin(), reached.end());
}

void SweepLog::Failed(const model::SoakSetup& setup, const std::string& why) {
  Entry& entry = entries_.at(setup);
  entry.changed = true;
  entry.sweep.failure = why;
}

model::Result<void> SweepLog::End(const Agenda& agenda, int systems, store::Campaign& campaign) {
  for (auto& [setup, entry] : entries_) {
    if (!entry.started || !triggers_) continue;
    const auto [left, conditional] = agenda.LeftIn(setup);
    store::Sweep& sweep = entry.sweep;
    sweep.stalls = agenda.SearchIn(setup).stalls();  // Another loop stands in for one that the load did not reach.
    sweep.systems = systems;
    for (std::vector<model::Trigger>* again : {&sweep.again, &sweep.again_simulated})
      std::erase_if(*again, [&](const model::Trigger& trigger) {
        return std::ranges::any_of(agenda.SearchIn(setup).table().Row({}, trigger), [&](const model::Trial* trial) {
          return trial->trigger == trigger && trial->role == model::TrialRole::kSweep && !trial->is_void;
        });
      });
    if (!chosen_) sweep.left = left;
    if (!chosen_ && agenda.SearchIn(setup).Searches()) sweep.left_conditional = conditional;
  }
  return Write(campaign);
}

model::Result<void> SweepLog::Write(store::Campaign& campaign) {
  const int64_t now_ns = std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count();
  std::vector<store::Sweep> sweeps;
  for (auto& [setup, entry] : entries_) {
    if (!entry.changed) continue;
    // A cached campaign may come from a machine whose clock is ahead.
    entry.sweep.at_ns = std::max(now_ns, entry.sweep.at_ns + 1);
    sweeps.push_back(entry.sweep);
  }
  return store::WriteSweeps(sweeps, campaign);
}

}  // namespace csnake::soak
