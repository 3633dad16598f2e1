#include "fca/gain.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include "fca/statistics.h"

namespace csnake::fca {

namespace {

void Merge(const LoopTime& from, LoopTime& into) {
  into.loop = from.loop;
  into.timed += from.timed;
  into.timed_ns += from.timed_ns;
  if (from.least_ns > 0 && (into.least_ns == 0 || from.least_ns < into.least_ns)) into.least_ns = from.least_ns;
  into.distances += from.distances;
  into.active_ns += from.active_ns;
}

}  // namespace

Increase IncreaseOf(std::span<const double> plain, std::span<const double> injected) {
  if (plain.empty() || injected.empty()) return {};
  const auto [plain_least, plain_most] = std::ranges::minmax(plain);
  const auto [least, most] = std::ranges::minmax(injected);
  return {std::max(0.0, least - plain_most), std::max(0.0, Mean(injected) - Mean(plain)),
          std::max(0.0, most - plain_least)};
}

void LoopTimes::Add(const model::Run& run, model::SiteId loop, const model::Observation& seen) {
  if (seen.count == 0 || (run.fault && run.fault->site == loop)) return;
  if (const auto known = plain_.find(loop); run.fault && known != plain_.end() && known->second.timed > 0) return;
  const bool timed = seen.timed > 0;
  Merge({loop, static_cast<double>(seen.timed), timed ? static_cast<double>(seen.timed_ns) : 0,
         timed ? static_cast<double>(seen.least_ns) : 0, static_cast<double>(seen.count - 1),
         static_cast<double>(seen.last_ns - seen.first_ns)},
        (run.fault ? injected_ : plain_)[loop]);
}

std::vector<LoopTime> LoopTimes::TakeInjected() {
  std::vector<LoopTime> times;
  times.reserve(injected_.size());
  for (const auto& [loop, time] : injected_) times.push_back(time);
  injected_.clear();
  return times;
}

void LoopTimes::AddInjected(std::span<const LoopTime> times) {
  for (const LoopTime& time : times) Merge(time, injected_[time.loop]);
}

Increase LoopTimes::SecondsOf(model::SiteId loop) const {
  constexpr double kNs = 1e-9;
  for (const auto* times : {&plain_, &injected_}) {
    const auto found = times->find(loop);
    if (found == times->end() || found->second.timed == 0) continue;
    const double mean_s = found->second.timed_ns / found->second.timed * kNs;
    // The mean includes last iterations, which may leave before their work. The shortest iteration does not.
    return {std::min(found->second.least_ns * kNs, mean_s), mean_s, mean_s};
  }
  for (const auto* times : {&plain_, &injected_}) {
    const auto found = times->find(loop);
    if (found == times->end() || found->second.distances == 0) continue;
    const double apart_s = found->second.active_ns / found->second.distances * kNs;
    return {0, apart_s, apart_s};
  }
  return {0, 0, std::numeric_limits<double>::infinity()};
}

model::Gain GainOf(const Increase& effect, double cause_amount) {
  if (cause_amount <= 0) return {};
  return {effect.low / cause_amount, effect.mid / cause_amount, effect.high / cause_amount};
}

model::Gain GainOf(const Increase& iterations, const Increase& seconds_each, double cause_amount) {
  const double high = iterations.high > 0 ? iterations.high * seconds_each.high : 0;  // Not 0 times infinity.
  return GainOf({iterations.low * seconds_each.low, iterations.mid * seconds_each.mid, high}, cause_amount);
}

}  // namespace csnake::fca
