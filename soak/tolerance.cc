#include "soak/tolerance.h"

#include <algorithm>
#include <map>
#include <optional>
#include <ranges>
#include <span>
#include <utility>

#include "model/trials/times.h"

namespace csnake::soak {
namespace {

using model::Aftermath;
using model::Outcome;
using model::Trial;

// view.h has made an outage of each suspicion that belongs to a finding.
bool IsDown(const Trial* trial) { return trial->outcome == Outcome::kStayed || trial->outcome == Outcome::kDown; }

void KeepSlowest(const Aftermath& one, Aftermath& slowest) {
  if (one.lasted_ns > slowest.lasted_ns) slowest.trigger = one.trigger;
  slowest.lasted_ns = std::max(slowest.lasted_ns, one.lasted_ns);
  slowest.whole_ns = std::max(slowest.whole_ns, one.whole_ns);
  slowest.unavailable_ns = std::max(slowest.unavailable_ns, one.unavailable_ns);
  slowest.suspicions = std::max(slowest.suspicions, one.suspicions);
  slowest.back_ns = std::max(slowest.back_ns, one.back_ns);
}

// A watch that ended before another instance's slow recovery says nothing against it. That of a sweep is brief, and
// has to leave room for chance.
bool EndedTooSoon(const Trial& trial, int64_t recovery_ns) {
  return model::Persists(trial.outcome) && IsBrief(trial) &&
         trial.watched_ns < (trial.role == model::TrialRole::kSweep ? 2 : 1) * recovery_ns;
}

// A shorter fault may just have ended before the failover began, so the longest one decides.
void MarkNoFailover(std::span<model::EventResult> results) {
  for (model::EventResult& result : results | std::views::reverse) {
    if (result.instances.empty()) continue;
    result.no_failover = std::ranges::all_of(result.instances, [&](const model::RecoveryTimes& times) {
      return model::LastsThrough(times.downtime_ns.value_or(0), result.trigger.length_ns);
    });
    if (!result.no_failover) return;
  }
}

// The recoveries and the collapses of one trigger at one length.
std::pair<Aftermath, Aftermath> OfOneLength(const Table& table, const Trials& trials) {
  Aftermath up{trials.front()->trigger}, down = up;
  for (const Trial* trial : trials)
    if (model::IsBack(trial->outcome)) {
      ++up.of;
      up.suspicions += table.open_suspicions.contains(model::PlanOf(*trial)) ? 1 : 0;
      KeepSlowest({.trigger = trial->trigger,
                   .lasted_ns = std::max(trial->recovery_ns, HealedNs(*trial)),
                   .whole_ns = WholeNs(*trial),
                   .unavailable_ns = trial->unavailable_ns,
                   .back_ns = trial->back_ns},
                  up);
    }
  for (const Trial* trial : trials)
    if (IsDown(trial) && !EndedTooSoon(*trial, up.lasted_ns)) {
      ++down.stayed;
      down.lasted_ns = std::max(down.lasted_ns, trial->watched_ns);
    }
  down.of = up.of + down.stayed;
  return {up, down};
}

bool IsLongerSurvived(const Table& table, const Trial& sweep) {
  return sweep.role == model::TrialRole::kSweep && model::Persists(sweep.outcome) && IsBrief(sweep) &&
         std::ranges::any_of(table.Row(sweep.setup.condition, sweep.trigger), [&](const Trial* other) {
           return model::Repeats(other->role) && other->outcome == Outcome::kRecovered &&
                  other->trigger.length_ns > sweep.trigger.length_ns;
         });
}

}  // namespace

model::Tolerance ToleranceOf(const Table& table, const model::Condition& condition,
                             const std::function<bool(const model::Trigger&)>& is_meant) {
  std::map<int64_t, std::map<model::Trigger, Trials>> by_length;
  for (const auto& [key, row] : table.rows())
    if (key.first == condition && is_meant(key.second))
      for (const Trial* trial : row)
        if (trial->knocked_out.empty()) by_length[trial->trigger.length_ns][trial->trigger].push_back(trial);
  std::optional<Aftermath> survived;
  int stayed = 0, of = 0;
  for (const auto& [length_ns, triggers] : by_length) {
    std::optional<Aftermath> slowest;
    for (const auto& [trigger, trials] : triggers) {
      const auto [up, down] = OfOneLength(table, trials);
      stayed += down.stayed;
      of += down.of;
      if (down.stayed > 0 && (stayed > 1 || (up.of == 0 && !IsLongerSurvived(table, *trials.front()))))
        return {survived, down};
      if (up.of > 0) KeepSlowest(up, slowest ? *slowest : slowest.emplace(up));
    }
    if (!slowest) continue;
    slowest->stayed = stayed;
    slowest->of = of;
    survived = slowest;
  }
  return {survived};
}

Ladder LadderOf(const Table& table, const std::vector<std::pair<int64_t, model::Condition>>& levels) {
  Ladder ladder;
  for (const auto& [level, condition] : levels) {
    if (table.IsOverloaded(condition)) {
      if (ladder.overloaded == 0) ladder.overloaded = level;
      continue;
    }
    if (ladder.tolerance.failed) continue;
    const bool has_collapse = ladder.tolerance.survived && ladder.tolerance.survived->stayed > 0;
    const auto [survived, failed] = ToleranceOf(table, condition, std::not_fn(&model::Trigger::IsNothing));
    if (failed) {
      ladder.tolerance.failed = failed;
      ladder.failed = level;
    } else if (survived && !has_collapse) {  // A higher level must not hide it.
      ladder.tolerance.survived = survived;
      ladder.survived = level;
    }
  }
  return ladder;
}

std::vector<model::EventResult> ResultsOf(const Table& table, const model::Trigger& trigger) {
  std::map<int64_t, Trials> by_length;
  for (const Trial* trial : table.Row({}, trigger))
    if (trial->knocked_out.empty() && trial->outcome != Outcome::kNotMade && trial->outcome != Outcome::kUndecided)
      by_length[trial->trigger.length_ns].push_back(trial);
  std::vector<model::EventResult> results;
  for (auto& [length_ns, trials] : by_length) {
    const auto [up, down] = OfOneLength(table, trials);
    const auto permanent = static_cast<int>(std::ranges::count(trials, Outcome::kDown, &Trial::outcome));
    model::EventResult& result = results.emplace_back(model::EventResult{.trigger = up.trigger,
                                                                         .recovered = up.of,
                                                                         .suspicions = up.suspicions,
                                                                         .stayed_down = down.stayed - permanent,
                                                                         .failed_permanently = permanent});
    for (const Trial* trial : trials) {
      if (!model::IsBack(trial->outcome)) continue;
      const model::RecoveryTimes& times = result.instances.emplace_back(TimesOf(*trial));
      if (result.verify_note.empty()) result.verify_note = trial->verified.note;
      result.downtime_ns = std::max(result.downtime_ns, times.downtime_ns);
      result.recovery_ns = std::max(result.recovery_ns, times.recovery_ns);
    }
    std::ranges::stable_partition(trials, IsDown);
    for (const Trial* trial : trials) result.trials.push_back(model::PlanOf(*trial));
  }
  if (!trigger.fault) MarkNoFailover(results);
  return results;
}

}  // namespace csnake::soak
