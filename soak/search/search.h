// soak/search/search.h — the search in one soak: which trials does it want now?
//
//   table.h => explore (stalls.h, costs.h, capacity.h) => outages.h => confirm and explain (follow.h) => shrink.h
//
// No step has a state that the trials do not give it, so to resume or to merge campaigns is to unite their trials. Pure.
#pragma once

#include <vector>

#include "soak/findings/outages.h"
#include "soak/follow/size.h"
#include "soak/search/required.h"
#include "soak/search/stalls.h"

namespace csnake::soak {

class SoakSearch {
 public:
  SoakSearch(Subject subject, const SweepOptions& options);
  void Add(const model::Trial* trial);     // It must outlive the search.
  void Remove(const model::Trial* trial);  // As Table::Remove().
  void Changed(const model::Trial& trial) { outages_.Add(trial); }
  void Require(model::TrialPlan scenario) { demands_.scenarios.push_back(std::move(scenario)); }
  void Surveyed(Survey survey);

  // Derives all that follows below anew.
  void Plan(const model::Catalogue& catalogue);
  const std::vector<Wanted>& wanted() const { return wanted_; }  // In their order.
  const std::vector<Distinct>& outages() const { return distinct_; }
  const std::vector<model::Trigger>& stalls() const { return demands_.stalls; }  // Of the required set.
  size_t left_out() const { return left_out_; }                                  // By `required_only`.
  bool waits_for_stalls() const { return waits_; }  // The search for a vulnerable state has not begun.

  Sized SizeOf(const Outage& outage) const;  // It stays open for an outage that needs no such check.

  const Subject& subject() const { return subject_; }
  const Table& table() const { return table_; }
  bool Searches() const;                        // For a vulnerable state.
  bool HasSwept() const { return has_swept_; }  // A trial of its sweep has a result, from this call or an earlier one.

 private:
  void ChooseFirstLoops();
  void WantUntriggered();
  void WantRepeats();
  void WantUnexplained(const model::Catalogue& catalogue);
  bool WasUnexplained(const Outage& outage) const;
  void WantRequired(std::vector<Required> required);
  void WantFollowUps(const Distinct& one);
  void WantShrunk(const Outage& outage);
  void WantConditions(const Searched& soak, std::span<const Required> required);
  bool VariesRate() const;

  Subject subject_;
  SweepOptions options_;
  Table table_;
  Outages outages_;
  Demands demands_;
  std::vector<const Reached*> first_;
  std::vector<Distinct> distinct_;
  std::vector<Wanted> wanted_;
  size_t left_out_ = 0;
  size_t sites_ = 0;  // Of the catalogue that the outages were followed up with.
  bool waits_ = false;
  bool has_swept_ = false;
};

}  // namespace csnake::soak
