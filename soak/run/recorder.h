// soak/run/recorder.h — carries out one plan after the other, and records what happens.
//
//   model::TrialPlan => a system (start.h) => cost => ablation => trigger => release => watch => model::TrialRecord
//
// Only a fresh system can show an outage, so a late one is never blamed on the next trigger. An event that only explores
// may follow another in one system, and is made anew unless that recovers. Threads: one at a time.
#pragma once

#include <atomic>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "config/config.h"
#include "soak/run/executor.h"
#include "soak/run/healthy.h"
#include "soak/run/start.h"

namespace csnake::soak {

class Recorder final : public Executor {
 public:
  // All arguments must outlive it. `healthy` may be shared with other recorders.
  Recorder(const config::Config& config, const World& world, Healthy& healthy, const std::atomic<int>& stop)
      : config_(config), world_(world), healthy_(healthy), stop_(stop) {}

  // It keeps the system for the next trial.
  model::Result<Survey> TakeSurvey(const model::SoakSetup& setup, model::Clock clock) override;
  model::Result<model::TrialRecord> Record(const model::TrialPlan& plan) override;
  // Hands over a fresh instance that is ready for the plan's trigger. Errors: as TakeSurvey().
  model::Result<std::unique_ptr<Started>> Open(const model::TrialPlan& plan);
  Usage TakeUsage() override { return std::exchange(usage_, {}); }
  const std::string& unfinished() const override { return unfinished_; }
  const model::SoakSetup* running() const override { return started_ ? &started_->setup : nullptr; }
  void EndSystem() override { started_.reset(); }

 private:
  model::Result<void> StartSystem(const model::SoakSetup& setup, model::Clock clock, const runner::Relaying& relaying,
                                  Survey* survey);
  model::Result<const config::Soak*> SoakOf(const model::SoakSetup& setup) const;
  model::Result<model::TrialRecord> RecordOnItsClock(const model::TrialPlan& plan);
  model::Result<void> Prepare(const config::Soak& soak, const model::TrialPlan& plan);

  const config::Config& config_;
  const World& world_;
  Healthy& healthy_;
  const std::atomic<int>& stop_;
  std::unique_ptr<Started> started_;
  std::map<std::string, std::set<std::string>> unseen_;  // By soak: the servers that bypass the C library.
  Usage usage_;
  std::string unfinished_;
};

}  // namespace csnake::soak
