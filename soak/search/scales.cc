#include "soak/search/scales.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "soak/judge/levels.h"
#include "soak/tolerance.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Bound;
using model::Condition;
using model::Outcome;
using model::Trial;
using model::Trigger;

// Of today's value. It leaves the room of kStrain above three rungs. Much more could take all the machine's memory.
constexpr int64_t kMostScale = 80;

Condition At(const std::string& scale, int64_t value) { return {.scales = {{scale, value}}}; }

// Those at which nothing else differs from the soak as configured.
std::set<int64_t> ValuesIn(const Table::Rows& rows, const std::string& scale) {
  const Knob knob(At(scale, 1), 0);
  std::set<int64_t> values;
  for (const auto& [key, row] : rows)
    if (!key.first.IsNone() && knob.Reaches(key.first)) values.insert(knob.Of(key.first));
  return values;
}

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

Capacity CapacityOf(const Table& table, const std::string& scale) {
  const std::set<int64_t> values = ValuesIn(table.probes(), scale);
  if (values.empty()) return {};
  const int64_t today = *values.begin();
  const Trials& bases = table.Probes(At(scale, today));
  const auto load = [](const Trial& probe) {
    return probe.outcome == Outcome::kRecovered && probe.borne ? probe.borne->load : 0;
  };
  if (bases.empty() || load(*bases.front()) == 0) return {.today = today};
  // Nothing says whether health follows this scale, so it only must not fall.
  return CapacityOf(table, At(scale, today), today, kMostScale, [&](const Trial& probe) -> std::optional<Bound> {
    const std::optional<model::Borne>& base = bases.front()->borne;
    if (base && probe.borne && load(probe) >= kHealthBack * base->load && !ReportsLate(*probe.borne, *base))
      return std::nullopt;
    return probe.borne && probe.borne->bound == Bound::kMachine ? Bound::kMachine : Bound::kSystem;
  });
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
    if (table.Probes(At(scale, today)).empty()) {
      want({table.With(At(scale, today)), {}, model::TrialRole::kCapacity}, 1);
      continue;
    }
    const Capacity capacity = CapacityOf(table, scale);
    if (capacity.missing) want(*capacity.missing, 1);
    for (const auto& [kind, trigger] : longest) {
      double speed = 1;
      for (const int64_t rung : RungsBelow(capacity)) {
        if (table.IsOverloaded(At(scale, rung))) break;
        const Trials& row = table.Row(At(scale, rung), trigger);
        // The user has named the scale, which speaks for it as extra work does for a cost.
        if (SweepIn(row, trigger.length_ns) == nullptr) want({table.With(At(scale, rung)), trigger}, kMoved * speed);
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
    if (table.IsOverloaded(At(scale, value))) {
      if (one.overloaded == 0 || value < one.overloaded) one.overloaded = value;
      break;
    }
    const auto [survived, failed] = ToleranceOf(table, At(scale, value), std::not_fn(&Trigger::IsNothing));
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
    if (const std::string& note = row.back()->note; key.first == At(scale, value))
      return "at " + std::to_string(value) + ": " +
             (note.empty() ? "the system is not healthy without any trigger" : note.substr(0, note.find('\n')));
  return "";
}

}  // namespace csnake::soak
