#include "soak/search/clock_check.h"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "soak/judge/levels.h"
#include "soak/search/events.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Clock;
using model::Trial;

// Two runs on one clock may differ by a split vote, which doubles a time, and by a client's pause between its attempts.
constexpr int64_t kLongerTimes = 2, kLongerNs = 5 * kSecond;

// As "bin/server may read the cycle counter (rdtsc)". Empty is the rule.
std::string_view SuspectOf(const Trial& trial) {
  const model::OwnClocks& clocks = trial.own_clocks;
  return clocks.is_unchecked || clocks.suspects.empty() ? std::string_view() : clocks.suspects.front();
}

bool IsComparable(const Trial& trial) {
  return (trial.role == model::TrialRole::kSweep || model::Repeats(trial.role)) && trial.setup.condition.IsNone() &&
         !trial.trigger.IsNothing() && trial.outcome != model::Outcome::kNotMade &&
         trial.outcome != model::Outcome::kUndecided;
}

std::string HowTimesDiffer(std::string_view what, int64_t simulated_ns, int64_t real_ns) {
  if (std::max(simulated_ns, real_ns) <= (kLongerTimes * std::min(simulated_ns, real_ns)) + kLongerNs) return "";
  return fmt::format("{} {} s in simulated time and {} s in real time", what, simulated_ns / kSecond,
                     real_ns / kSecond);
}

std::string HowTrialsDiffer(const Trial& simulated, const Trial& real) {
  if (model::IsBack(simulated.outcome) != model::IsBack(real.outcome))
    return fmt::format("the system recovers only in {} time", model::IsBack(real.outcome) ? "real" : "simulated");
  if (!model::IsBack(real.outcome)) return "";
  const std::string down =
      HowTimesDiffer("the downtime is", simulated.unavailable_ns.value_or(0), real.unavailable_ns.value_or(0));
  return down.empty() ? HowTimesDiffer("the recovery takes", simulated.recovery_ns, real.recovery_ns) : down;
}

}  // namespace

// Of equal lengths, the fault that cost most downtime has struck the node whose absence sets off the time-outs.
std::optional<model::TrialPlan> PlanForBothClocks(const Demands& demands, std::span<const Required> required) {
  if (std::ranges::count(required, Required::State::kOpen, &Required::state) > 0 ||
      std::ranges::all_of(required, [](const Required& one) { return !one.trial || SuspectOf(*one.trial).empty(); }))
    return std::nullopt;
  std::optional<model::TrialPlan> best;
  std::pair<int64_t, int64_t> most;
  for (const Required& one : required) {
    if (one.state != Required::State::kDone || one.trial->clock != Clock::kSimulated || !IsComparable(*one.trial) ||
        !model::IsBack(one.trial->outcome))
      continue;
    model::TrialPlan plan{one.plan.setup, one.plan.trigger};
    if (const auto event = std::ranges::find(demands.events, plan.trigger.event, &config::SoakEvent::name);
        event != demands.events.end())
      plan.trigger = LongTrigger(*event, demands.longest_timeout_ns);
    // An absence that is longer than need be would only cost real time.
    const int64_t length_ns = plan.trigger.length_ns, enough_ns = LongPauseNs(demands.longest_timeout_ns);
    const std::pair worth(length_ns <= enough_ns ? length_ns : -length_ns, one.trial->unavailable_ns.value_or(0));
    if (best && worth <= most) continue;
    best = std::move(plan);
    most = worth;
  }
  return best;
}

// An outage may strike only some instances, so the clocks agree if any simulated trial is like the real one.
std::string HowClocksDiffer(const Trial& trial, const Table& table) {
  if (trial.clock != Clock::kReal || !IsComparable(trial)) return "";
  std::string_view suspect;
  for (const auto& [key, row] : table.rows())
    for (const Trial* other : row)
      if (suspect.empty() && other->clock == Clock::kSimulated) suspect = SuspectOf(*other);
  std::string how;
  for (const Trial* other : table.Row({}, trial.trigger)) {
    if (suspect.empty() || other->clock != Clock::kSimulated || other->trigger != trial.trigger ||
        !IsComparable(*other))
      continue;
    how = HowTrialsDiffer(*other, trial);
    if (how.empty()) break;
  }
  return how.empty() ? "" : fmt::format("a trial differs between the two clocks: {}, and {}", how, suspect);
}

std::map<model::SoakSetup, std::string> OwnClocksIn(std::span<const Trial> trials) {
  std::map<model::SoakSetup, std::string> soaks;
  for (const Trial& trial : trials)
    if (!trial.own_clocks.difference.empty()) soaks.emplace(trial.setup, trial.own_clocks.difference);
  return soaks;
}

}  // namespace csnake::soak
