#include "soak/diagnose/repeats.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <ranges>
#include <tuple>

#include "model/trials/node.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Occurrence;
using Occurrences = std::vector<const Occurrence*>;

constexpr double kMoreOften = 3;  // Than in health. Retries at a fixed pace are far beyond that, and noise is below.

std::vector<int64_t> GapsOf(const Occurrences& all) {
  return all | std::views::pairwise_transform([](auto* one, auto* next) { return next->at_ns - one->at_ns; }) |
         std::ranges::to<std::vector>();
}

// Half of the time lies in gaps of at least this length.
int64_t TypicalGapNs(std::vector<int64_t> gaps) {
  std::ranges::sort(gaps);
  int64_t left_ns = std::ranges::fold_left(gaps, int64_t{0}, std::plus()) / 2;
  for (const int64_t gap_ns : gaps) {
    left_ns -= gap_ns;
    if (left_ns <= 0) return gap_ns;
  }
  return 0;
}

Repeat RepeatOf(size_t action, const Occurrences& all) {
  Repeat repeat{.action = action, .bursts = {all.front()}};
  for (const Occurrence* one : all) repeat.count += one->times;
  const int64_t least_ns = TypicalGapNs(GapsOf(all)) / 3;
  for (const auto& [one, next] : all | std::views::pairwise)
    if (next->at_ns - one->at_ns > least_ns) repeat.bursts.push_back(next);
  std::vector<int64_t> gaps = GapsOf(repeat.bursts);
  if (gaps.empty()) return repeat;
  // A backoff changes its pace, but not by much from one round to the next.
  const auto is_even = [](const auto& pair) {
    const auto [shorter, longer] = std::minmax(std::get<0>(pair), std::get<1>(pair));
    return 2 * longer <= 5 * shorter;
  };
  const auto even = std::ranges::count_if(gaps | std::views::pairwise, is_even);
  const auto median = gaps.begin() + (std::ssize(gaps) / 2);
  std::ranges::nth_element(gaps, median);
  repeat.period_ns = *median;
  repeat.is_paced = repeat.period_ns >= kQuietNs && 4 * even >= 3 * (std::ssize(gaps) - 1);
  return repeat;
}

int TierOf(const model::Action& action) {
  const int distance = action.node == model::kLoadNode ? 2 : action.peer == model::kLoadNode ? 1 : 0;
  return IsFailure(action) ? distance : 3 + distance;
}

}  // namespace

std::map<size_t, Repeat> RepeatsOf(const Observed& failed, const std::map<model::Action, double>& usual) {
  std::map<size_t, Occurrences> by_action;
  for (const Occurrence& one : failed.In(failed.watch)) by_action[one.action].push_back(&one);
  const Period late = failed.watch.LaterHalf();
  const std::map<model::Action, double> rates = RatesIn(failed, late);
  std::map<size_t, Repeat> repeats;
  for (const auto& [number, all] : by_action) {
    const model::Action action = InAnyNode(failed.trace.actions[number]);
    if (IsTraffic(action) || all.size() < 2 || all.back()->at_ns < late.begin_ns ||
        (usual.contains(action) && rates.at(action) < kMoreOften * usual.at(action)))
      continue;
    // What occurs only within a few moments is one event, however often.
    if (8 * (all.back()->at_ns - all.front()->at_ns) >= failed.watch.LengthNs())
      repeats[number] = RepeatOf(number, all);
  }
  return repeats;
}

const Repeat* Marker(const model::Trace& trace, const std::map<size_t, Repeat>& repeats) {
  // Two bursts may be chance, unless each ends something.
  const auto is_paced = [&](const Repeat& one) {
    return one.is_paced && (std::ssize(one.bursts) >= kRounds || IsEnding(trace.actions[one.action]));
  };
  const auto place = [&](const Repeat& one) {
    return std::tuple(TierOf(trace.actions[one.action]), !is_paced(one), is_paced(one) ? -one.period_ns : -one.count);
  };
  if (repeats.empty()) return nullptr;
  const Repeat* best = &*std::ranges::min_element(repeats | std::views::values, {}, place);
  // All steps of a round have its period. The end of its longest connection or process tells where it begins.
  int64_t oldest_ns = -1;
  for (const Repeat first = *best; const Repeat& other : repeats | std::views::values) {
    const model::Action& action = trace.actions[other.action];
    if (is_paced(first) && is_paced(other) && IsEnding(action) &&
        TierOf(action) <= TierOf(trace.actions[first.action]) &&
        4 * std::abs(other.period_ns - first.period_ns) < first.period_ns && other.bursts.back()->age_ns > oldest_ns) {
      oldest_ns = other.bursts.back()->age_ns;
      best = &other;
    }
  }
  return best;
}

}  // namespace csnake::soak
