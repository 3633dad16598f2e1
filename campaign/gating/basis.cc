#include "campaign/gating/basis.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "campaign/analysis.h"
#include "campaign/tests/possible.h"
#include "campaign/tests/single_runs.h"
#include "model/shard.h"
#include "model/trials/configured.h"
#include "runner/system/soak.h"
#include "soak/evidence/confirm.h"
#include "soak/findings/conclusions.h"
#include "soak/judge/load_check.h"
#include "soak/search/required.h"
#include "soak/tuning.h"
#include "soak/view.h"
#include "store/spool/losses.h"

namespace csnake::campaign {
namespace {

using model::Outcome;
using model::Result;
using model::Trial;

// The first loss that may have cost the run events; null when there is none.
const store::Loss* LossOf(const store::RunHead& run) {
  for (const auto name :
       {store::kSpoolFull, store::kSpoolUnreadable, store::kSpoolDamaged, store::kSpoolMissing, store::kNotFollowed})
    if (run.losses.contains(std::string(name))) return store::FindLoss(name);
  return nullptr;
}

// Tests that take no part count too: one whose record was lost is left out because it seems to reach no site.
Result<void> AddTests(const store::Campaign& campaign, model::Basis& basis) {
  const auto workloads = campaign.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  std::set<model::Fault> faults;
  for (const store::Workload& workload : *workloads) {
    const auto runs = campaign.ReadHeads(workload.name);
    if (!runs) return std::unexpected(runs.error());
    basis.runs += runs->size();
    for (const store::RunHead& run : *runs) {
      if (run.fault && run.fired && workload.excluded.empty()) faults.insert(*run.fault);
      const store::Loss* loss = LossOf(run);
      if (loss == nullptr) continue;
      if (run.observed)
        ++basis.thin_runs;
      else if (basis.empty_runs++ == 0)
        basis.empty_why = loss->sentence;
    }
    if (runs->empty())
      ++basis.unprofiled;
    else if (workload.excluded.empty())
      ++basis.tests;
    else
      basis.left_out.push_back({workload.name, workload.excluded});
  }
  basis.faults = faults.size();
  return {};
}

Result<void> AddExperiments(const config::Config& config, const store::Campaign& campaign, model::Basis& basis) {
  const auto possible = FindPossible(config, "", {}, std::nullopt, campaign);
  if (!possible && possible.error().code == model::Code::kNothingToTest) return {};  // No experiment is possible.
  if (!possible) return std::unexpected(possible.error());
  basis.experiments = possible->runs.size();
  basis.experiments_left = possible->plan.experiments.size() - possible->runs.size();
  // The stored analysis does not have this, and a new one takes long in a large campaign.
  if (std::ranges::count(config.gate.fail_on, "new-plausible") == 0) return {};
  const auto known = Learn(campaign, config);
  if (!known) return std::unexpected(known.error());
  std::set<model::Experiment> in_doubt(known->in_doubt.begin(), known->in_doubt.end());
  for (const model::Experiment& experiment : SingleRuns(*known)) in_doubt.insert(experiment);
  for (const model::Experiment& experiment : in_doubt)
    if (const auto runs = possible->runs.find(experiment);
        runs != possible->runs.end() && (runs->second < config.repeat_max || runs->second == 1))
      ++basis.experiments_in_doubt;
  return {};
}

void AddTrials(const model::Catalogue& catalogue, std::span<const Trial> trials, model::SoakBasis& soak) {
  for (const Trial& trial : trials) {
    for (const std::string& suspect : trial.own_clocks.suspects)
      if (const std::string remark = trial.own_clocks.RemarkOn(suspect);
          trial.own_clocks.is_unchecked && std::ranges::count(soak.notes, remark) == 0)
        soak.notes.push_back(remark);
    if (trial.trigger.IsNothing() || !trial.knocked_out.empty()) continue;
    if (trial.outcome == Outcome::kNotMade)
      ++soak.not_made;
    else
      ++(trial.outcome == Outcome::kUndecided ? soak.undecided : soak.trials);
  }
  soak.fails_by_itself = soak::FailsByItself(soak::TrialsOf(trials, soak.setup));
  soak::Conclusions conclusions = soak::Conclude(catalogue, trials);
  soak.unconfirmed = std::move(conclusions.unconfirmed);
  std::ranges::move(conclusions.by_chance[soak.setup], std::back_inserter(soak.notes));
  if (!soak::BackgroundOf(soak::TrialsOf(trials, soak.setup)).failures.empty())
    soak.notes.emplace_back(soak::kHasOrdinary);
  if (soak::FollowsAnswers(trials, soak.setup)) soak.notes.emplace_back(soak::kFollowsAnswers);
}

// `trials` are all of the soak: an outage that it has as configured is none that needs a condition.
void AddConditional(const model::Catalogue& catalogue, std::span<const Trial> trials, model::SoakBasis& soak) {
  size_t voids = 0;
  for (const Trial& trial : trials) {
    if (IsAsConfigured(trial)) continue;
    if (trial.is_void) ++voids;
    const bool decided = trial.outcome != Outcome::kNotMade && trial.outcome != Outcome::kUndecided;
    if (decided && !model::IsProbe(trial.role) && !trial.trigger.IsNothing() && trial.knocked_out.empty())
      ++soak.conditional_trials;
  }
  if (voids > soak.conditional_left.value_or(0)) soak.conditional_left = voids;
  // That nothing is left may speak of trials that were forgotten since.
  if (soak.conditional_trials == 0 && soak.conditional_left == 0U) soak.conditional_left.reset();
  if (std::ranges::all_of(trials, model::IsAsConfigured)) return;
  soak.conditional_unconfirmed = soak::Conclude(catalogue, trials).unconfirmed;
  std::erase_if(soak.conditional_unconfirmed,
                [](const Trial& trial) { return trial.setup.condition.IsNone() || model::IsProbe(trial.role); });
}

// Each shard has a sweep of its own.
void AddSweep(const store::Sweep& sweep, model::SoakBasis& soak) {
  if (sweep.left) soak.left = soak.left.value_or(0) + *sweep.left;
  if (sweep.left_conditional) soak.conditional_left = soak.conditional_left.value_or(0) + *sweep.left_conditional;
  if (soak.failure.empty()) soak.failure = sweep.failure;
  soak.obstacles.Add(sweep.obstacles);
  for (const std::string& note : sweep.notes)
    if (std::ranges::find(soak.notes, note) == soak.notes.end()) soak.notes.push_back(note);
}

std::vector<std::string> MissingShards(std::span<const store::Sweep> sweeps) {
  constexpr size_t kMost = 1000;  // --shard takes any number.
  if (sweeps.empty()) return {};
  const uint64_t shards = std::ranges::max_element(sweeps, {}, &store::Sweep::at_ns)->shards;
  std::set<uint64_t> there;
  for (const store::Sweep& sweep : sweeps)
    if (sweep.shards == shards) there.insert(sweep.shard);
  std::vector<std::string> missing;
  for (uint64_t number = 1; number <= shards && missing.size() < kMost; ++number)
    if (!there.contains(number)) missing.push_back(ToText(model::Shard{number, shards}));
  return missing;
}

void AddRequired(soak::Demands demands, std::span<const model::Scenario> scenarios, std::span<const Trial> trials,
                 std::span<const store::Sweep> sweeps, const soak::Allowance& allowance, model::SoakBasis& soak) {
  model::RequiredSet& set = soak.required;
  int64_t start_ns = 2 * soak::kBaselineNs;
  int systems = 1;
  for (const store::Sweep& sweep : sweeps) {
    if (sweep.setup != soak.setup) continue;
    set.begun = true;
    set.surveyed = set.surveyed && sweep.stalls;
    if (sweep.stalls) demands.stalls.insert(demands.stalls.end(), sweep.stalls->begin(), sweep.stalls->end());
    std::ranges::move(soak::PlansToTryAgain(sweep), std::back_inserter(demands.scenarios));
    start_ns = std::max(start_ns, sweep.start_ns);
    systems = std::max(systems, sweep.systems);
  }
  set.surveyed = set.surveyed && set.begun;
  for (const model::Scenario& one : scenarios) demands.scenarios.push_back(one.plan);
  const std::vector<soak::Required> required = soak::RequiredOf(demands, soak::Table(soak.setup, trials));
  set.trials = required.size();
  std::vector<std::string> unmade_kinds;
  for (const soak::Required& one : required) {
    if (one.state == soak::Required::State::kOpen) ++set.open;
    const std::string event = "event " + one.plan.trigger.event;
    if (one.state == soak::Required::State::kOpen && one.trial != nullptr) {
      set.why = (one.plan.trigger.fault ? "" : event + " was not made: ") + one.trial->note;
      const auto entry = std::ranges::find(demands.events, one.plan.trigger.event, &config::SoakEvent::name);
      if (entry != demands.events.end() && entry->by_default && !std::ranges::contains(unmade_kinds, entry->kind))
        unmade_kinds.push_back(entry->kind);
      if (!unmade_kinds.empty())
        set.why +=
            fmt::format("; to do without it, give the soak `auto_events` without {}", fmt::join(unmade_kinds, ", "));
    }
    if (one.state == soak::Required::State::kImpossible && !one.is_scenario) {
      if (std::ranges::count(scenarios, one.plan, &model::Scenario::plan) == 0) --set.trials;
      const std::string note = event + " was not tried: " + one.trial->note;
      if (std::ranges::count(soak.notes, note) == 0) soak.notes.push_back(note);
    }
    for (const model::Scenario& scenario : scenarios)
      if (one.state == soak::Required::State::kImpossible && scenario.plan == one.plan)
        set.unmade.push_back({scenario.id, one.trial->note});
  }
  set.beyond_reach = soak::BeyondReach(required);
  set.enough_ns = soak::EnoughNs(required, soak.unconfirmed, start_ns, systems, allowance);
}

// In whole minutes. The tests may take half of a budget.
int64_t EnoughBudgetS(const config::Config& config, std::span<const model::SoakBasis> soaks) {
  constexpr int64_t kMinuteS = 60;
  int64_t sum_ns = 0;
  for (const model::SoakBasis& soak : soaks) sum_ns += (config.tests.empty() ? 1 : 2) * soak.required.enough_ns;
  return (sum_ns / soak::kSecond + kMinuteS - 1) / kMinuteS * kMinuteS;
}

}  // namespace

std::vector<model::SoakSetup> SetupsOf(const config::Config& config) {
  std::vector<model::SoakSetup> setups;
  for (const config::Soak& soak : config.soaks) std::ranges::move(runner::SetupsOf(soak), std::back_inserter(setups));
  return setups;
}

std::vector<model::SoakBasis> SoakBasesOf(std::span<const model::SoakSetup> setups, std::span<const Trial> trials,
                                          std::span<const store::Sweep> sweeps, const model::Catalogue& catalogue) {
  std::map<model::SoakSetup, std::vector<Trial>> trials_of;
  for (const Trial& trial : trials) trials_of[AsConfigured(trial.setup)].push_back(trial);
  std::map<model::SoakSetup, std::vector<const store::Sweep*>> sweeps_of;
  for (const store::Sweep& sweep : sweeps) sweeps_of[sweep.setup].push_back(&sweep);
  std::vector<model::SoakBasis> soaks;
  for (const model::SoakSetup& setup : setups) {
    model::SoakBasis soak{.setup = setup};
    for (const store::Sweep* sweep : sweeps_of[setup]) AddSweep(*sweep, soak);
    std::vector<Trial>& own = trials_of[setup];
    AddConditional(catalogue, own, soak);
    std::erase_if(own, std::not_fn(model::IsAsConfigured));
    AddTrials(catalogue, own, soak);
    soaks.push_back(std::move(soak));
  }
  return soaks;
}

std::vector<model::SoakBasis> SoakBasesOf(const config::Config& config, std::span<const Trial> trials,
                                          std::span<const store::Sweep> sweeps, const model::Catalogue& catalogue) {
  std::vector<model::SoakBasis> soaks = SoakBasesOf(SetupsOf(config), trials, sweeps, catalogue);
  for (model::SoakBasis& soak : soaks) {
    if (!std::ranges::find(config.soaks, soak.setup.name, &config::Soak::name)->conditions.empty()) continue;
    soak.conditional_left = 0;
    soak.conditional_unconfirmed.clear();
  }
  return soaks;
}

Result<model::Basis> ReadBasis(const config::Config& config, const store::Campaign& campaign,
                               std::span<const model::Scenario> scenarios, const model::Shard& shard) {
  model::Basis basis;
  if (auto good = AddTests(campaign, basis); !good) return std::unexpected(good.error());
  if (auto good = AddExperiments(config, campaign, basis); !good) return std::unexpected(good.error());
  const auto trials = soak::ValidTrials(config, campaign);
  if (!trials) return std::unexpected(trials.error());
  const auto sweeps = store::ReadSweeps(campaign);
  if (!sweeps) return std::unexpected(sweeps.error());
  const auto catalogue = campaign.ReadCatalogue();
  if (!catalogue) return std::unexpected(catalogue.error());
  basis.soaks = SoakBasesOf(config, *trials, *sweeps, *catalogue);
  for (model::SoakBasis& soak : basis.soaks) {
    const auto entry = std::ranges::find(config.soaks, soak.setup.name, &config::Soak::name);
    AddRequired({.events = entry->events, .shard = shard, .longest_timeout_ns = entry->longest_timeout_ns}, scenarios,
                *trials, *sweeps, soak::AllowanceOf(*entry), soak);
  }
  if (!basis.soaks.empty()) basis.missing_shards = MissingShards(*sweeps);
  // A shard that is missing may have as many stalls as all that are there.
  basis.enough_budget_s =
      EnoughBudgetS(config, basis.soaks) * (shard.of > 1 ? 1 : 1 + std::ssize(basis.missing_shards));
  return basis;
}

}  // namespace csnake::campaign
