// runner/tests/strikes/strike_run.h — one run of a test with a strike, or its baseline run.
//
//   the test runs until a thread stops at the point => the driver is held (held/driver.h) => the event
//                                                   => the servers go on alone, window after window => model::HeldWatch
//
// Threads: concurrent calls are independent.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <vector>

#include "config/config.h"
#include "model/status.h"
#include "model/trials/held_watch.h"
#include "runner/deadline.h"
#include "runner/process/run_directories.h"
#include "runner/tests/adapters.h"

namespace csnake::runner {

// So long must a failure last to have outlasted every timeout.
int64_t PatienceNs(const config::Config& config);

struct StrikeRequest {
  const Target* target = nullptr;
  std::vector<model::StrikeEvent> events = {};  // None: the test runs to its end.
  model::Clock clock = model::Clock::kReal;
  std::set<std::string> residents = {};  // As the baseline run has shown them.
  int64_t limit_ns = 0;                  // For the test to reach each point, or its end; on its own clock.
  bool is_patient = false;               // Even busy servers are watched for longer than any timeout.
  Instant end_by = Instant::max();
  // It is asked after some windows, with the counts so far and no trace. Empty: the watch has all windows.
  std::function<bool(const model::HeldWatch&)> goes_on = {};
};

struct StrikeRun {
  model::HeldWatch watch;
  std::vector<std::string> modules = {};  // As in RunOutcome.
  std::set<std::string> residents = {};   // test_servers.h
  std::string needs_real_time = {};
  bool is_cut_off = false;  // By `end_by` or `stop`. The watch says nothing then.
  bool has_timed_out = false;
  bool is_full = false;  // The test took more branches than the table holds, so the later ones are missing.
};

// Errors: kUnavailable  the run cannot be set up, or Linux refuses an event; the message says why.
model::Result<StrikeRun> RunStrike(const config::Config& config, const StrikeRequest& request,
                                   RunDirectories& directories, const std::atomic<int>& stop);

}  // namespace csnake::runner
