// runner/health/total_watch.h — tells a running total from a rate.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

namespace csnake::runner {

// A rate with any noise does not rise so often, and for so long after its warm-up, without falling once.
inline constexpr int kRisesOfTotal = 8;
inline constexpr int64_t kRiseOfTotalNs = 6'000'000'000;

// Notices a running total that is given as a rate: it would look healthier than before in every outage.
class TotalWatch {
 public:
  explicit TotalWatch(int64_t warmup_ns) : warmup_ns_(warmup_ns) {}

  bool IsTotal(double value, int64_t at_ns) {
    if (!first_ns_) first_ns_ = at_ns;
    fell_ = fell_ || value < last_;
    if (!fell_ && value > last_ && at_ns - *first_ns_ >= warmup_ns_) rises_.emplace_back(at_ns, value);
    last_ = value;
    if (fell_ || std::ssize(rises_) < kRisesOfTotal || rises_.back().first - rises_[0].first < kRiseOfTotalNs)
      return false;
    // A rate that settles rises less and less; a total keeps its pace.
    const size_t middle = rises_.size() / 2;
    return Slope(middle, rises_.size() - 1) > 0.75 * Slope(0, middle);
  }

 private:
  double Slope(size_t from, size_t to) const {
    return (rises_[to].second - rises_[from].second) / static_cast<double>(rises_[to].first - rises_[from].first + 1);
  }

  int64_t warmup_ns_;
  std::optional<int64_t> first_ns_;
  double last_ = 0;
  bool fell_ = false;
  std::vector<std::pair<int64_t, double>> rises_;
};

}  // namespace csnake::runner
