// soak/sweep_log.h — notes how a sweep went in each soak, for the verdict (store/campaign/sweeps.h).
//
// Threads: one at a time.
#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include "model/trials/trial_record.h"
#include "soak/search/agenda.h"
#include "store/campaign/sweeps.h"

namespace csnake::soak {

class SweepLog {
 public:
  // Begins a sweep of `setups`. Errors: those of the store.
  static model::Result<SweepLog> Begin(std::span<const model::SoakSetup> setups, const SweepOptions& options,
                                       store::Campaign& campaign);

  const store::Sweep& SweepOf(const model::SoakSetup& setup) const { return entries_.at(setup).sweep; }
  // The store has the required set from now on, so that a sweep that is killed leaves the truth behind.
  // Errors: those of the store.
  model::Result<void> Started(const model::SoakSetup& setup, const Survey& survey, int64_t start_ns,
                              const Agenda& agenda, store::Campaign& campaign);
  void CutOff(const model::TrialPlan& plan);  // It joins the required set.
  void Reached(const model::TrialRecord& record);
  void Failed(const model::SoakSetup& setup, const std::string& why);
  // A soak that the sweep did not get to keeps what was stored about it. Errors: those of the store.
  model::Result<void> End(const Agenda& agenda, int systems, store::Campaign& campaign);

 private:
  struct Entry {
    store::Sweep sweep;
    bool started = false;
    bool changed = false;
  };
  model::Result<void> Write(store::Campaign& campaign);

  std::map<model::SoakSetup, Entry> entries_;
  bool triggers_ = false;  // False: it only counts false alarms.
  bool chosen_ = false;    // It is over chosen faults.
};

}  // namespace csnake::soak
