// campaign/strikes/struck_test.h — one test with its baseline run and its controls: makes a strike in it, and confirms a
// failure.
//
// Threads: calls may run concurrently.
#pragma once

#include <atomic>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "fca/strikes/points.h"
#include "fca/strikes/stuck.h"
#include "model/code/site.h"
#include "runner/tests/strikes/strike_run.h"

namespace csnake::campaign {

// What all runs need. It outlives the tests.
struct StrikeSetting {
  const config::Config& config;
  runner::RunDirectories& directories;
  const std::atomic<int>& stop;
  runner::Instant end_by = runner::Instant::max();
};

struct MadeStrike {
  model::StrikeResult result;
  fca::StrikeVerdict verdict = {};
  model::HeldWatch watch = {};
  std::vector<fca::RareStep> recovery = {};  // The steps that a recovery has opened for a second event.
};

class TestUnderStrikes {
 public:
  // It gets the reason why simulated time will not do, before the minutes that a control takes in real time.
  using OnRealTime = std::function<void(const std::string&)>;

  // Makes the baseline run, in simulated time if the test passes there, and one control.
  // Errors: kRedTests       it fails without any event;
  //         kNothingToTest  it has nothing to strike (says why);
  //         kInterrupted    `give_up` or the end of the setting came first; those of RunStrike().
  static model::Result<std::unique_ptr<TestUnderStrikes>> Begin(const StrikeSetting& setting, runner::Target target,
                                                                runner::Instant give_up,
                                                                const OnRealTime& on_real_time);

  // A watch ends early once it is like a control's, or shows the signs of a `known` failure.
  // Errors of both: kInterrupted; those of RunStrike().
  model::Result<MadeStrike> Make(const model::Strike& strike, std::span<const fca::Outcomes> known = {});
  // Repeats the strike and its control. Absent: the failure did not come back often enough, or a control had it too.
  model::Result<std::optional<model::StrikeFinding>> Confirm(MadeStrike first, const model::Catalogue& catalogue);

  const runner::Target& target() const { return target_; }
  model::Clock clock() const { return clock_; }
  const fca::RareSteps& steps() const { return steps_; }
  const std::vector<std::string>& modules() const { return modules_; }
  std::vector<int64_t> TimersNs() const;
  std::string Complaint() const;  // The first of its controls, as ComplaintOf().
  // The real time that the test takes until a step.
  int64_t RealNsUntil(const fca::RareStep& step) const;

 private:
  TestUnderStrikes(const StrikeSetting& setting, runner::Target target, const runner::StrikeRun& baseline);
  model::Result<model::HeldWatch> Run(const model::Strike& strike,
                                      std::function<bool(const model::HeldWatch&)> goes_on = {},
                                      bool is_patient = false);
  model::Result<std::vector<model::HeldWatch>> RunAll(std::span<const model::Strike> strikes);
  void AddControl(const model::Strike& control, const model::HeldWatch& watch);
  fca::StrikeVerdict Judge(const model::Strike& strike, const model::HeldWatch& watch) const;

  const StrikeSetting& setting_;
  const runner::Target target_;
  const model::Clock clock_;
  const int64_t length_ns_, real_ns_;  // Of the baseline run.
  const size_t servers_;
  const fca::RareSteps steps_;
  const std::vector<std::string> modules_;
  const std::set<std::string> residents_;
  std::mutex network_;  // Without a network of their own, its runs would take each other's ports.
  mutable std::recursive_mutex mutex_;
  fca::HealthyTest healthy_;
  std::string complaint_;
  std::map<model::Strike, std::vector<fca::Behaviour>> controls_;
};

}  // namespace csnake::campaign
