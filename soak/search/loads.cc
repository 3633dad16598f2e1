#include "soak/search/loads.h"

#include <algorithm>
#include <map>

#include "soak/axes/climb.h"
#include "soak/judge/levels.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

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

void WantRates(const Searched& soak, std::span<const model::Trigger> triggers, std::vector<Wanted>& wanted) {
  const Table& table = soak.table;
  const Capacity capacity = CapacityOf(table);
  if (capacity.missing) return wanted.push_back(soak.Explore(*capacity.missing, Priority::kRest));
  const auto near = [](double rate) { return std::vector{RoundDown(kStrain * rate)}; };
  for (const Trigger& trigger : triggers)
    if (const auto rung = Climb(table, {Axis::Knob::kRate, {{}, trigger}, capacity.today}, capacity.rate, near);
        rung && capacity.rate > 0)
      wanted.push_back(soak.Explore(rung->plan, Priority::kRest));
}

// The user has named the scale, which speaks for it as extra work does for a cost.
void WantScales(const Searched& soak, std::span<const Trigger> triggers, std::vector<Wanted>& wanted) {
  const Table& table = soak.table;
  const auto want = [&](const model::TrialPlan& plan) { wanted.push_back(soak.Explore(plan, Priority::kLikely)); };
  std::map<Trigger, Trigger> longest;
  for (const Trigger& trigger : triggers)
    if (Trigger& known = longest[WithLength(trigger, 0)]; trigger.length_ns >= known.length_ns) known = trigger;
  if (longest.empty()) return;
  for (const auto& [scale, today] : soak.subject.scales) {
    if (table.Probes(AtScale(scale, today)).empty()) {
      want({table.With(AtScale(scale, today)), {}, model::TrialRole::kCapacity});
      continue;
    }
    const Capacity capacity = CapacityOf(table, scale);
    for (const auto& [kind, trigger] : longest)
      if (const auto rung = Climb(table, {Axis::Knob::kScale, {AtScale(scale, today), trigger}, today}, capacity.rate,
                                  [&](double) { return RungsBelow(capacity); }))
        want(rung->plan);
    if (capacity.missing) want(*capacity.missing);
  }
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
