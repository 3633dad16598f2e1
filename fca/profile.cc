#include "fca/profile.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "fca/tuning.h"
#include "model/code/ordinary.h"

namespace csnake::fca {
namespace {

constexpr std::array<std::optional<bool>, 3> kDrivers = {std::nullopt, false, true};

}  // namespace

void Profile::Add(RunSummary run) {
  CountOutcomes(run, tables_, outcomes_);
  length_ns_ += run.length_ns();
  for (const UnitId unit : run.seen) {
    if (tables_.units[unit].effect.kind != model::Kind::kDelay) continue;
    Loop& loop = loops_[unit];
    loop.iterations += static_cast<double>(run.samples[unit].count);
    loop.active_ns += run.samples[unit].active_ns();
  }
  runs_.push_back(std::move(run));
}

Profile::Known& Profile::KnownOf(UnitId unit) {
  if (unit >= known_.size()) known_.resize(tables_.units.size());
  return known_[unit];
}

const Plain& Profile::Of(UnitId unit, std::optional<bool> by_clock) {
  std::optional<Plain>& known = KnownOf(unit).plain[by_clock ? 1 + static_cast<size_t>(*by_clock) : 0];
  if (known) return *known;
  Plain& plain = known.emplace();
  const bool occurs = std::ranges::any_of(runs_, [unit](const RunSummary& run) { return run.CountOf(unit) > 0; });
  const Unit& named = tables_.units[unit];
  plain.pace =
      PaceOf(named.effect.kind, occurs && summarizer_.SiteOf(named.effect.site)->paced(), unit, runs_, by_clock);
  plain.amounts.reserve(runs_.size());
  for (const RunSummary& run : runs_) {
    plain.amounts.push_back(Amount(plain.pace, CountOf(run, unit)));
    plain.most = std::max(plain.most, plain.amounts.back());
  }
  return plain;
}

std::span<const std::optional<bool>> Profile::DriversOf(UnitId unit) const {
  return std::span(kDrivers).first(loops_.contains(unit) ? kDrivers.size() : 1);
}

// An amount is at most its count.
double Profile::FloorOf(UnitId unit) {
  if (const std::optional<double> known = KnownOf(unit).floor) return *known;
  double floor = std::numeric_limits<double>::infinity();
  for (const std::optional<bool> by_clock : DriversOf(unit)) {
    const Plain& plain = Of(unit, by_clock);
    const bool always = std::ranges::count(plain.amounts, 0.0) == 0;
    floor = std::min({floor, plain.most, always ? Mean(plain.amounts) * (1 + kLeastGrowth / 2) : 0});
  }
  KnownOf(unit).floor = floor;
  return floor;
}

std::optional<bool> Profile::IsOccurrence(UnitId unit) const {
  const model::Fault& effect = tables_.units[unit].effect;
  const auto seen = outcomes_.find(effect.site);
  const double returned = seen == outcomes_.end() ? 0 : static_cast<double>(seen->second[0]);
  if (model::IsOrdinary(effect.kind, returned / static_cast<double>(std::max<size_t>(runs_.size(), 1)))) return false;
  return IsUnusual(effect, outcomes_);
}

std::vector<UnitStretch> Profile::StretchesOf(const RunSummary& run, model::SiteId injected) const {
  const auto runs = static_cast<double>(runs_.size());
  std::vector<UnitStretch> stretches;
  if (run.length_ns() * runs < kStretched * length_ns_) return stretches;
  for (const auto& [unit, sum] : loops_) {
    if (tables_.units[unit].effect.site == injected) continue;
    const Sample* sample = run.Find(unit);
    const double iterations = sample ? static_cast<double>(sample->count) : 0;
    stretches.push_back({unit,
                         {run.length_ns() * runs / length_ns_, (iterations + 0.5) / (sum.iterations / runs + 0.5),
                          (sample ? sample->active_ns() : 0) * runs >= kStretched * sum.active_ns}});
  }
  return stretches;
}

}  // namespace csnake::fca
