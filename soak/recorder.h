// soak/recorder.h — carries out one plan after the other, and records what happens.
//
//   model::TrialPlan => a system (start.h) => cost => knock-out => trigger => release => watch => model::TrialRecord
//
// A system that recovered serves the next trial of a sweep. Any other is ended. Threads: one at a time.
#pragma once

#include <atomic>
#include <optional>
#include <span>
#include <string>
#include <utility>

#include "config/config.h"
#include "soak/healthy.h"
#include "soak/jobs.h"
#include "soak/start.h"

namespace csnake::soak {

class Recorder {
 public:
  // All arguments must outlive it. `healthy` may be shared with other recorders.
  Recorder(const config::Config& config, const World& world, Healthy& healthy, const std::atomic<int>& stop)
      : config_(config), world_(world), healthy_(healthy), stop_(stop) {}

  // Starts a system, and keeps it for the next trial. Errors: kNotFound  there is no such soak; those of Start().
  model::Result<Survey> TakeSurvey(const model::SoakSetup& setup);
  // A system that does not start or run under the plan's condition gives a trial that is not made.
  // Errors: as TakeSurvey(); those of the soak's events.
  model::Result<model::TrialRecord> Record(const model::TrialPlan& plan);

  const model::SoakSetup* running() const { return started_ ? &started_->setup : nullptr; }
  void EndSystem() { started_.reset(); }
  Usage TakeUsage() { return std::exchange(usage_, {}); }  // Of its systems since the last call.
  // After kInterrupted: what was not finished, such as "a trial of soak writers".
  const std::string& unfinished() const { return unfinished_; }

 private:
  model::Result<void> StartSystem(const model::SoakSetup& setup, Survey* survey);
  model::Result<void> Prepare(const model::TrialPlan& plan);
  void KeepIfRecovered(std::unique_ptr<Started> started, const model::TrialRecord& record, std::span<Sample> samples);

  const config::Config& config_;
  const World& world_;
  Healthy& healthy_;
  const std::atomic<int>& stop_;
  std::unique_ptr<Started> started_;
  Usage usage_;
  std::string unfinished_;
};

}  // namespace csnake::soak
