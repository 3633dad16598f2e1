// soak/run/jobs.h — how many systems may run at once?
//
// In simulated time each has a core. In real time a system that is down takes several times the processor time of a
// healthy one, and on a saturated machine its neighbours tip over without a trigger. So there the number follows what
// the latest trials asked for. Pure.
#pragma once

#include <algorithm>
#include <cstdint>
#include <limits>

#include "model/trial_record.h"
#include "soak/tuning.h"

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

  void Add(Usage usage) {
    if (usage.wall_ns <= 0) return;
    seen_ns_ = std::min(seen_ns_, kUsageNs) + usage.wall_ns;
    each_ += (static_cast<double>(usage.cpu_ns) - each_ * static_cast<double>(usage.wall_ns)) /
             static_cast<double>(seen_ns_);
    // The machine may have been busy for a while only: one more system is allowed for each kUsageNs without starvation.
    fed_ += static_cast<double>(usage.wall_ns) / static_cast<double>(kUsageNs) / fed_;
  }
  // A trial was starved while so many systems ran.
  void Starved(int running) { fed_ = std::max(1, std::min(Allowed(), running) - 1); }
  // In real time. At least 1. Unless the number is fixed, it is 1 until something was added.
  int Allowed() const {
    const double fit = fixed_          ? most_
                       : seen_ns_ == 0 ? 1
                                       : kProcessorShare * cores_ / std::max(kLeastProcessors, each_);
    return std::max(1, static_cast<int>(std::min({fit, fed_, static_cast<double>(most_)})));
  }
  int AllowedOn(model::Clock clock) const {
    if (clock == model::Clock::kReal) return Allowed();
    return fixed_ ? most_ : std::clamp(static_cast<int>(cores_), 1, most_);
  }
  // Of a machine: what so many systems take.
  double ShareOf(int simulated, int real) const {
    return static_cast<double>(simulated) / AllowedOn(model::Clock::kSimulated) + static_cast<double>(real) / Allowed();
  }

 private:
  double cores_;
  int most_;
  bool fixed_;
  double each_ = 0;  // Cores of one system: a moving average over time.
  double fed_ = std::numeric_limits<double>::infinity();
  int64_t seen_ns_ = 0;
};

}  // namespace csnake::soak
