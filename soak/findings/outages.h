// soak/findings/outages.h — the outages that the trials of one soak show, each once.
//
//   rows in which a system did not come back => follow/follow.h => grouping.h
//
// A row is followed up anew only when a further trial may bear on it. Pure.
#pragma once

#include <map>
#include <vector>

#include "soak/findings/grouping.h"

namespace csnake::soak {

class Outages {
 public:
  void Add(const model::Trial& trial);  // For each trial that the table gets after the first call of All().
  void Forget() { rows_.clear(); }      // What was concluded with another catalogue or clock.

  // The outages of the soak as configured come first. The result is valid until the next call of any function.
  std::vector<Distinct> All(const model::Catalogue& catalogue, const Table& table, model::Clock fastest);

 private:
  std::map<const Table::Key*, std::vector<Outage>> rows_;
};

// Whether it has lost a process, or its service level is not back.
bool HasCollapsed(const model::Trial& trial);

// Whether health stayed down and the slowed loop has more to do, or one of the two; from 0 to 2. The signs of a server
// without hooks count as health, and so does a recovery that never ends: both are far above all that it does by itself.
size_t SignsOf(const model::Trial& trial);

}  // namespace csnake::soak
