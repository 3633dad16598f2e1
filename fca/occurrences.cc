#include "fca/occurrences.h"

#include <algorithm>

#include "fca/tuning.h"

namespace csnake::fca {
namespace {

int RunsAboveZero(std::span<const double> amounts) {
  return static_cast<int>(std::ranges::count_if(amounts, [](double amount) { return amount > 0; }));
}

int RunsShown(const Trial& trial) { return static_cast<int>(std::ranges::count(trial.counts, true, &Count::shown)); }

GrowthLimits LimitsFor(const Trial& trial) {
  GrowthLimits own{kLeastGrowth, model::IsError(trial.kind) ? kLeastOccurrences : kLeastIterations};
  if (trial.scaled) {
    own.share = std::max(own.share, kLeastScaledGrowth);
    own.amount += kPhase;
  }
  return own;
}

// Occurrences from one time to another, as far as windows tell: those that begin there.
double CountIn(const Sample& sample, int64_t begin_ns, int64_t end_ns) {
  double count = 0;
  for (size_t i = 0; i < sample.timeline.counts.size(); ++i) {
    const int64_t at_ns = static_cast<int64_t>(i) * sample.timeline.window_ns;
    if (at_ns >= begin_ns && at_ns < end_ns) count += sample.timeline.counts[i];
  }
  return count;
}

bool PresenceRises(const Trial& trial) {
  const int before = RunsAboveZero(trial.plain);
  const int after = RunsShown(trial);
  const int plain_runs = static_cast<int>(trial.plain.size());
  const int injected_runs = static_cast<int>(trial.injected.size());
  const double rise =
      static_cast<double>(after) / injected_runs - (plain_runs > 0 ? static_cast<double>(before) / plain_runs : 0);
  if (rise <= 0 || rise < kLeastShare) return false;
  return model::IsError(trial.kind) || Mean(trial.injected) - Mean(trial.plain) >= LimitsFor(trial).amount;
}

bool AmountRises(const Trial& trial) {
  return RunsAboveZero(trial.plain) > 0 && IsLargeEnough(trial.plain, trial.injected, LimitsFor(trial));
}

}  // namespace

Trial TrialOf(model::Kind kind, const Plain& plain, std::span<const Count> counts) {
  Trial trial{kind, plain.amounts, {}, counts, IsScaled(plain.pace, counts)};
  trial.injected.reserve(counts.size());
  for (const Count& count : counts) trial.injected.push_back(Amount(plain.pace, count));
  return trial;
}

bool ShowsAfterInjection(const RunSummary& run, UnitId unit, model::Kind kind) {
  const Sample* sample = run.Find(unit);
  if (!sample || sample->count == 0) return false;
  if (!model::IsError(kind) || sample->last_ns == 0) return true;
  return sample->last_ns >= run.injected_ns;
}

bool GoesOn(const RunSummary& run, UnitId unit, std::span<const RunSummary> profile) {
  constexpr int64_t kFewestWindows = 4;
  const Sample* sample = run.Find(unit);
  if (!sample || sample->count == 0 || sample->timeline.window_ns <= 0) return false;
  const int64_t window_ns = sample->timeline.window_ns;
  const int64_t begin = run.last_injected_ns / window_ns + 1;
  const int64_t end = std::min<int64_t>(run.end_ns / window_ns, model::Timeline::kWindows - 1);
  const int64_t middle = (begin + end) / 2;
  if (end - begin + 1 < kFewestWindows) return false;
  int64_t filled = 0, last_filled = 0;
  for (int64_t window = begin; window <= end; ++window)
    if (sample->timeline.counts[static_cast<size_t>(window)] > 0) ++filled, last_filled = window;
  if (2 * filled < end - begin + 1 || 4 * (end - last_filled) > end - begin) return false;
  const double late = CountIn(*sample, middle * window_ns, run.end_ns);
  return std::ranges::all_of(profile, [&](const RunSummary& plain) {
    const Sample* without = plain.Find(unit);
    return !without || CountIn(*without, middle * window_ns, run.end_ns) < late;
  });
}

bool IsWorthTesting(const Trial& trial) { return PresenceRises(trial) || AmountRises(trial); }

Comparison Compare(const Trial& trial, const Others& others) {
  const int before = RunsAboveZero(trial.plain);
  const int plain_runs = static_cast<int>(trial.plain.size());
  Comparison comparison;
  comparison.error = model::IsError(trial.kind);
  comparison.sometimes = before != 0 && before != plain_runs;
  if (PresenceRises(trial))
    comparison.presence = {ControlsFor(before, plain_runs, others, 0), RunsShown(trial),
                           static_cast<int>(trial.injected.size())};
  if (AmountRises(trial)) comparison.growth = SumsOf(trial.plain, trial.injected, others);
  return comparison;
}

Verdict Judge(const Comparison& comparison, const Priors& priors) {
  const BetaPrior& present = comparison.error ? priors.errors_present : priors.loops_present;
  const double presence = comparison.presence ? comparison.presence->Tail(present) : 1;
  const double growth = comparison.growth ? GrowthP(*comparison.growth, priors.growth) : 1;
  const double chances = comparison.sometimes ? 2 : 1;
  return {std::min(1.0, chances * std::min(presence, growth)), growth < presence};
}

}  // namespace csnake::fca
