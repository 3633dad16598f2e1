// soak/search/costs.h — explores what happens when one loop is slower: which loop, at which rate, after which trigger?
//
//   the extra work from each trigger and forced check => a cost that rises until the system is overloaded
//     => that trigger just below => higher if it recovers, lower if it is unhealthy without the trigger
//
// A loop can sustain an outage only if a failure gives it more work, so that is its promise. A recovery under a
// cost lowers it, and a near miss raises it. Pure.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <vector>

#include "soak/search/stalls.h"

namespace csnake::soak {

// A trial as configured, and the extra work that it gave one loop.
struct Feeder {
  const model::Trial* trial = nullptr;
  model::ExtraWork work;

  // The loop hardly runs in health, so no ramp could tell a capacity. Few iterations do not grow with the data.
  bool IsOfRecovery() const;
  double Gain() const;  // Of a loop that runs in health: how often the trigger has doubled its work in that time.
};

class Costs {
 public:
  void Add(const model::Trial& trial);  // It must outlive this.
  void Forget() { next_.clear(); }      // After a change of the catalogue, the survey or the first stalls.

  // Adds the next trial of each loop. `first`: FirstLoops().
  void Want(const model::Catalogue& catalogue, const Subject& subject, const Table& table, const SweepOptions& options,
            std::span<const Reached* const> first, std::vector<Wanted>& wanted);

 private:
  std::map<model::Fault, std::vector<Feeder>> feeders_;  // The best few of each loop.
  std::set<model::Fault> fed_;  // By a forced check. The ramp of one moves the others back (feedback.h).
  std::map<model::Fault, std::optional<Wanted>> next_;  // Of the loops that have had no trial since.
};

}  // namespace csnake::soak
