// campaign/jobs.h — how many systems may run at once?
//
// A system that is down takes several times the processor time of a healthy one, and on a saturated machine its
// neighbours tip over without a trigger. So the number follows what the latest trials took. Pure.
#pragma once

#include <algorithm>
#include <cstdint>

#include "campaign/tuning.h"

namespace csnake::campaign {

// Of one system after the other: so much processor time in so much time.
struct Usage {
  int64_t cpu_ns = 0;
  int64_t wall_ns = 0;
};

class Jobs {
 public:
  // `most` bounds the number whatever the processors can take; 0: no bound.
  explicit Jobs(double cores, int most = 0) : cores_(cores), most_(most) {}

  void Add(Usage usage) {
    if (usage.wall_ns <= 0) return;
    seen_ns_ = std::min(seen_ns_, kUsageNs) + usage.wall_ns;
    each_ += (static_cast<double>(usage.cpu_ns) - each_ * static_cast<double>(usage.wall_ns)) /
             static_cast<double>(seen_ns_);
  }
  // At least 1, and 1 until something was added.
  int Allowed() const {
    if (seen_ns_ == 0) return 1;
    const int fit = std::max(1, static_cast<int>(kProcessorShare * cores_ / std::max(kLeastProcessors, each_)));
    return most_ > 0 ? std::min(fit, most_) : fit;
  }

 private:
  double cores_;
  int most_;
  double each_ = 0;  // Cores of one system: a moving average over time.
  int64_t seen_ns_ = 0;
};

}  // namespace csnake::campaign
