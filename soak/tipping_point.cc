#include "soak/tipping_point.h"

#include <algorithm>
#include <cmath>

#include "soak/tuning.h"

namespace csnake::soak {

void TippingPoint::Add(int64_t length_ns, bool stayed) {
  ++trials_;
  ++(stayed ? tried_[length_ns].stayed : tried_[length_ns].recovered);
}

int64_t TippingPoint::recovered_ns() const {
  int64_t longest = 0;
  for (const auto& [length, tried] : tried_) {
    if (tried.stayed > 0) break;
    longest = length;
  }
  return longest;
}

int64_t TippingPoint::stayed_ns() const {
  int64_t shortest = 0;
  for (auto it = tried_.rbegin(); it != tried_.rend() && it->second.recovered == 0; ++it) shortest = it->first;
  return shortest;
}

std::optional<int64_t> TippingPoint::Next() const {
  if (trials_ >= kTippingTrials || tried_.empty()) return std::nullopt;
  const int64_t low = recovered_ns(), high = stayed_ns();
  if (high == 0) return 2 * tried_.rbegin()->first;  // Even the longest recovered once.
  if (low == 0) {
    const int64_t shortest = tried_.begin()->first;
    if (shortest > kShortestNs) return std::max(kShortestNs, shortest / 3);
  } else {
    // Between the two may be lengths with both results.
    const auto above = tried_.upper_bound(low);
    const auto below = std::prev(tried_.lower_bound(high));
    for (const auto& [from, to] : {std::pair(low, above->first), std::pair(below->first, high)})
      if (static_cast<double>(to) > kTippingRatio * static_cast<double>(from))
        return static_cast<int64_t>(std::sqrt(static_cast<double>(from) * static_cast<double>(to)));
  }
  if (low > 0 && tried_.at(low).recovered < kFresh) return low;
  if (tried_.at(high).stayed < kFresh) return high;
  return std::nullopt;
}

}  // namespace csnake::soak
