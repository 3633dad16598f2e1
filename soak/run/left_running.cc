#include "soak/run/left_running.h"

#include <chrono>
#include <thread>

#include "soak/run/laboratory.h"
#include "soak/tuning.h"

namespace csnake::soak {

model::Result<void> LeaveRunning(const config::Config& config, Sites& sites, const model::Trial& shown,
                                 const std::atomic<int>& stop,
                                 const std::function<void(const RunningInstance&)>& is_down) {
  auto directories = runner::RunDirectories::Make();
  if (!directories) return std::unexpected(directories.error());
  const World world = RealWorld(config, sites, **directories, stop, true);
  const Case outage{.shown = shown};
  Laboratory laboratory(config, world, stop, outage);
  const auto failed = laboratory.OpenFailed(kRounds * laboratory.RoundNs());
  if (!failed) return std::unexpected(failed.error());
  if (!*failed) return model::Fail(model::Code::kNotFound, "the outage did not occur again: each instance recovered");
  runner::Examination& examination = (*failed)->examination();
  is_down({examination.NodesOfProcesses(), examination.directory()});
  for (auto due = std::chrono::steady_clock::now(); stop.load() == 0; std::this_thread::sleep_until(due)) {
    due = std::chrono::steady_clock::now() + std::chrono::nanoseconds(kLookNs);
    if (auto good = (*failed)->Idle(kLookNs); !good) return good;
  }
  return {};
}

}  // namespace csnake::soak
