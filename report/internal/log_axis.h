// report/internal/log_axis.h — an axis for values that span orders of magnitude.
#pragma once

#include <algorithm>
#include <cmath>
#include <vector>

namespace csnake::report {

class LogAxis {
 public:
  void Add(double value) {
    if (value <= 0) {
      has_zero_ = true;
      return;
    }
    least_ = most_ == 0 ? value : std::min(least_, value);
    most_ = std::max(most_, value);
  }

  // From 0 to 1, for a value between those that were added. Zero has no logarithm, so it gets a place of its own.
  double PlaceOf(double value) const {
    constexpr double kBehindZero = 0.2;
    if (value <= 0) return 0;
    if (least_ == most_) return has_zero_ ? 1 : 0.5;
    const double begin = has_zero_ ? kBehindZero : 0;
    return begin + ((1 - begin) * std::log(value / least_) / std::log(most_ / least_));
  }

  // Round values in ascending order; the two ends where the axis is too short for two round ones.
  std::vector<double> Ticks() const {
    constexpr double kDecadesOnlyFrom = 300;
    std::vector<double> ticks;
    if (most_ > 0) {
      for (auto power = std::lround(std::floor(std::log10(least_))); std::pow(10.0, power) <= most_; ++power)
        for (const int step : {1, 2, 5})
          if (const double tick = step * std::pow(10.0, power);
              tick >= least_ && tick <= most_ && (step == 1 || most_ < kDecadesOnlyFrom * least_))
            ticks.push_back(tick);
      if (ticks.size() < 2) ticks = least_ == most_ ? std::vector{least_} : std::vector{least_, most_};
    }
    if (has_zero_) ticks.insert(ticks.begin(), 0);
    return ticks;
  }

 private:
  double least_ = 0;  // Of the values above 0.
  double most_ = 0;
  bool has_zero_ = false;
};

}  // namespace csnake::report
