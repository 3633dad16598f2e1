#include "soak/search_notes.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "soak/capacity.h"

namespace csnake::soak {
namespace {

using model::Bound;
using model::Outcome;
using model::Trial;

const char* WhatEnded(Bound bound) {
  if (bound == Bound::kMachine) return "the machine gave up first, so the system may bear more";
  if (bound == Bound::kLoadTool) return "the load tool gave up first, or waits for answers";
  return bound == Bound::kNone ? "no higher rate is tried" : "that is the system's capacity";
}

void AddCosts(const Family& family, std::vector<std::string>& notes) {
  std::set<model::Fault> tried;
  for (const auto& [condition, trials] : family.under())
    if (condition.slowed &&
        std::ranges::any_of(trials, [](const Trial* one) { return one->outcome != Outcome::kNotMade; }))
      tried.insert(*condition.slowed);
  if (!tried.empty())
    notes.push_back(
        fmt::format("{} loop{} had an added cost and a trigger", tried.size(), tried.size() == 1 ? " has" : "s have"));
  const auto failed = [](const Trial* one) {
    return one->trigger.fault && one->outcome == Outcome::kNotMade && !one->is_void;
  };
  if (const auto first = std::ranges::find_if(family.capacity(), failed); first != family.capacity().end())
    notes.push_back(fmt::format("no cost could be added in {} of its loops; of the first: {}",
                                std::ranges::count_if(family.capacity(), failed), (*first)->note));
}

}  // namespace

std::vector<std::string> SearchNotes(const Family& family) {
  std::vector<std::string> notes;
  if (const Capacity capacity = CapacityOf(family); capacity.rate > 0 && !capacity.missing)
    notes.push_back(fmt::format("it carries a rate of {} (today {}); {}", capacity.rate, capacity.today,
                                WhatEnded(capacity.bound)));
  AddCosts(family, notes);
  for (const Trial* probe : family.capacity())
    if (probe->trigger.IsNothing() && probe->outcome == Outcome::kNotMade && probe->setup.condition.clock_factor > 1)
      notes.push_back(fmt::format("its clocks cannot run {} times faster: {}", probe->setup.condition.clock_factor,
                                  probe->note.substr(0, probe->note.find('\n'))));
  return notes;
}

}  // namespace csnake::soak
