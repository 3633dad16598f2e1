// runner/tests/execute.h — one run of one workload: process, spools, verdict.
//
//   RunRequest => fresh directory, run_page.h => process.h => store/spool/spool_reader.h => model::Run
#pragma once

#include <atomic>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/runs/run.h"
#include "model/status.h"
#include "runner/process/process.h"
#include "runner/process/run_directories.h"
#include "runner/tests/adapters.h"

namespace csnake::runner {

// When a fault is armed: from hooks in the test harness, or from the start of the process.
enum class Body { kHook, kProcess };

struct RunRequest {
  const Target* target = nullptr;
  std::optional<model::Fault> fault = {};  // Absent: a profile run.
  model::Dose dose = {};
  int repeat = 0;
  Body body = Body::kHook;
  int64_t timeout_ns = 0;
  bool old_wrappers = false;  // A program of the workload knows no shared page, and needs CSNAKE_FAULT.
  bool records = false;       // Earlier runs of the test left a spool, so a run without one has lost it.
  model::Clock clock = model::Clock::kReal;
  // The outcome is a run in simulated time if the test passes there, and else a run in real time.
  bool tries_both = false;
  int64_t real_timeout_ns = kNoTimeout;  // In simulated time, and with `tries_both`: a limit on the machine's clock.
};

struct RunOutcome {
  model::Run run;
  std::vector<std::string> modules = {};  // Programs and libraries with hooks that were loaded, by absolute path.
  std::string output = {};                // End of what it printed, at most 16 KiB, when it failed or says so.
  int64_t wall_ns = 0;                    // In real time.
  // The first program with fault points that did not follow the run; empty when all did.
  std::string lost_program = {};
  std::string misbehaviour = {};     // As Exit::misbehaviour. Such a run has not passed.
  std::string left_out = {};         // Why the test's own runner does not count it (test_rules.h); empty is the rule.
  std::string needs_real_time = {};  // Why simulated time cannot be trusted for this test; empty is the rule.
};

// The variables of instrument/hooks/spool.h that make the runtime do what `request` says, for a person who repeats it without
// csnake; CSNAKE_SPOOL comes first.
std::vector<std::pair<std::string, std::string>> RuntimeVariables(const RunRequest& request, std::string_view spool);

// A run that crashes by a misbehaviour is made once more, because the signal or the deletion may have come from outside.
// Threads: concurrent calls are independent.
// Errors: as Execute(), ReadSpools() and CheckRoom(); the run is then not to be stored.
model::Result<RunOutcome> ExecuteRun(const RunRequest& request, const std::string& root, RunDirectories& directories,
                                     const std::atomic<int>& stop);

// Of a run without a fault in simulated time: why its test has to stay in real time; empty when it need not.
std::string WhyNotSimulated(const RunOutcome& outcome);

}  // namespace csnake::runner
