// campaign/strikes/strike_campaign.h — strikes in the tests of the project, as far as a budget goes.
//
//   a test's baseline run => its rare steps => strike_plan.h => struck_test.h => store/campaign/strikes.h
//
// Strikes in a test begin as soon as its own baseline run has ended. What is stored is not made again.
// Threads: one call at a time on a campaign; `stop` may be set from anywhere, also from a signal handler.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "model/shard.h"
#include "model/trials/strike.h"
#include "runner/tests/session.h"

namespace csnake::campaign {

struct StrikeOptions {
  runner::RunOptions run = {};
  int64_t budget_ns = 0;       // 0: no limit.
  int64_t budget_strikes = 0;  // The same. Baseline runs, controls and confirmations do not count.
  model::Shard shard = {};
  bool until_found = false;
  bool only_again = false;  // Only the strikes that made the findings of an earlier build.
  std::function<void(const std::string& test, const model::Trigger&, model::StrikeOutcome)> made = {};
  std::function<void(const model::StrikeFinding&)> found = {};  // It is stored by then.
};

struct StrikeReport {
  size_t tests = 0;  // That have strikes, of `listed`.
  size_t listed = 0;
  size_t made = 0;       // By this call.
  size_t undecided = 0;  // Of `made`.
  size_t left = 0;       // In those tests.
  size_t found = 0;
  std::map<std::string, std::string> left_out = {};  // Why, by the name of the test.
  // The same of a line that its servers keep logging without any event.
  std::map<std::string, std::string> complaints = {};
  bool complete = false;
  bool interrupted = false;
};

// Errors: those of Discover() and of the store; kMismatch  the campaign belongs to another build.
model::Result<StrikeReport> RunStrikes(const config::Config& config, const StrikeOptions& options,
                                       store::Campaign& campaign, runner::ProgressSink& sink,
                                       const std::atomic<int>& stop);

// Makes the strike of a stored finding again, each time beside a control, for as long as `goes_on` says so. It gets each
// outcome, and whether the failure was the finding's.
// Errors: kNotFound  no stored finding has this setup and trigger, or its test is gone; those of RunStrikes().
model::Result<void> RepeatStrike(const config::Config& config, const store::Campaign& campaign,
                                 const model::SoakSetup& setup, const model::Trigger& trigger,
                                 const std::function<bool(model::StrikeOutcome, bool)>& goes_on,
                                 const std::atomic<int>& stop);

}  // namespace csnake::campaign
