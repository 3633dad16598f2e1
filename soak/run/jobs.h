// soak/run/jobs.h — how many systems may run at once?
//
// In simulated time each has a core. In real time a system that is down takes several times the processor time of a
// healthy one, and on a saturated machine its neighbours tip over without a trigger. So there the number follows what
// the latest trials of each soak asked for, its controls apart. Pure.
#pragma once

#include <algorithm>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <utility>

#include "model/trials/trial_record.h"

namespace csnake::soak {

// Of one system after the other: it asked for so much processor time in so much time. What it waited for counts, or
// starved systems would seem small, and more of them would be started.
struct Usage {
  int64_t cpu_ns = 0;
  int64_t wall_ns = 0;

  void Add(const model::TrialLook& look) {
    cpu_ns += look.cpu_ns + look.longest_wait_ns;
    wall_ns += look.length_ns;
  }
};

class Jobs {
 public:
  // `most` bounds the number whatever the processors can take; 0: no bound. `fixed`: the user has chosen `most`.
  explicit Jobs(double cores, int most = 0, bool fixed = false)
      : cores_(cores), most_(most > 0 ? most : std::numeric_limits<int>::max()), fixed_(fixed) {}

  void Add(const model::TrialPlan& plan, Usage usage);
  // The trial began when `allowed` systems could run, and was starved while `running` did.
  void Starved(const model::TrialPlan& plan, int allowed, int running);

  // Systems like that of `plan` on one machine; at least 1. Unless the number is fixed, it is 1 in real time until
  // something was added.
  int Allowed(const model::TrialPlan& plan) const { return static_cast<int>(Room(plan)); }
  // The same before it is rounded down. What a system that is down leaves may still hold a control.
  double Room(const model::TrialPlan& plan) const;
  int AllowedAtMost(model::Clock first) const;  // Of any soak. `first`: the clock that each tries first.
  // Whether it may run beside so many others after all, since they leave these cores unused (spare.h).
  bool Fits(const model::TrialPlan& plan, int running, double spare) const;

 private:
  struct Need {
    double cores = 0;  // Of one system: a moving average over time.
    int64_t seen_ns = 0;
    model::Clock clock = model::Clock::kSimulated;  // On which it was measured.
  };

  double CoresOf(const Need& need) const;  // In real time.
  double InRealTime(double each) const;
  int InSimulatedTime() const { return fixed_ ? most_ : std::clamp(static_cast<int>(cores_), 1, most_); }

  double cores_;
  int most_;
  bool fixed_;
  std::map<std::pair<model::SoakSetup, bool>, Need> needs_;  // By soak, and whether it is of a control.
  // The cores that a trigger asks for whose trial has starved. The quiet trials of its soak hide them in the mean.
  std::map<std::pair<model::SoakSetup, model::Trigger>, double> storms_;
  // How many times as much a system has taken in real time as in simulated time, at most. It depends on the machine.
  std::optional<double> dearer_;
  double fed_ = std::numeric_limits<double>::infinity();
};

}  // namespace csnake::soak
