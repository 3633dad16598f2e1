// campaign/setup/doctor/checkup_run.h — runs one system of a soak for some seconds, and measures it for checkup.h. Nothing is stored.
//
//   start => wait for the load => warm-up => at rest => stalls => events => Checkup
#pragma once

#include <atomic>
#include <cstdint>
#include <optional>
#include <string>

#include "campaign/setup/doctor/checkup.h"
#include "config/config.h"
#include "model/status.h"
#include "model/trials/soak.h"
#include "runner/tests/project.h"
#include "soak/run/speed.h"

namespace csnake::doctor {

struct Tried {
  enum class End : uint8_t {
    kMeasured,
    kStillStarting,  // It was busy, but its load had not begun in time. It may be filling its data.
    kNoHooks,        // It started no program with hooks.
    kFailed,         // It did not start, ended, or reported no health.
  };
  End end = End::kMeasured;
  std::string problem = {};  // Unless it was measured: what happened.
  std::string output = {};   // Unless it was measured: the end of what its programs printed.
  Checkup checkup = {};
  std::optional<soak::Speed> speed = {};  // Absent: it was tried in real time.
  std::string needs_real_time = {};       // Why, although run.clock allows simulated time.
  bool ends_campaign = false;             // `csnake soak` would stop at this problem.
  bool load_was_late = false;             // The wait for its load ran out.
  int64_t start_ns = 0;                   // The real time in which its servers and its load were started.
};

// A try takes at most so long, besides the wait for its load.
int64_t LongestTryNs(const config::Soak& soak);

// `wait_ns`: the time for its start, until its load has begun. The programs with hooks that it loads are added to
// `project`. Every process of the soak has ended when this returns.
// Errors: kInterrupted  `stop` rose; kUnavailable  no folder can be made for the system.
model::Result<Tried> TrySoak(const config::Config& config, const config::Soak& soak, const model::SoakSetup& setup,
                             int64_t wait_ns, runner::Project& project, const std::atomic<int>& stop);

}  // namespace csnake::doctor
