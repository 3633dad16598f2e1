#include "soak/search/loads.h"

#include <algorithm>
#include <functional>
#include <map>

#include "model/activity.h"
#include "soak/judge/levels.h"
#include "soak/tolerance.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Condition;
using model::Outcome;
using model::Trial;
using model::Trigger;

// Near the capacity a backlog passes for an outage, so the last rung keeps its distance.
std::vector<int64_t> RungsBelow(const Capacity& capacity) {
  if (capacity.rate <= capacity.today) return {};
  const int64_t top = RoundDown(kStrain * static_cast<double>(capacity.rate));
  const auto above = [](int64_t value) { return RoundLevel(kLeap * static_cast<double>(value)); };
  std::vector<int64_t> rungs;
  int64_t last = capacity.today;
  while (above(last) <= top) rungs.push_back(last = above(last));
  if (!capacity.missing && static_cast<double>(top) > kCapacityRatio * static_cast<double>(last)) rungs.push_back(top);
  return rungs;
}

}  // namespace

void WantRates(const Subject& subject, const Table& table, std::span<const model::Trigger> triggers,
               std::vector<Wanted>& wanted) {
  // Without hooks there are few other trials, and the capacity is much of what can be told.
  const bool is_blind = std::ranges::all_of(subject.survey.reached, [](const Reached& one) {
    return one.trigger.fault && model::IsActivity(*one.trigger.fault);
  });
  const auto want = [&](model::TrialPlan plan, double speed = 1) {
    const double promise = speed * (is_blind && plan.role == model::TrialRole::kCapacity ? kLetDown : kUnlikely);
    plan.clock = subject.survey.clock;
    wanted.push_back({.plan = std::move(plan), .promise = promise, .is_conditional = true});
  };
  const Capacity capacity = CapacityOf(table);
  if (capacity.missing) return want(*capacity.missing);
  Condition near{.rate = capacity.rate};
  for (int rung = 0; rung < kRungs && (rung == 0 || table.IsOverloaded(near)); ++rung)
    near.rate = RoundDown(kStrain * static_cast<double>(near.rate));
  if (near.rate <= capacity.today || table.IsOverloaded(near)) return;
  double speed = 1;
  for (const model::Trigger& trigger : triggers)
    for (const Trial* made : table.InAnyProcess(near, trigger)) speed = std::min(speed, subject.SpeedOf(*made));
  for (const model::Trigger& trigger : triggers)
    if (table.InAnyProcess(near, trigger).empty()) want({table.With(near), trigger}, speed);
}

void WantScales(const Subject& subject, const Table& table, std::span<const Trigger> triggers,
                std::vector<Wanted>& wanted) {
  const auto want = [&](model::TrialPlan plan, double promise) {
    plan.clock = subject.survey.clock;
    wanted.push_back({.plan = std::move(plan), .promise = promise, .is_conditional = true});
  };
  std::map<Trigger, Trigger> longest;
  for (const Trigger& trigger : triggers)
    if (Trigger& known = longest[WithLength(trigger, 0)]; trigger.length_ns >= known.length_ns) known = trigger;
  if (longest.empty()) return;
  for (const auto& [scale, today] : subject.scales) {
    if (table.Probes(AtScale(scale, today)).empty()) {
      want({table.With(AtScale(scale, today)), {}, model::TrialRole::kCapacity}, 1);
      continue;
    }
    const Capacity capacity = CapacityOf(table, scale);
    if (capacity.missing) want(*capacity.missing, 1);
    for (const auto& [kind, trigger] : longest) {
      double speed = 1;
      for (const int64_t rung : RungsBelow(capacity)) {
        if (table.IsOverloaded(AtScale(scale, rung))) break;
        const Trials& row = table.Row(AtScale(scale, rung), trigger);
        // The user has named the scale, which speaks for it as extra work does for a cost.
        if (SweepIn(row, trigger.length_ns) == nullptr)
          want({table.With(AtScale(scale, rung)), trigger}, kMoved * speed);
        const auto survived = std::ranges::find_if(row, [&](const Trial* one) {
          return one->outcome == Outcome::kRecovered && one->knocked_out.empty() &&
                 one->trigger.length_ns >= trigger.length_ns;
        });
        if (survived == row.end()) break;
        speed = subject.SpeedOf(**survived);
      }
    }
  }
}

model::ScaleSurvival SurvivalAt(const Table& table, const std::string& scale, int64_t today) {
  model::ScaleSurvival one{.name = scale, .today = today, .overloaded = CapacityOf(table, scale).fails};
  for (const int64_t value : ValuesIn(table.rows(), scale)) {
    if (table.IsOverloaded(AtScale(scale, value))) {
      if (one.overloaded == 0 || value < one.overloaded) one.overloaded = value;
      break;
    }
    const auto [survived, failed] = ToleranceOf(table, AtScale(scale, value), std::not_fn(&Trigger::IsNothing));
    if (failed) {
      one.tolerance.failed = failed;
      one.failed = value;
      break;
    }
    // A higher value must not hide a collapse.
    if (!survived || (one.tolerance.survived && one.tolerance.survived->stayed > 0)) continue;
    one.tolerance.survived = survived;
    one.survived = value;
  }
  return one;
}

std::string WhyNotRaised(const Table& table, const std::string& scale) {
  const Capacity capacity = CapacityOf(table, scale);
  if (capacity.today == 0 || capacity.missing) return "";
  const std::vector<int64_t> rungs = RungsBelow(capacity);
  const int64_t value = rungs.empty() ? std::max(capacity.today, capacity.fails) : rungs.front();
  for (const auto& [key, row] : rungs.empty() ? table.probes() : table.rows())
    if (const std::string& note = row.back()->note; key.first == AtScale(scale, value))
      return "at " + std::to_string(value) + ": " +
             (note.empty() ? "the system is not healthy without any trigger" : note.substr(0, note.find('\n')));
  return "";
}

}  // namespace csnake::soak
