// soak/search/costs.h — explores what happens when one loop is slower: which loop, at which rate, after which trigger?
//
//   the extra work that each trigger gave each loop => a cost that rises until the system is overloaded
//     => that trigger just below => higher if it recovers, lower if it is unhealthy without the trigger
//
// A loop can sustain an outage only if a failure gives it more work, so that is its promise. Each recovery under a
// cost lowers it, and a slow one lowers it least. Pure.
#pragma once

#include <map>
#include <vector>

#include "soak/search/stalls.h"

namespace csnake::soak {

// The trials as configured that gave each loop most work for their length.
class Feeders {
 public:
  struct Feeder {
    const model::Trial* trial = nullptr;
    model::ExtraWork work;
    // It hardly runs in health, so no ramp could tell a capacity. Few iterations do not grow with the data.
    bool IsOfRecovery() const;
    // Of a loop that runs in health: how often the trigger has doubled the work that it has in that time.
    double Gain() const;
  };

  void Add(const model::Trial& trial);                                             // It must outlive this.
  const std::map<model::Fault, std::vector<Feeder>>& all() const { return all_; }  // The best come first.

 private:
  std::map<model::Fault, std::vector<Feeder>> all_;
};

// Adds the next trial of each loop. `first`: FirstLoops().
void WantCosts(const model::Catalogue& catalogue, const Subject& subject, const Table& table,
               const SweepOptions& options, const Feeders& feeders, std::span<const Reached* const> first,
               std::vector<Wanted>& wanted);

}  // namespace csnake::soak
