// fca/profile.h — the runs of one workload without a fault, as what its experiments are measured against.
#pragma once

#include <array>
#include <deque>
#include <optional>
#include <span>
#include <vector>

#include "fca/growth.h"

namespace csnake::fca {

// A unit in the profile.
struct Plain {
  Pace pace;
  std::vector<double> amounts;  // One per run.
  double most = 0;
};

// What the first run of an experiment says about a loop of the profile, when it lasted longer.
struct UnitStretch {
  UnitId unit = 0;
  Stretch stretch;
};

// All runs are added before the first question.
class Profile {
 public:
  Profile(const Tables& tables, Summarizer& summarizer) : tables_(tables), summarizer_(summarizer) {}

  void Add(RunSummary run);
  std::span<const RunSummary> runs() const { return runs_; }
  const OutcomeCounts& outcomes() const { return outcomes_; }

  // `by_clock`: what IsClockDriven() tells of the unit.
  const Plain& Of(UnitId unit, std::optional<bool> by_clock);
  // The values that `by_clock` may take, until all experiments are known.
  std::span<const std::optional<bool>> DriversOf(UnitId unit) const;
  // No count up to this one exceeds the profile or is worth a test, whatever drives the unit.
  double FloorOf(UnitId unit);
  // Whether a count of the unit is an occurrence. Absent: its condition was not evaluated here, and the profiles of
  // the other workloads decide.
  std::optional<bool> IsOccurrence(UnitId unit) const;
  // Nothing for a run that is not longer, and nothing of the loop that it delays.
  std::vector<UnitStretch> StretchesOf(const RunSummary& run, model::SiteId injected) const;

 private:
  struct Known {
    std::array<std::optional<Plain>, 3> plain;  // For each of the drivers.
    std::optional<double> floor;
  };
  struct Loop {
    double iterations = 0;
    double active_ns = 0;
  };

  Known& KnownOf(UnitId unit);

  const Tables& tables_;
  Summarizer& summarizer_;
  std::vector<RunSummary> runs_;
  OutcomeCounts outcomes_;
  std::map<UnitId, Loop> loops_;  // Sums over the runs,
  double length_ns_ = 0;          // as this is.
  std::deque<Known> known_;       // By unit; it grows without moving them.
};

}  // namespace csnake::fca
