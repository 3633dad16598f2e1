// campaign/known_rates.h — what healthy systems of a setup do, kept for the next one that is started.
//
//   Bands of a running system => Keep()        Of() => Bands of the next one
//
// After an outage the system is started anew. To learn its rates from nothing takes 24 windows each time; to see that
// it does what those before it did takes 5.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <mutex>
#include <vector>

#include "model/site.h"
#include "model/soak.h"

namespace csnake::campaign {

// Of one fault, in windows of equal width.
struct UsualRate {
  double mean = 0;  // Events in a window.
  double variance = 0;
  bool steady = false;  // It happened in each of at least kSteadyWindows.
};

struct UsualRates {
  size_t width = 1;    // Of a window, in looks.
  size_t windows = 0;  // That the rates were learnt from.
  std::vector<model::Fault> faults = {};
  std::vector<UsualRate> rates = {};  // Of `faults`, in their order.
};

// Threads: any, at once.
class KnownRates {
 public:
  // Null when no system of this setup has run.
  std::shared_ptr<const UsualRates> Of(const model::SoakSetup& setup) const {
    const std::scoped_lock lock(mutex_);
    const auto found = rates_.find(setup);
    return found == rates_.end() ? nullptr : found->second;
  }
  // Replaces what was known.
  void Keep(const model::SoakSetup& setup, UsualRates rates) {
    auto kept = std::make_shared<const UsualRates>(std::move(rates));
    const std::scoped_lock lock(mutex_);
    rates_[setup] = std::move(kept);
  }

 private:
  mutable std::mutex mutex_;
  std::map<model::SoakSetup, std::shared_ptr<const UsualRates>> rates_;
};

}  // namespace csnake::campaign
