// model/disturb/production.h — the condition of an outage in figures that hold on other machines, and how ordinary it is there.
//
// A soak has little data and load, so the search slows a resource instead. What carries over to production is the length
// of a recovery, or the utilisation of that resource. Pure.
#pragma once

#include <optional>
#include <utility>

#include "model/trials/soak.h"

namespace csnake::disturb {

// All figures are those of the lowest level that stayed down. 0: it does not apply, or is not known.
struct Production {
  double iterations = 0;   // Of the slowed work in one recovery,
  double recovery_ns = 0;  // and what they take together.
  double utilisation = 0;  // Under steady load, as a share of the capacity.
  double each_ns = 0;      // What one iteration took in the trials,
  double ordinary_ns = 0;  // and what it takes on an ordinary device. Of code and processors: today.
  double distance = 0;     // So many times what is ordinary in production.
  bool is_upper_bound = false;

  // So many times the work takes as long at the ordinary speed. No trial has shown that.
  double Times() const { return ordinary_ns > 0 ? each_ns / ordinary_ns : 0; }
};

std::optional<Production> ProductionOf(const model::Confirmation& outage);  // Absent: it needs no condition.

// The classes, in their order: outages that a system of real size has shown, those that were not checked at a larger size,
// those that disappear there, and notes. Within a class the distance decides, and outages without a condition come first.
std::pair<int, double> RankInProduction(const model::Confirmation& outage);

// The page cache in front of a slowed disk (model/disturb/disk.h).
struct PageCache {
  double bytes = 0;        // In the trials.
  double dirty_bytes = 0;  // The same.
  double times = 0;        // Both are so many times larger in production, as the data is.
};
std::optional<PageCache> PageCacheOf(const model::Condition& condition);  // Absent: it slows no reads or writes.

}  // namespace csnake::disturb
