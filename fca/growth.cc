#include "fca/growth.h"

#include <algorithm>
#include <cmath>
#include <iterator>

namespace csnake::fca {
namespace {

constexpr double kFewCounts = 3;         // Below this a run says nothing about pace.
constexpr double kActiveShare = 0.7;     // Of the run.
constexpr int64_t kFewestWindows = 3;    // Counts within fewer windows say nothing about pace.
constexpr double kEvenGap = 2;           // Longest gap between windows with counts, in mean gaps.
constexpr int kManySettled = 20;         // Runs of other experiments that show how noisy a unit is.
constexpr size_t kFewRuns = 5;           // Up to here groups must not overlap.
constexpr double kSeparatedPairs = 0.8;  // Beyond.

std::vector<double> Logs(std::span<const double> amounts) {
  std::vector<double> logs;
  logs.reserve(amounts.size());
  for (const double amount : amounts) logs.push_back(std::log2(amount + 0.5));
  return logs;
}

// Variance of log2(amount + 0.5) that even a perfectly repeatable amount is granted (delta method).
double VarianceFloor(double mean_amount, double count_variance = 0.25) {
  constexpr double kRelative = 0.05;  // log2 units: 3.5 %.
  const double slope = 1 / ((mean_amount + 0.5) * std::log(2.0));
  return std::max(count_variance * slope * slope, kRelative * kRelative);
}

// Windows with counts come at even distances from the run's beginning to its end: all of them, or every third as for a
// clock that is slower than the windows.
bool IsActiveThroughout(const Sample& sample, const RunSummary& run) {
  const int64_t window_ns = sample.timeline.window_ns;
  if (window_ns <= 0 || run.length_ns() <= 0) return false;
  const int64_t first = std::min<int64_t>(run.first_ns / window_ns, model::Timeline::kWindows - 1);
  const int64_t last = std::min<int64_t>((run.last_ns - 1) / window_ns, model::Timeline::kWindows - 1);
  int64_t filled = 0, first_filled = 0, last_filled = 0, longest_gap = 0;
  for (int64_t window = first; window <= last; ++window) {
    if (sample.timeline.counts[static_cast<size_t>(window)] == 0) continue;
    if (filled++ == 0)
      first_filled = window;
    else
      longest_gap = std::max(longest_gap, window - last_filled);
    last_filled = window;
  }
  if (filled < kFewestWindows) return false;
  const double mean_gap = static_cast<double>(last_filled - first_filled) / static_cast<double>(filled - 1);
  return static_cast<double>(longest_gap) <= kEvenGap * mean_gap + 1 &&
         sample.active_ns() >= kActiveShare * run.length_ns();
}

// Counts per ns in the fastest stretch of the timeline: a third of the windows from the first count to the last, and
// three windows with counts, at least. 0: no such stretch.
double FastestRate(const model::Timeline& timeline) {
  const auto filled = [](uint32_t count) { return count > 0; };
  const auto first = std::ranges::find_if(timeline.counts, filled);
  const auto last = std::find_if(timeline.counts.rbegin(), timeline.counts.rend(), filled).base();
  double fastest = 0;
  for (auto begin = first; begin < last; ++begin) {
    double counts = 0;
    int64_t with = 0;
    for (auto end = begin; end < last; ++end) {
      counts += *end;
      with += filled(*end);
      const auto windows = end - begin + 1;
      if (with >= kFewestWindows && 3 * windows >= last - first)
        fastest = std::max(fastest, counts / static_cast<double>(windows * timeline.window_ns));
    }
  }
  return fastest;
}

// By how much a run lasted longer, as far as that alone explains more iterations; 1: not at all.
double Lengthening(const Pace& pace, const Count& one) {
  if (pace.periodic) return std::max(1.0, one.active_ns / pace.active_ns);
  if (!pace.loop) return 1;
  const bool regular = pace.regular || (one.count >= kFewCounts && one.throughout);
  return regular && pace.length_ns > 0 ? std::max(1.0, one.length_ns / pace.length_ns) : 1;
}

// It may stop with any p that is at most `enough`.
double NoiseP(const GrowthSums& sums, const VariancePrior& prior, double enough) {
  const auto plain = static_cast<size_t>(sums.plain_runs), injected = static_cast<size_t>(sums.jump.runs);
  const double floor = VarianceFloor(sums.plain_mean);
  const double alone = static_cast<double>(plain) - 1;
  const double pooled = alone + static_cast<double>(injected) - 1;
  double p = 1;
  const auto test = [&](double variance, double degrees, size_t controls) {
    if (p > enough) p = std::min(p, 2 * ModeratedTail(sums.difference, variance, degrees, controls, injected, prior));
  };
  const double known = alone > 0 ? sums.plain_squares / alone : 0;
  // That so many runs stay within the profile says that its variance is not too small, and leaves rounding only.
  if (sums.settled >= kManySettled)
    test(std::max(known, VarianceFloor(sums.plain_mean, 1.0 / 12)), alone + VarianceFit::kMostDegrees,
         plain + static_cast<size_t>(sums.settled));
  if (pooled > 0) test(std::max((sums.plain_squares + sums.injected_squares) / pooled, floor), pooled, plain);
  if (alone > 0) test(std::max(known, floor), alone, plain);
  return p;
}

int CountAbove(std::span<const double> values, double limit) {
  return static_cast<int>(std::ranges::count_if(values, [limit](double value) { return value > limit; }));
}

// The middle distance from the median ignores jumps in fewer than half of the runs.
size_t NoiseClass(std::span<const double> logs) {
  constexpr double kQuiet = 0.15;  // log2 units: 11 %.
  const double median = Median(logs);
  std::vector<double> distances;
  for (const double value : logs) distances.push_back(std::abs(value - median));
  return Median(distances) <= kQuiet ? 0 : 1;
}

void AddJump(std::span<const double> plain, std::span<const double> injected, const Others& others, GrowthSums& sums) {
  const double median = Median(plain);
  std::vector<double> sorted(injected.begin(), injected.end());
  std::ranges::sort(sorted);
  const double least = sorted[sorted.size() / 5];
  size_t step = 0;
  while (step + 1 < GrowthPrior::kJumps.size() && median + GrowthPrior::kJumps[step + 1] < least) ++step;
  const double limit = median + GrowthPrior::kJumps[step];
  const int plain_above = CountAbove(plain, limit);
  const Controls controls = ControlsFor(plain_above, static_cast<int>(plain.size()), others, std::exp2(limit) - 0.5);
  sums.jump = {controls, CountAbove(injected, limit), static_cast<int>(injected.size())};
  sums.noisy = static_cast<uint8_t>(NoiseClass(plain));
  sums.step = static_cast<uint8_t>(step);
}

Stretch MedianOf(std::span<const Stretch> stretches) {
  std::vector<double> longer, more;
  for (const Stretch& one : stretches) {
    longer.push_back(one.longer);
    more.push_back(one.more);
  }
  return {Median(longer), Median(more)};
}

}  // namespace

std::optional<bool> IsClockDriven(std::span<const Stretch> stretches) {
  constexpr size_t kRuns = 8;
  constexpr double kApart = 2;
  constexpr double kWork = 0.2, kClock = 0.5;  // Of the logarithm of the length.
  const auto share = [](double more, double longer) { return std::log(more) / std::log(longer); };
  const auto shares_of = [&](const std::vector<Stretch>& runs) {
    std::vector<double> shares;
    for (const Stretch& one : runs) shares.push_back(share(one.more, one.longer));
    std::ranges::sort(shares);
    return shares;
  };
  std::vector<Stretch> longer;
  std::ranges::copy_if(stretches, std::back_inserter(longer),
                       [](const Stretch& one) { return one.longer >= kStretched; });
  if (longer.size() < kRuns) return std::nullopt;
  if (shares_of(longer)[longer.size() / 4] >= kClock) return true;
  std::erase_if(longer, [](const Stretch& one) { return !one.active_longer; });
  if (longer.size() < kRuns) return std::nullopt;
  if (shares_of(longer)[longer.size() / 2] <= kWork) return false;
  std::ranges::sort(longer, {}, &Stretch::longer);
  const size_t third = longer.size() / 3;
  const Stretch shortest = MedianOf(std::span(longer).first(third));
  const Stretch longest = MedianOf(std::span(longer).last(third));
  const double distance = longest.longer / shortest.longer;
  return distance >= kApart && share(longest.more / shortest.more, distance) <= kWork ? std::optional(false)
                                                                                      : std::nullopt;
}

Pace PaceOf(model::Kind kind, bool paced, UnitId unit, std::span<const RunSummary> profile,
            std::optional<bool> by_clock) {
  Pace pace;
  pace.loop = !model::IsError(kind) && by_clock != false;
  pace.regular = by_clock == true;
  double counts = 0;
  size_t active = 0;
  size_t seen = 0;
  for (const RunSummary& run : profile) {
    const Sample* sample = run.Find(unit);
    if (!sample || sample->count == 0) continue;
    ++seen;
    counts += static_cast<double>(sample->count);
    pace.entries += static_cast<double>(sample->entries);
    pace.active_ns += sample->active_ns();
    if (IsActiveThroughout(*sample, run)) ++active;
    pace.fastest = std::max(pace.fastest, FastestRate(sample->timeline));
    if (pace.regular && sample->active_ns() > 0)
      pace.fastest = std::max(pace.fastest, static_cast<double>(sample->count - 1) / sample->active_ns());
  }
  for (const RunSummary& run : profile) pace.length_ns += run.length_ns();
  pace.length_ns /= static_cast<double>(std::max<size_t>(profile.size(), 1));
  if (seen == 0) return pace;
  pace.per_entry = pace.entries >= kFewCounts * static_cast<double>(seen) && counts < kFewCounts * pace.entries;
  counts /= static_cast<double>(seen);
  pace.entries /= static_cast<double>(seen);
  pace.count = counts;
  pace.active_ns /= static_cast<double>(seen);
  pace.periodic = by_clock != false && counts >= kFewCounts && pace.active_ns > 0 && (paced || 2 * active >= seen);
  return pace;
}

Count CountOf(const RunSummary& run, UnitId unit) {
  if (run.CountOf(unit) == 0) return {};
  const Sample& sample = run.samples[unit];
  return {.count = static_cast<double>(sample.count),
          .entries = static_cast<double>(sample.entries),
          .active_ns = sample.active_ns(),
          .length_ns = run.length_ns(),
          .throughout = IsActiveThroughout(sample, run)};
}

double Amount(const Pace& pace, const Count& count) {
  if (count.count == 0) return 0;
  const double lengthening = Lengthening(pace, count);
  if (lengthening <= 1) return count.count;
  double at_rate = 1 + (count.count - 1) / lengthening;
  if (pace.fastest > 0 && count.active_ns > 0)
    at_rate = std::min(at_rate, pace.count * count.count / (pace.fastest * count.active_ns));
  if (!pace.per_entry || count.entries == 0) return at_rate;
  const double by_entry = count.count / count.entries * pace.entries;
  return std::min(count.count, std::max(at_rate, by_entry));
}

bool IsScaled(const Pace& pace, std::span<const Count> counts) {
  if (pace.loop && (pace.regular || pace.periodic)) return true;
  return std::ranges::any_of(counts,
                             [&](const Count& one) { return one.count > 0 && Lengthening(pace, one) > kStretched; });
}

void GrowthFit::Add(std::span<const double> profile_amounts) {
  const std::vector<double> logs = Logs(profile_amounts);
  const int degrees = static_cast<int>(logs.size()) - 1;
  if (degrees < 1) return;
  noise_.Add(std::max(SquaredDistances(logs) / degrees, VarianceFloor(Mean(profile_amounts))), degrees);
  const double median = Median(logs);
  std::array<BetaFit, GrowthPrior::kJumps.size()>& jumps = jumps_[NoiseClass(logs)];
  for (size_t step = 0; step < jumps.size(); ++step)
    jumps[step].Add(CountAbove(logs, median + GrowthPrior::kJumps[step]), static_cast<int>(logs.size()));
}

void GrowthFit::Merge(const GrowthFit& other) {
  noise_.Merge(other.noise_);
  for (size_t noisy = 0; noisy < jumps_.size(); ++noisy)
    for (size_t step = 0; step < GrowthPrior::kJumps.size(); ++step)
      jumps_[noisy][step].Merge(other.jumps_[noisy][step]);
}

GrowthPrior GrowthFit::Fit() const {
  GrowthPrior prior;
  prior.noise = noise_.Fit();
  for (size_t noisy = 0; noisy < jumps_.size(); ++noisy)
    for (size_t step = 0; step < GrowthPrior::kJumps.size(); ++step)
      prior.jumps[noisy][step] = jumps_[noisy][step].Fit();
  return prior;
}

Controls ControlsFor(int plain_above, int plain_runs, const Others& others, double limit) {
  Controls controls{plain_above, plain_runs};
  if (plain_above > 0) return controls;
  controls.runs += others.settled;
  for (const std::span<const double> amounts : others.mixed) {
    controls.above += CountAbove(amounts, limit);
    controls.runs += static_cast<int>(amounts.size());
  }
  return controls;
}

bool IsLargeEnough(std::span<const double> plain, std::span<const double> injected, const GrowthLimits& limits) {
  if (plain.empty() || injected.empty()) return false;
  const double before = Mean(plain);
  const double after = Mean(injected);
  if (after < before * (1 + limits.share) || after - before < limits.amount) return false;
  if (injected.size() <= kFewRuns) return *std::ranges::min_element(injected) > *std::ranges::max_element(plain);
  size_t above = 0;
  for (const double amount : injected)
    above += static_cast<size_t>(std::ranges::count_if(plain, [amount](double value) { return value < amount; }));
  return static_cast<double>(above) >= kSeparatedPairs * static_cast<double>(plain.size() * injected.size());
}

GrowthSums SumsOf(std::span<const double> plain, std::span<const double> injected, const Others& others) {
  const std::vector<double> plain_logs = Logs(plain);
  const std::vector<double> injected_logs = Logs(injected);
  GrowthSums sums;
  sums.difference = Mean(injected_logs) - Mean(plain_logs);
  sums.plain_squares = SquaredDistances(plain_logs);
  sums.injected_squares = SquaredDistances(injected_logs);
  sums.plain_mean = Mean(plain);
  sums.plain_runs = static_cast<int>(plain.size());
  sums.settled = others.settled;
  AddJump(plain_logs, injected_logs, others, sums);
  return sums;
}

double GrowthP(const GrowthSums& sums, const GrowthPrior& prior) {
  const double jump = sums.jump.Tail(prior.jumps[sums.noisy][sums.step]);
  return std::max(NoiseP(sums, prior.noise, jump), jump);
}

}  // namespace csnake::fca
