#include "soak/judge/levels.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <iterator>

#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Margin;

// 0.6 s and 1 s, then 2, 3, 4, 6, 8, 12, 16 s and so on.
int64_t OnLadder(double at_least_ns) {
  if (at_least_ns <= kSecond) return at_least_ns <= static_cast<double>(kStallNs.back()) ? kStallNs.back() : kSecond;
  for (int64_t length_ns = 2 * kSecond; length_ns <= kLongestStallNs; length_ns *= 2)
    for (const int64_t step_ns : {length_ns, length_ns + length_ns / 2})
      if (static_cast<double>(step_ns) >= at_least_ns) return step_ns;
  return 2 * kLongestStallNs;
}

// Of its second digit.
double UnitOf(double level) { return std::pow(10, std::max(0.0, std::floor(std::log10(std::max(1.0, level))) - 1)); }

}  // namespace

int64_t Outlasting(int64_t fires_after_ns) { return OnLadder(kOutlasts * static_cast<double>(fires_after_ns)); }

int64_t LongestTimeoutNs(int64_t configured_ns) { return configured_ns > 0 ? configured_ns : kUsualTimeoutNs; }

int64_t LongPauseNs(int64_t timeout_ns) {
  timeout_ns = LongestTimeoutNs(timeout_ns);
  return Outlasting(timeout_ns) <= kLongestStallNs ? Outlasting(timeout_ns)
                                                   : RoundLevel(kOutlasts * static_cast<double>(timeout_ns));
}

int64_t OutlastingAll(std::span<const Margin> margins, model::Clock clock) {
  int64_t longest_ns = 0;
  for (const Margin& margin : margins)
    if (const int64_t length_ns = Outlasting(margin.fires_after_ns); length_ns <= PatientNs(clock))
      longest_ns = std::max(longest_ns, length_ns);
  return longest_ns;
}

std::vector<int64_t> LengthsFor(std::span<const Margin> margins) {
  std::vector<int64_t> all, lengths;
  for (const Margin& margin : margins)
    if (margin.fires_after_ns > 0) all.push_back(Outlasting(margin.fires_after_ns));
  std::ranges::sort(all, std::greater());
  for (const int64_t length_ns : all)
    if (length_ns <= (lengths.empty() ? kLongestStallNs : lengths.back() / 2)) lengths.push_back(length_ns);
  return lengths;
}

std::vector<int64_t> ShorterLengths(const model::Trial& trial, bool lasting) {
  const int64_t own_ns = trial.trigger.length_ns;
  std::vector<Margin> fired;
  std::ranges::copy_if(trial.margins, std::back_inserter(fired), [&](const Margin& margin) {
    return margin.fires_after_ns > 0 && margin.fires_after_ns <= own_ns &&
           (!lasting || std::ranges::count(trial.failures, margin.fault) > 0);
  });
  if (fired.empty()) {
    std::vector<int64_t> lengths;
    // These outlast the time-outs that no hook shows: 48 s those of 30 s, and 16 s those of 10 s.
    for (int64_t length_ns = own_ns / 2; lasting && !trial.trigger.fault && length_ns >= kPatientNs; length_ns /= 3)
      lengths.push_back(length_ns);
    std::ranges::copy_if(kStallNs, std::back_inserter(lengths), [&](int64_t length_ns) { return length_ns < own_ns; });
    return lengths;
  }
  std::erase_if(fired, [&](const Margin& margin) { return Outlasting(margin.fires_after_ns) > own_ns / 2; });
  std::vector<int64_t> lengths = LengthsFor(fired);
  if (!lasting) return lengths;
  // A margin tells when a check fired, not which length it needs: after a stall of the load, all fire at the stall's end.
  for (const int64_t length_ns : kStallNs)
    if (2 * length_ns <= own_ns && std::ranges::count(lengths, length_ns) == 0) lengths.push_back(length_ns);
  std::ranges::sort(lengths, std::greater());
  return lengths;
}

std::vector<Margin> NotFired(const model::Trial& trial) {
  std::vector<Margin> margins;
  std::ranges::copy_if(trial.margins, std::back_inserter(margins),
                       [&](const Margin& margin) { return margin.fires_after_ns > trial.trigger.length_ns; });
  return margins;
}

int64_t RoundLevel(double level) {
  return std::max<int64_t>(1, std::llround(std::round(level / UnitOf(level)) * UnitOf(level)));
}

int64_t RoundDown(double level) { return RoundLevel(std::floor(level / UnitOf(level)) * UnitOf(level)); }

int64_t PatientNs(model::Clock clock) { return clock == model::Clock::kReal ? kPatientNs : kSimulatedPatientNs; }

}  // namespace csnake::soak
