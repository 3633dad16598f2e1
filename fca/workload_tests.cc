#include "fca/workload_tests.h"

#include <algorithm>
#include <utility>

namespace csnake::fca {
namespace {

// An experiment in which some run exceeds all profile runs.
struct Exceeding {
  size_t experiment = 0;
  size_t above = 0;  // So many of its runs do.
  std::vector<double> amounts;
};

uint8_t MarkOf(bool presence, bool growth) {
  return static_cast<uint8_t>((presence ? kShowedPresence : 0) | (growth ? kShowedGrowth : 0));
}

class Tester {
 public:
  Tester(const Gathered& gathered, WorkloadPass& pass)
      : gathered_(gathered), pass_(pass), profile_(pass.profile()), exceeding_(gathered.tables.units.size()) {}

  WorkloadTests Run() {
    result_.tables = gathered_.tables;
    result_.nests = gathered_.nests;
    result_.unstable_terms = gathered_.unstable_terms;
    result_.lines = pass_.lines();
    result_.headroom_tests = pass_.headroom_tests();
    result_.plain_runs = static_cast<int>(profile_.runs().size());
    for (const GatheredExperiment& experiment : gathered_.experiments) {
      result_.experiments.push_back(experiment.tested);
      injected_runs_ += experiment.tested.runs;
    }
    if (profile_.runs().empty()) return std::move(result_);
    for (const auto& [site, counts] : profile_.outcomes()) result_.outcomes.push_back({site, counts});
    FindDrivers();
    CountUnits();
    Fit();
    FindCandidates();
    return std::move(result_);
  }

 private:
  // What the longer ones of the experiments' first runs tell of the loops.
  void FindDrivers() {
    std::vector<std::vector<Stretch>> stretches(gathered_.tables.units.size());
    for (const GatheredExperiment& experiment : gathered_.experiments)
      for (const UnitStretch& one : experiment.stretches) stretches[one.unit].push_back(one.stretch);
    for (const std::vector<Stretch>& of_unit : stretches) by_clock_.push_back(IsClockDriven(of_unit));
  }

  const Plain& PlainOf(UnitId unit) { return profile_.Of(unit, by_clock_[unit]); }

  void CountUnits() {
    for (const auto& [unit, id] : pass_.numbers().units()) {
      if (gathered_.occurred[id] == 0) continue;
      if (const std::optional<bool> occurs = profile_.IsOccurrence(id); !occurs)
        result_.undecided.push_back(unit.effect);
      else if (*occurs)
        ++result_.units;
    }
  }

  void Fit() {
    const std::vector<double> never(profile_.runs().size());
    const auto counts = [this](const Unit& unit) {
      return IsUnusual(unit.effect, profile_.outcomes()).value_or(false);
    };
    for (const auto& [unit, id] : pass_.numbers().units()) {
      if (counts(unit)) result_.fits.Add(unit.effect.kind, PlainOf(id).amounts);
      if (!model::HasOutcomes(unit.effect.kind)) continue;
      Unit other = unit;  // A context that evaluated a condition reached both of its outcomes.
      other.effect.value = unit.effect.value == 0 ? 1 : 0;
      if (!pass_.numbers().Find(other) && counts(other)) result_.fits.Add(other.effect.kind, never);
    }
  }

  void FindCandidates() {
    std::vector<std::pair<Candidate, Trial>> worth;
    for (uint32_t index = 0; index < gathered_.experiments.size(); ++index) {
      const GatheredExperiment& experiment = gathered_.experiments[index];
      const auto runs = static_cast<size_t>(experiment.tested.runs);
      for (size_t at = 0; at < experiment.excesses.size(); ++at) {
        const Excess& excess = experiment.excesses[at];
        const Plain& plain = PlainOf(excess.unit);
        Trial trial = TrialOf(gathered_.tables.units[excess.unit].effect.kind, plain,
                              std::span(experiment.counts).subspan(at * runs, runs));
        const auto above = std::ranges::count_if(trial.injected, [&](double amount) { return amount > plain.most; });
        if (above > 0) exceeding_[excess.unit].push_back({index, static_cast<size_t>(above), trial.injected});
        if (!excess.may_be_effect || !IsWorthTesting(trial)) continue;
        Candidate& candidate = worth.emplace_back(Candidate(), std::move(trial)).first;
        candidate.experiment = index;
        candidate.excess = excess;
      }
    }
    std::set<model::SiteId> loops;
    result_.candidates.reserve(worth.size());
    for (auto& [candidate, trial] : worth) {
      Complete(candidate, trial);
      result_.candidates.push_back(candidate);
      if (trial.kind == model::Kind::kDelay) loops.insert(gathered_.tables.units[candidate.excess.unit].effect.site);
    }
    for (const model::SiteId loop : loops) result_.seconds.push_back({loop, pass_.times().SecondsOf(loop)});
  }

  void Complete(Candidate& candidate, const Trial& trial) {
    candidate.undecided = !profile_.IsOccurrence(candidate.excess.unit).has_value();
    candidate.comparison = Compare(trial, OthersFor(candidate));
    candidate.injected_mean = Mean(trial.injected);
    candidate.plain_mean = Mean(trial.plain);
    candidate.increase = IncreaseOf(trial.plain, trial.injected);
    candidate.marks = static_cast<uint32_t>(result_.marks.size());
    const double most = std::ranges::max(trial.plain), least = std::ranges::min(trial.injected);
    for (size_t run = 0; run < trial.injected.size(); ++run)
      result_.marks.push_back(MarkOf(trial.counts[run].shown, trial.injected[run] > most));
    for (const double amount : trial.plain) result_.marks.push_back(MarkOf(amount > 0, amount > least));
  }

  Others OthersFor(const Candidate& candidate) const {
    constexpr size_t kManyExperiments = 8;
    const size_t own = candidate.experiment;
    Others others{.settled = injected_runs_ - result_.experiments[own].runs, .mixed = {}};
    const std::vector<Exceeding>& exceeding = exceeding_[candidate.excess.unit];
    const auto always = static_cast<size_t>(
        std::ranges::count_if(exceeding, [](const Exceeding& one) { return one.above == one.amounts.size(); }));
    const bool profile_is_low = always >= kManyExperiments && 5 * always > 3 * result_.experiments.size();
    for (const Exceeding& one : exceeding) {
      if (one.experiment == own) continue;
      others.settled -= static_cast<int>(one.amounts.size());
      if (2 * one.above <= one.amounts.size() || profile_is_low) others.mixed.emplace_back(one.amounts);
    }
    return others;
  }

  const Gathered& gathered_;
  WorkloadPass& pass_;
  Profile& profile_;
  std::vector<std::optional<bool>> by_clock_;      // By unit,
  std::vector<std::vector<Exceeding>> exceeding_;  // as this is.
  int injected_runs_ = 0;
  WorkloadTests result_;
};

}  // namespace

WorkloadTests TestsOf(const Gathered& gathered, WorkloadPass& pass) { return Tester(gathered, pass).Run(); }

}  // namespace csnake::fca
