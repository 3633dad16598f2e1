// soak/run/left_running.h — makes an outage again, and leaves its instance running for a debugger.
#pragma once

#include <sys/types.h>

#include <atomic>
#include <functional>
#include <map>
#include <string>

#include "soak/run/real_world.h"

namespace csnake::soak {

struct RunningInstance {
  std::map<pid_t, std::string> nodes;  // By process.
  std::string directory;               // With the nodes' output and data.
};

// Calls `is_down` once the instance has failed, and returns when `stop` rises. Simulated time goes on at the pace of the
// real one. Errors: those of Laboratory; kNotFound  each of several instances recovered.
model::Result<void> LeaveRunning(const config::Config& config, Sites& sites, const model::Trial& shown,
                                 const std::atomic<int>& stop,
                                 const std::function<void(const RunningInstance&)>& is_down);

}  // namespace csnake::soak
