// soak/run/instance.h — one instance that gets a trigger, and is then observed and treated for as long as its caller likes.
//
// It is judged by the one definition of an outage (judge/judge.h), but none of its verdicts is stored as a trial.
// Threads: one at a time. Errors: those of Recorder; kUnavailable  its trigger or its observation was void.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>

#include "config/config.h"
#include "runner/system/examination.h"
#include "soak/diagnose/observed.h"
#include "soak/run/recording.h"

namespace csnake::soak {

class Instance {
 public:
  // Returns at the end of the trigger. `world` starts traced instances. The references must outlive the instance.
  static model::Result<std::unique_ptr<Instance>> Open(const config::Config& config, const World& world,
                                                       Healthy& healthy, const std::atomic<int>& stop,
                                                       const model::TrialPlan& plan);

  // Observes it until the window, which begins at the last BeginWindow() or at the end of the trigger, gives a verdict.
  model::Result<model::Trial> Judge(const model::Window& window);
  void BeginWindow();
  model::Result<void> Wait(int64_t length_ns);
  model::Result<void> Idle(int64_t length_ns);  // The same, but nothing is recorded, so no verdict can follow.
  // Takes samples at uneven moments of the coming time, so that they do not keep step with a timer.
  // `follows` is as in runner::Examination::Sample().
  model::Result<std::vector<model::InstanceSample>> Sample(int64_t length_ns, bool follows);
  // Waits until the servers have less to do than before the trigger, or that time has passed.
  model::Result<void> AwaitIdle(int64_t most_ns);
  void LiftStress();

  // Its watch lasts until now, and it has no samples.
  Observed Read();
  runner::Examination& examination() { return *started_->system->soak().examination(); }
  const model::TrialRecord& record() const { return recording_->record(); }
  const runner::SoakState& state() const { return started_->system->state(); }
  int64_t now_ns() const { return state().at_ns; }
  int64_t WatchedNs() const { return now_ns() - watch_ns_; }  // Since the end of the trigger.

 private:
  Instance() = default;
  model::Result<void> Checked(model::Result<void> good) const;

  std::unique_ptr<Started> started_;
  std::unique_ptr<Recording> recording_;
  int64_t trigger_ns_ = 0, watch_ns_ = 0;
};

}  // namespace csnake::soak
