// campaign/bands.h — how far every rate moves when nothing happens to the system.
//
//   RateLog + quiet spans => windows of equal width => mean and variance => the most and least
//     that n windows usually have
//   (+ known_rates.h, of systems that ran before)
//
// Pure. A count over n windows with mean m and variance v each is expected at n m with variance n v (1 + n / N): the
// first part is its own noise, the second that of a mean that N windows tell. Counts are at least as noisy as a Poisson
// process, and what was never seen in N windows may come once in N.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "campaign/known_rates.h"
#include "campaign/rate_log.h"

namespace csnake::campaign {

// Looks [begin, end].
struct Span {
  size_t begin = 0;
  size_t end = 0;

  size_t length() const { return end - begin; }
};

class Bands {
 public:
  // The newest windows of `width` looks within the spans, at most kQuietWindows. What is missing to that number comes
  // from `before`, if there is any: its width must be the same, and the log begin with its faults (RateLog::Expect).
  Bands(const RateLog& log, std::span<const Span> quiet, size_t width, const UsualRates* before = nullptr);

  size_t width() const { return width_; }
  size_t windows() const { return windows_; }
  // Events in a window; 0 for a fault that is new since.
  double Mean(size_t fault) const { return fault < usual_.size() ? usual_[fault].mean : 0; }
  double Most(size_t fault, double windows) const;   // Of so many windows together.
  double Least(size_t fault, double windows) const;  // >= 0.
  // Whether it happened in each window: what comes in bursts has not stopped when it does not come for a while.
  bool Steady(size_t fault) const { return fault < usual_.size() && usual_[fault].steady; }
  // Whether the work of the system is regular in windows of this width: half of the loops that turn are.
  bool Regular(const RateLog& log) const;
  UsualRates ToKeep(const RateLog& log) const;

 private:
  double Deviation(size_t fault, double windows) const;

  size_t width_;
  size_t windows_ = 0;
  std::vector<UsualRate> usual_;
};

}  // namespace csnake::campaign
