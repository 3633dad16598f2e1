// campaign/rate_log.h — how often every fault occurred in a running system, look by look.
//
//   runner::Soak::Now(), every 100 ms => RateLog => bands.h, judge.h
//
// Between two looks a and b lies the time in which Count(fault, a, b) events happened, in all processes together.
// Threads: one at a time. Cost: 16 bytes for each fault and look that is kept.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <vector>

#include "model/run.h"
#include "model/site.h"
#include "runner/soak.h"

namespace csnake::campaign {

class RateLog {
 public:
  explicit RateLog(const model::Catalogue& catalogue) : catalogue_(&catalogue) {}

  // Faults that healthy systems reach, before the first look: they are the first of faults(), in this order.
  void Expect(const std::vector<model::Fault>& faults);
  void Add(const runner::SoakState& state);

  // Looks are numbered from 0; old ones are forgotten.
  size_t first() const { return forgotten_; }
  size_t end() const { return forgotten_ + looks_.size(); }
  int64_t TimeAt(size_t look) const { return looks_[look - forgotten_].at_ns; }
  // 0 when the soak has fallen silent: its last word was healthy, but it hangs.
  std::optional<double> HealthAt(size_t look) const { return looks_[look - forgotten_].health; }

  // Whether it is a case of a condition that is handled (model/timeouts.h).
  bool IsHandledCase(size_t fault) const;

  // Everything that was reached, occurred or not; new ones come at the end.
  const std::vector<model::Fault>& faults() const { return faults_; }
  double Count(size_t fault, size_t begin, size_t end) const {
    return static_cast<double>(At(fault, end).count - At(fault, begin).count);
  }
  // Of a loop: seconds a second that were spent in it, which is how many threads were in it on average. 0 for no time.
  double Occupancy(size_t fault, size_t begin, size_t end) const;

 private:
  struct Total {
    uint64_t count = 0;
    uint64_t time_ns = 0;
  };
  struct Look {
    int64_t at_ns = 0;
    std::optional<double> health;
    std::vector<Total> totals;  // Of the faults known then.
  };
  Total At(size_t fault, size_t look) const {
    const Look& one = looks_[look - forgotten_];
    return fault < one.totals.size() ? one.totals[fault] : Total{};
  }

  const model::Catalogue* catalogue_;
  std::vector<model::Fault> faults_;
  // Absent index: no fault, such as a watched branch.
  std::map<std::pair<model::SiteId, uint8_t>, std::optional<size_t>> index_;
  std::deque<Look> looks_;
  size_t forgotten_ = 0;
  int64_t health_at_ns_ = 0;
  int64_t health_gap_ns_ = 0;  // The longest between two signs of health.
};

}  // namespace csnake::campaign
