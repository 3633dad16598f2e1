// soak/findings/outages.h — the outages that the trials of one soak show, each once.
//
//   rows in which a system did not come back => those that no other stands for => follow.h
//
// A row is followed up anew only when a further trial may bear on it. Pure.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "soak/follow/follow.h"

namespace csnake::soak {

struct Distinct {
  const Outage* outage = nullptr;
  Trials others = {};  // One trial for each other row that shows the same.
  Trials cured = {};   // The same of the rows in which a knock-out of its line has prevented the outage too.
  // Some of `others` have further failures. A knock-out of this outage's line tells whether they hide another one.
  std::vector<model::TrialPlan> checks = {};
  // Those of its search. Of lines that prevent it only together, one that no earlier outage has comes first.
  std::vector<model::Prevention> lines = {};
};

class Outages {
 public:
  // `stitched`: the faults of stitched cycles.
  explicit Outages(std::vector<model::Fault> stitched) : leads_{std::move(stitched)} {}
  explicit Outages(const Table& table);                     // With all of its trials.
  void Add(const Table& table, const model::Trial& trial);  // The table has it already.
  void Forget();                                            // What was concluded with another catalogue or clock.

  // Those of the soak as configured come first. The result is valid until the next call of any function.
  std::vector<Distinct> All(const model::Catalogue& catalogue, const Table& table, model::Clock fastest);

 private:
  struct Candidate {
    Trials seen = {};
    std::vector<model::Fault> failures = {};  // Of the first of them, without the ordinary ones.
    bool is_begun = false;
    std::optional<Outage> outage = {};
  };

  void Renew(const Table& table, const Table::Key& key);

  Leads leads_;
  // A lost process is a candidate of its own: a long stall may kill what a short one only overloads.
  std::map<std::pair<Table::Key, bool>, Candidate> candidates_;
};

// Whether the strongest amplifier of `outage` is no amplifier or line of `known`, or has other callers or other work there.
bool AmplifiesOtherLoop(const model::Catalogue& catalogue, const Outage& outage, const Distinct& known);

// Whether health stayed down and the slowed loop has more to do, or one of the two; from 0 to 2. The signs of a server
// without hooks count as health, and so does a recovery that never ends: both are far above all that it does by itself.
size_t SignsOf(const model::Trial& trial);

// Errors are tried after the stalls, so those have not led to it, and it says nothing about them under a condition.
bool NeedsInjectedError(const Outage& outage);

}  // namespace csnake::soak
