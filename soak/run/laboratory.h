// soak/run/laboratory.h — makes instances with one outage, and says for how long each is observed.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <vector>

#include "soak/diagnose/cases.h"
#include "soak/run/instance.h"

namespace csnake::soak {

// Threads: any, at once. Errors: those of Instance.
class Laboratory {
 public:
  // `world` starts traced instances. All arguments must outlive it.
  Laboratory(const config::Config& config, const World& world, const std::atomic<int>& stop, const Case& outage);

  // An instance after this trigger. It is kept apart from the search, whose idea of health it would blur.
  model::Result<std::unique_ptr<Instance>> Open(const model::Trigger& trigger);
  // An instance that has been down for this long since the outage's trigger. An outage may strike only some instances, so
  // several are tried. Null: all of them recovered.
  model::Result<std::unique_ptr<Instance>> OpenFailed(int64_t down_ns);
  // From now on, OpenFailed() lifts the stress of its instance. No other call may run meanwhile.
  void WorkWithoutStress() { lifts_stress_ = true; }
  bool lifts_stress() const { return lifts_stress_; }
  // Whether it is still down so long after the beginning of its window. One that recovers is observed until it is calm.
  model::Result<bool> StaysDown(Instance& instance, int64_t length_ns);
  // The recovery times of the instances that StaysDown() has seen to come back. None of them was treated.
  std::vector<int64_t> HealedAfter() const;
  bool IsBack(const model::Trial& verdict) const { return soak::IsBack(outage_, verdict); }

  const Case& outage() const { return outage_; }
  const config::Soak& soak() const { return soak_; }
  model::Window FullWindow(const model::SoakSetup& setup) const;
  // The time in which the outage goes through all of its steps once: a timeout, a slowed recovery, or a known period.
  int64_t RoundNs(int64_t period_ns = 0) const;
  // An instance is back once it has been free of the outage for so long.
  int64_t CalmNs(int64_t period_ns = 0) const;

 private:
  const config::Config& config_;
  const World& world_;
  const std::atomic<int>& stop_;
  const Case& outage_;
  const config::Soak& soak_;
  Healthy healthy_;
  bool lifts_stress_ = false;
  mutable std::mutex mutex_;
  std::vector<int64_t> healed_ns_;
};

}  // namespace csnake::soak
