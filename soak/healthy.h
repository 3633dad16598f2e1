// soak/healthy.h — what the healthy systems of each soak did, for the records of later ones.
//
// A fresh system rests for a few seconds before its trigger. That is too short to know what a healthy system has now
// and then, so the time at rest of all systems of a soak is added up. A system with an added cost is compared with those
// without, and adds nothing.
// Threads: any, at once.
#pragma once

#include <cstdint>
#include <map>
#include <mutex>
#include <set>

#include "model/trial_record.h"
#include "soak/chores.h"
#include "soak/measures.h"

namespace csnake::soak {

class Healthy {
 public:
  // The system of `record` was at rest in these looks.
  void Add(const model::TrialRecord& record, Span span);
  // Controls show these (trials.h).
  void SetOrdinary(const model::SoakSetup& setup, std::set<model::Fault> faults);
  // Takes the ordinary failures and the chores from the controls among these trials of `setup`.
  void Learn(const model::SoakSetup& setup, const Trials& trials);
  // Writes what is known of its soak into the record.
  // A trial that asks whether another rate or faster clocks are borne is compared with the soak as configured.
  void Fill(model::TrialRecord& record) const;

 private:
  struct Totals {
    int64_t length_ns = 0;
    double health = 0;
    double health_values = 0;
    std::map<model::Fault, uint64_t> counts = {};
  };

  mutable std::mutex mutex_;
  std::map<model::SoakSetup, Totals> totals_;
  std::map<model::SoakSetup, std::set<model::Fault>> ordinary_;
  std::map<model::SoakSetup, Chores> chores_;
};

}  // namespace csnake::soak
