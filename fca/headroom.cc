#include "fca/headroom.h"

#include <algorithm>
#include <map>
#include <optional>
#include <tuple>

#include "fca/statistics.h"
#include "model/runs/failures.h"

namespace csnake::fca {
namespace {

using MeasuredComparison = HeadroomPass::MeasuredComparison;

constexpr double kDistinctDoses = 1.5;  // The greater of two doses is at least so many times the smaller.
constexpr double kEqualSlopes = 2;      // The costs of a second agree within this factor, since timers tick in steps.

auto ComparisonOf(const model::Headroom& one) { return std::tuple(one.site, one.comparison, one.outcome); }

// The timeout or limit that has this headroom; absent for any other comparison.
std::optional<model::Fault> CheckOf(const model::Site* site, bool outcome) {
  if (site == nullptr || !site->excluded.empty()) return std::nullopt;
  const bool has_outcomes = model::HasOutcomes(site->kind);
  const model::Fault check{site->id, site->kind, static_cast<uint8_t>(has_outcomes && outcome)};
  return (has_outcomes || outcome) && model::ComparesWithBound(check, site->role) ? std::optional(check) : std::nullopt;
}

// A delay may have lasted through several executions of its loop.
double DoseSeconds(const model::Run& run, model::SiteId loop) {
  double iterations = 0, entries = 0;
  for (auto at = run.observations.lower_bound({.site = loop, .parent_loop = {}});
       at != run.observations.end() && at->first.site == loop; ++at) {
    iterations += static_cast<double>(at->second.count);
    entries += at->second.count > 0 ? static_cast<double>(at->second.entries) : 0;
  }
  const auto slowed = static_cast<double>(run.injection.fired);
  const double executions = iterations > 0 ? std::clamp(slowed * entries / iterations, 1.0, std::max(1.0, slowed)) : 1;
  return static_cast<double>(run.injection.slept_ns) * 1e-9 / executions;
}

// The runs of one dose in which the check did not fire. A check that fired has lost more headroom than can be measured.
struct Level {
  uint32_t experiment = 0;
  std::vector<double> seconds = {}, losses = {};
  int nearer = 0;

  double slope() const { return Mean(losses) / Mean(seconds); }
};

Level LevelOf(const HeadroomRuns& runs, uint32_t number, double usual) {
  Level level;
  for (uint32_t run = 0; run < runs.dose_seconds.size(); ++run) {
    const auto place = [](const HeadroomRuns::Approach& one) { return std::pair(one.run, one.comparison); };
    const auto found = std::ranges::equal_range(runs.approaches, std::pair(run, number), {}, place);
    if (!found.empty() && found.front().headroom == 0) continue;
    level.seconds.push_back(runs.dose_seconds[run]);
    level.losses.push_back(found.empty() ? 0 : usual - found.front().headroom);
    level.nearer += found.empty() ? 0 : 1;
  }
  return level;
}

bool AreProportional(const Level& low, const Level& high) {
  return Mean(high.seconds) >= kDistinctDoses * Mean(low.seconds) && high.slope() <= kEqualSlopes * low.slope() &&
         low.slope() <= kEqualSlopes * high.slope();
}

std::optional<HeadroomLine> LineOf(const MeasuredComparison& comparison, uint32_t number, const DoseSeries& series) {
  const double usual = Mean(comparison.usual), noise = std::ranges::max(comparison.usual) - comparison.key.least;
  std::vector<double> seconds(comparison.usual.size()), losses;
  for (const double headroom : comparison.usual) losses.push_back(usual - headroom);
  HeadroomLine line{.check = comparison.check, .tipping = {}, .states = {}};
  std::vector<Level> clear;
  for (size_t i = 0; i < series.runs.size(); ++i) {
    Level level = LevelOf(*series.runs[i], number, usual);
    level.experiment = series.experiments[i];
    seconds.insert(seconds.end(), level.seconds.begin(), level.seconds.end());
    losses.insert(losses.end(), level.losses.begin(), level.losses.end());
    if (Mean(level.losses) <= noise || Mean(level.seconds) <= 0) continue;
    line.runs += static_cast<int>(level.seconds.size());
    line.nearer += level.nearer;
    clear.push_back(std::move(level));
  }
  if (clear.empty()) return std::nullopt;
  const Level& high = *std::ranges::max_element(clear, {}, [](const Level& one) { return Mean(one.seconds); });
  if (std::ranges::none_of(clear, [&](const Level& low) { return AreProportional(low, high); })) return std::nullopt;
  line.experiment = high.experiment;
  line.tipping = {usual / high.slope(), usual, usual - Mean(high.losses), Mean(high.seconds),
                  comparison.key.comparison};
  line.p = RisingTail(seconds, losses);
  return line;
}

}  // namespace

std::vector<MeasuredComparison>::iterator HeadroomPass::PlaceOf(const model::Headroom& headroom) {
  return std::ranges::lower_bound(comparisons_, ComparisonOf(headroom), {},
                                  [](const MeasuredComparison& one) { return ComparisonOf(one.key); });
}

void HeadroomPass::AddBaseline(const model::Run& run) {
  for (const model::Headroom& one : run.headroom) {
    const auto check = CheckOf(summarizer_.SiteOf(one.site), one.outcome);
    if (!check) continue;
    auto place = PlaceOf(one);
    if (place == comparisons_.end() || ComparisonOf(place->key) != ComparisonOf(one))
      place = comparisons_.insert(place, {one, *check});
    place->key.least = std::min(place->key.least, one.least);
    place->usual.push_back(one.least);
  }
}

void HeadroomPass::AddDelayed(const model::Run& run, HeadroomRuns& experiment) {
  if (run.headroom.empty() || !run.fault) return;
  const auto number = static_cast<uint32_t>(experiment.dose_seconds.size());
  experiment.dose_seconds.push_back(DoseSeconds(run, run.fault->site));
  for (const model::Headroom& one : run.headroom)
    if (const auto place = PlaceOf(one); place != comparisons_.end() && ComparisonOf(place->key) == ComparisonOf(one) &&
                                         place->HasHeadroom() && one.least < place->key.least)
      experiment.approaches.push_back({static_cast<uint32_t>(place - comparisons_.begin()), number, one.least});
}

std::vector<HeadroomLine> HeadroomPass::LinesOf(const DoseSeries& series, size_t& tests) const {
  if (series.runs.size() < 2) return {};
  tests += static_cast<size_t>(std::ranges::count_if(comparisons_, &MeasuredComparison::HasHeadroom));
  std::map<uint32_t, int> approaches;
  for (const HeadroomRuns* runs : series.runs)
    for (const HeadroomRuns::Approach& one : runs->approaches) ++approaches[one.comparison];
  std::map<model::Fault, HeadroomLine> lines;
  for (const auto& [number, count] : approaches) {
    const auto line = count > 1 ? LineOf(comparisons_[number], number, series) : std::nullopt;
    if (!line) continue;
    HeadroomLine& best = lines.try_emplace(line->check, *line).first->second;
    if (line->p < best.p) best = *line;
  }
  std::vector<HeadroomLine> all;
  all.reserve(lines.size());
  for (auto& [check, line] : lines) all.push_back(std::move(line));
  return all;
}

}  // namespace csnake::fca
