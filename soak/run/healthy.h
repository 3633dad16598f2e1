// soak/run/healthy.h — what the healthy systems of each soak did, for the records of later ones.
//
// A fresh system rests for a few seconds before its trigger, and the rests of all systems of a soak are added up.
// Controls tell what comes later in a system's life. The work of a system with an added cost is compared with those
// without, and adds nothing. Each clock has its own totals.
// Threads: any, at once.
#pragma once

#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "model/trials/trial_record.h"
#include "soak/evidence/background.h"
#include "soak/judge/measures.h"

namespace csnake::soak {

// What a system is started with. A cost can be set and taken away while it runs.
inline model::SoakSetup WithoutCost(model::SoakSetup setup) {
  setup.condition = {.rate = setup.condition.rate, .scales = setup.condition.scales};
  return setup;
}

class Healthy {
 public:
  struct Totals {
    int64_t length_ns = 0;
    double health = 0;
    double health_values = 0;
    std::map<model::Fault, uint64_t> counts = {};
    double health_squares = 0;
  };
  struct Known {
    std::map<std::pair<model::SoakSetup, model::Clock>, Totals> totals = {};
    std::map<model::SoakSetup, std::set<model::Fault>> ordinary = {};
    std::map<std::pair<model::SoakSetup, model::Clock>, Background> backgrounds = {};
  };
  // One time in which a system was at rest.
  struct Rest {
    model::SoakSetup setup;
    Totals totals = {};
    bool is_first = false;  // Of its record.
    model::Clock clock = model::Clock::kReal;
  };

  Healthy() = default;
  // For a trial on another machine: it begins with For(), and its Added() go back to Add().
  explicit Healthy(Known known) : known_(std::move(known)), added_(std::in_place) {}
  Known For(const model::SoakSetup& setup) const;
  std::vector<Rest> Added() const;
  void Add(const Rest& rest);

  // The system of `record` was at rest in these looks.
  void Add(const model::TrialRecord& record, Span span);
  // These are no signs at any rate. A guard names them.
  void SetOrdinary(const model::SoakSetup& setup, std::set<model::Fault> faults);
  // Takes the background from the controls among these trials of `setup`.
  void Learn(const model::SoakSetup& setup, const Trials& trials);
  // Writes what is known of its soak into the record.
  // A trial that asks whether another rate is borne is compared with the soak as configured.
  void Fill(model::TrialRecord& record) const;

 private:
  mutable std::mutex mutex_;
  Known known_;
  std::optional<std::vector<Rest>> added_;
};

}  // namespace csnake::soak
