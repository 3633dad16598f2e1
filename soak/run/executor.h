// soak/run/executor.h — where surveys and trials are made: in systems of this machine (recorder.h), or on other machines
// (campaign/slurm/).
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <string>

#include "model/status.h"
#include "model/trials/trial_record.h"
#include "soak/run/jobs.h"
#include "soak/run/survey.h"

namespace csnake::soak {

class Healthy;
class Sites;

// It makes one survey or trial at a time. Threads: one at a time.
class Executor {
 public:
  Executor() = default;
  Executor(const Executor&) = delete;
  Executor& operator=(const Executor&) = delete;
  virtual ~Executor() = default;

  // What cannot be done in simulated time is done again in real time, and its `needs_real_time` says why. Where run.clock
  // is `simulated`, that is an error. Errors: kNotFound  there is no such soak; those of Start().
  virtual model::Result<Survey> TakeSurvey(const model::SoakSetup& setup, model::Clock clock) = 0;
  // A system that does not start or run under the plan's condition gives a trial that is not made.
  // Errors: as TakeSurvey(); those of the soak's events.
  virtual model::Result<model::TrialRecord> Record(const model::TrialPlan& plan) = 0;
  virtual Usage TakeUsage() = 0;  // Of its systems since the last call.
  // After kInterrupted: what was not finished, such as "a trial of soak writers".
  virtual const std::string& unfinished() const = 0;

  // Its next systems may share a machine with so many, themselves included. Until then they have one alone.
  virtual void ShareAmong(int /*systems*/) {}
  // The system that it keeps for the next trial; null when there is none.
  virtual const model::SoakSetup* running() const { return nullptr; }
  virtual void EndSystem() {}
  // Whether its machines are gone for good, so that an error says nothing about the soak.
  virtual bool IsBroken() const { return false; }
};

// Other machines, which see the project under the same path.
struct Machines {
  int count = 1;  // At most.
  int cores = 1;  // Of each.
  // The arguments must outlive the executor. It adds to the first two what its systems show.
  std::function<std::unique_ptr<Executor>(Sites&, Healthy&, const std::atomic<int>& stop)> executor = {};
};

}  // namespace csnake::soak
