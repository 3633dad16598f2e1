#include "campaign/tests/test_strategy.h"

#include <algorithm>
#include <span>

#include "campaign/tests/single_runs.h"
#include "campaign/tuning.h"

namespace csnake::campaign {

using model::Experiment;

constexpr int kRepeated = 2;  // Runs with which an edge no longer rests on a single one.

TestStrategy::TestStrategy(const ExperimentPlan& plan, const config::Config& config, uint64_t seed,
                           Explorer::Order order)
    : explorer_(plan, seed, order),
      repeat_min_(config.repeat_min),
      repeat_max_(config.repeat_max),
      possible_(plan.experiments.size()) {}

int TestStrategy::RunsOf(const Experiment& experiment) const {
  const auto found = runs_.find(experiment);
  return found == runs_.end() ? 0 : found->second;
}

int64_t TestStrategy::CostOf(const runner::Wanted& wanted) const {
  return std::max(0, wanted.runs - RunsOf(wanted.experiment));
}

void TestStrategy::Has(const Experiment& experiment, int runs) {
  explorer_.Has(experiment);
  runs_[experiment] = runs;
}

bool TestStrategy::IsFirm(const model::Findings& findings, const model::Cluster& cluster) const {
  return std::ranges::all_of(ExperimentsOf(findings, findings.cycles[cluster.cycles.front()]),
                             [this](const Experiment& experiment) { return RunsOf(experiment) >= repeat_min_; });
}

Step TestStrategy::Take(runner::Phase phase, Wanted wanted, int64_t most) {
  Step step{.phase = phase};
  for (runner::Wanted& one : wanted) {
    const int64_t cost = CostOf(one);
    if (cost > most) continue;
    most -= cost;
    runs_[one.experiment] = std::max(one.runs, RunsOf(one.experiment));
    step.wanted.push_back(std::move(one));
  }
  if (phase == runner::Phase::kInjection) step.later = std::min(static_cast<size_t>(most), explorer_.left());
  return step;
}

Step TestStrategy::Next(const Known& known, Means means) {
  if (means.left <= 0) return {};
  const int64_t budget = means.spent + means.left;
  const int64_t kept = budget / kSettling;
  if (auto wanted = Explore(known, means, means.left - kept); !wanted.empty())
    return Take(runner::Phase::kInjection, std::move(wanted), means.left);
  Wanted repeats;
  Repeat(known, means.left, repeats);
  if (!repeats.empty()) return Take(runner::Phase::kRepeats, std::move(repeats), means.left);
  auto completion = Complete(known);
  int64_t cost = 0;
  for (const runner::Wanted& one : completion) cost += CostOf(one);
  const bool affordable = cost <= means.left - kept;
  // Not all at once, so that findings appear on the way.
  if (completion.size() > possible_ / kGrowth + kLeastRound) completion.resize(possible_ / kGrowth + kLeastRound);
  if (affordable && !completion.empty()) return Take(runner::Phase::kRepeats, std::move(completion), means.left);
  if (auto step = Take(runner::Phase::kRepeats, Settle(known), means.left); !step.wanted.empty()) return step;
  if (means.left >= budget / kNotWorth)  // What repeats did not need.
    if (auto wanted = Explore(known, means, means.left); !wanted.empty())
      return Take(runner::Phase::kInjection, std::move(wanted), means.left);
  return Take(runner::Phase::kRepeats, std::move(completion), means.left);
}

TestStrategy::Wanted TestStrategy::Explore(const Known& known, Means means, int64_t most) {
  Wanted wanted;
  if (most <= 0 || explorer_.left() == 0) return wanted;
  Confirm(known, std::min(most, std::max(kLeastRound, means.spent / kConfirming) - confirming_), wanted);
  for (const runner::Wanted& one : wanted) confirming_ += CostOf(one);
  Repeat(known, most, wanted);
  for (const runner::Wanted& one : wanted) most -= CostOf(one);
  const size_t repeats = wanted.size();
  const auto explored = static_cast<int64_t>(possible_ - explorer_.left());
  const int64_t all = explored + std::min(most, static_cast<int64_t>(explorer_.left()));
  const int64_t round = std::min(most, std::max({kLeastRound, all / kFirstRounds, explored / kGrowth}));
  if (round > 0) std::ranges::move(explorer_.Next(known, static_cast<size_t>(round)), std::back_inserter(wanted));
  // Among the many statistical tests of a large system a single run proves nothing.
  for (runner::Wanted& one : std::span(wanted).subspan(repeats))
    if (one.always) one.runs = repeat_min_;
  settlings_ = 0;
  return wanted;
}

// Until then a finding is doubtful, so these runs have no share of the budget that limits them. `most` includes the
// runs that are wanted already.
void TestStrategy::Repeat(const Known& known, int64_t most, Wanted& wanted) const {
  for (const runner::Wanted& one : wanted) most -= CostOf(one);
  const auto ask = [&](const Experiment& experiment, int runs, const char* why) {
    const runner::Wanted again{.experiment = experiment, .runs = runs, .always = true, .why = why};
    const int64_t cost = CostOf(again);
    if (cost == 0 || cost > most || std::ranges::find(wanted, experiment, &runner::Wanted::experiment) != wanted.end())
      return;
    most -= cost;
    wanted.push_back(again);
  };
  for (const Experiment& experiment : SingleRuns(known))
    ask(experiment, kRepeated, "a finding rests on its single run");
  for (const Experiment& experiment : known.thin_lines)
    ask(experiment, repeat_min_, "it seems to use up the headroom of a timeout or limit");
}

// Of each finding all that it rests on or nothing.
void TestStrategy::Confirm(const Known& known, int64_t most, Wanted& wanted) {
  const model::Findings& found = known.findings;
  for (const size_t story : known.stories) {
    Wanted more;
    int64_t cost = 0;
    for (const Experiment& experiment : ExperimentsOf(found, found.cycles[story])) {
      if (RunsOf(experiment) >= repeat_min_ ||
          std::ranges::find(wanted, experiment, &runner::Wanted::experiment) != wanted.end())
        continue;
      more.push_back(
          {.experiment = experiment, .runs = repeat_min_, .always = true, .why = "a new finding rests on it"});
      cost += CostOf(more.back());
    }
    if (cost > most) continue;
    most -= cost;
    std::ranges::move(more, std::back_inserter(wanted));
  }
}

// An experiment with an effect comes first, and is repeated even if its first run looked ordinary to the runner. The
// runner does not compare headroom, so one noisy run would otherwise stay an edge. For the others, the first run decides.
TestStrategy::Wanted TestStrategy::Complete(const Known& known) const {
  Wanted wanted;
  for (const auto& [experiment, runs] : runs_)
    if (runs < repeat_min_)
      wanted.push_back({.experiment = experiment,
                        .runs = repeat_min_,
                        .always = !known.outcomes.Of(experiment).empty(),
                        .why = "its first run showed something new"});
  std::ranges::stable_partition(wanted, &runner::Wanted::always);
  return wanted;
}

// A finding that few runs made by chance falls, and another one may take its place: until all that findings rest on has
// run.repeat.max runs.
TestStrategy::Wanted TestStrategy::Settle(const Known& known) {
  Wanted wanted;
  if (settlings_++ >= kSettlings) return wanted;
  std::set<Experiment> asked;
  const auto ask = [&](const Experiment& experiment, const char* why) {
    const int runs = std::clamp(2 * RunsOf(experiment), repeat_min_, repeat_max_);
    if (runs > RunsOf(experiment) && asked.insert(experiment).second)
      wanted.push_back({.experiment = experiment, .runs = runs, .always = true, .why = why});
  };
  const model::Findings& found = known.findings;
  for (const size_t story : known.stories)
    for (const Experiment& experiment : ExperimentsOf(found, found.cycles[story]))
      ask(experiment, "a finding rests on it");
  for (const Experiment& experiment : known.in_doubt)
    if (runs_.contains(experiment))  // Others lie outside of the aim.
      ask(experiment, "if more runs show it, it might close a cycle");
  return wanted;
}

}  // namespace csnake::campaign
