#include "fca/strikes/healthy.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <ranges>
#include <utility>

namespace csnake::fca {
namespace {

using model::BranchCount;
using model::HeldWatch;
using model::StepKind;

constexpr size_t kFirstCalmWindow = 2;
constexpr uint64_t kDrivenRounds = 8;  // Of a test that drives its servers: so many hits are a repetition.
constexpr int64_t kShortestTimerNs = 20'000'000;
constexpr int64_t kShutdownNs = 20'000'000;  // Servers that end within this time of each other end together.
constexpr size_t kFunctionsOfTimer = 3;

size_t FirstLateWindow(const HeldWatch& watch) {
  return watch.Windows() - std::min(watch.Windows(), model::kLastWindows);
}

void AddTraffic(const HeldWatch& watch, Behaviour& behaviour) {
  for (const model::Occurrence& one : watch.trace.occurrences) {
    if (one.at_ns < LateFromNs(watch)) continue;
    const model::Action& action = watch.trace.ActionOf(one);
    if ((action.kind == StepKind::kSend || action.kind == StepKind::kReceive) && !action.peer.empty())
      behaviour.talking.insert(action.node);
    behaviour.churns |= action.kind == StepKind::kConnect || action.kind == StepKind::kStart;
    behaviour.fails_to_connect |= action.kind == StepKind::kError && action.text.starts_with("connect");
  }
}

}  // namespace

Outcomes Without(const Outcomes& some, const Outcomes& others) {
  Outcomes rest;
  std::ranges::set_difference(some, others, std::back_inserter(rest));
  return rest;
}

Outcomes Common(const Outcomes& some, const Outcomes& others) {
  Outcomes both;
  std::ranges::set_intersection(some, others, std::back_inserter(both));
  return both;
}

bool Has(const Outcomes& some, const model::BranchOutcome& one) { return std::ranges::binary_search(some, one); }

uint64_t LateHits(const HeldWatch& watch, const BranchCount& count) {
  uint64_t hits = 0;
  for (const model::Hits& window : count.windows | std::views::drop(FirstLateWindow(watch))) hits += window.count;
  return hits;
}

int64_t LateFromNs(const HeldWatch& watch) {
  return watch.bounds_ns.empty() ? 0 : watch.bounds_ns[FirstLateWindow(watch)];
}

Behaviour BehaviourOf(const HeldWatch& watch) {
  Behaviour behaviour{.is_held = watch.state == HeldWatch::State::kHeld};
  if (watch.Windows() == 0) return behaviour;
  const auto from = [&](size_t first) { return ((1U << watch.Windows()) - 1) >> first << first; };
  const uint32_t calm = from(std::min(kFirstCalmWindow, watch.Windows() - 1)), late = from(FirstLateWindow(watch));
  std::map<model::BranchOutcome, uint32_t> windows;  // One bit for each in which the outcome was taken.
  std::set<model::BranchOutcome> lasting;
  for (const BranchCount& count : watch.counts) {
    uint32_t bits = 0;
    for (size_t i = 0; i < count.windows.size(); ++i) bits |= count.windows[i].count > 0 ? 1U << i : 0;
    if (bits == 0) continue;
    windows[count.at] |= bits;
    ++behaviour.takers[count.at];
    if (behaviour.is_held && (bits & late) == late) ++behaviour.keepers[count.at];
    if (count.lasts && count.windows.back().count >= kDrivenRounds) lasting.insert(count.at);
  }
  for (const auto& [outcome, bits] : windows) {
    behaviour.after.push_back(outcome);
    if (!behaviour.is_held && !lasting.contains(outcome)) continue;
    if ((bits & calm) != 0) behaviour.calm.push_back(outcome);
    if ((bits & calm) == calm) behaviour.steady.push_back(outcome);
    if ((bits & late) == late) behaviour.recurring.push_back(outcome);
    if ((bits & from(watch.Windows() - 1)) != 0) behaviour.latest.push_back(outcome);
  }
  behaviour.has_crash = std::ranges::any_of(watch.processes, [](const auto& one) { return !one.crash.empty(); });
  for (const model::TestProcess& one : watch.processes) behaviour.servers += one.is_fork || one.end_ns != 0 ? 0 : 1;
  behaviour.late_ns = watch.bounds_ns.back() - LateFromNs(watch);
  AddTraffic(watch, behaviour);
  return behaviour;
}

HealthyTest::HealthyTest(const HeldWatch& baseline) {
  AddRun(baseline);
  for (const model::TestProcess& one : baseline.processes)
    kills_servers_ |=
        !one.is_fork && !one.crash.empty() && std::ranges::any_of(baseline.processes, [&](const auto& other) {
          return other.end_ns == 0 || other.end_ns > one.end_ns + kShutdownNs;
        });
  for (const BranchCount& count : baseline.counts)
    if (count.before.count > kRareHits) busy_.insert(count.at.function);
}

void HealthyTest::AddRun(const HeldWatch& watch) {
  for (const BranchCount& count : watch.counts) taken_.insert(count.at);
  for (const model::Action& action : watch.trace.actions)
    if (action.kind == StepKind::kLog) lines_.insert(action.text);
}

void HealthyTest::AddControl(const HeldWatch& control) {
  Behaviour behaviour = BehaviourOf(control);
  AddRun(control);
  usual_.append_range(Without(behaviour.calm, usual_));
  std::ranges::sort(usual_);
  if (!behaviour.is_held || control.Windows() < model::kWindowEnds.size()) return;
  // All that one timer drives has the same count. A helper that each tick calls several times has another.
  std::map<uint64_t, std::set<model::FunctionId>> by_hits;
  for (const BranchCount& count : control.counts)
    if (const uint64_t hits = LateHits(control, count); hits >= model::kLastWindows)
      by_hits[hits].insert(count.at.function);
  for (const auto& [hits, functions] : by_hits) {
    // A timer of just this length has to expire too.
    const int64_t period_ns = behaviour.late_ns / static_cast<int64_t>(hits) * 5 / 4;
    int64_t rounded_ns = kShortestTimerNs;
    while (rounded_ns < period_ns) rounded_ns *= 2;
    timers_[rounded_ns] = std::max(timers_[rounded_ns], functions.size());
  }
  states_.push_back({std::move(behaviour.calm), std::move(behaviour.steady)});
}

void HealthyTest::AddRecovery(const HeldWatch& recovered) {
  for (const BranchCount& count : recovered.counts) recovered_.insert(count.at);
}

bool HealthyTest::IsLikeControl(const Behaviour& behaviour) const {
  return behaviour.is_held && !behaviour.has_crash && std::ranges::any_of(states_, [&](const State& state) {
           return Without(state.steady, behaviour.latest).size() < kTellingOutcomes &&
                  Without(behaviour.latest, state.calm).size() < kTellingOutcomes;
         });
}

std::vector<int64_t> HealthyTest::TimersNs() const {
  std::vector<int64_t> periods;
  for (const auto& [period_ns, functions] : timers_)
    if (functions >= kFunctionsOfTimer) periods.push_back(period_ns);
  std::ranges::stable_sort(periods, std::greater(), [&](int64_t period_ns) { return timers_.at(period_ns); });
  return periods;
}

}  // namespace csnake::fca
