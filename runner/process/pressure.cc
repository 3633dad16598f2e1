#include "runner/process/pressure.h"

#include <sched.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <utility>

namespace csnake::runner {
namespace {

// The lines "cpuN user nice system idle iowait irq softirq steal ..." count clock ticks.
int64_t BusyNs() {
  cpu_set_t usable;
  const bool all = sched_getaffinity(0, sizeof usable, &usable) != 0;
  std::ifstream file("/proc/stat");
  int64_t busy = 0;
  for (std::string line; std::getline(file, line) && line.starts_with("cpu");) {
    if (line.starts_with("cpu ")) continue;
    std::istringstream fields(line.substr(3));
    size_t number = 0;
    std::array<int64_t, 8> ticks{};
    fields >> number;
    for (int64_t& one : ticks) fields >> one;
    if (all || CPU_ISSET(number, &usable)) busy += ticks[0] + ticks[1] + ticks[2] + ticks[5] + ticks[6] + ticks[7];
  }
  return busy * (1'000'000'000 / sysconf(_SC_CLK_TCK));
}

void AddThreads(pid_t process, std::map<pid_t, int64_t>& waited_ns) {
  std::error_code ended;
  for (std::filesystem::directory_iterator at("/proc/" + std::to_string(process) + "/task", ended), end;
       !ended && at != end; at.increment(ended)) {
    int64_t ran_ns = 0, wait_ns = 0;
    if (std::ifstream(at->path() / "schedstat") >> ran_ns >> wait_ns)
      waited_ns[static_cast<pid_t>(std::strtol(at->path().filename().c_str(), nullptr, 10))] = wait_ns;
  }
}

}  // namespace

Pressure PressureMeter::Look(std::span<const pid_t> processes) {
  std::map<pid_t, int64_t> now;
  for (const pid_t process : processes) AddThreads(process, now);
  int64_t longest_ns = 0;
  for (const auto& [thread, waited_ns] : now) {
    const auto before = waited_ns_.find(thread);
    if (before == waited_ns_.end() || waited_ns < before->second) continue;
    longest_ns = std::max(longest_ns, waited_ns - before->second);
  }
  waited_ns_ = std::move(now);
  total_.longest_ns += longest_ns;
  const int64_t busy_ns = BusyNs();
  if (first_busy_ns_ < 0) first_busy_ns_ = busy_ns;
  total_.busy_ns = busy_ns - first_busy_ns_;
  return total_;
}

}  // namespace csnake::runner
