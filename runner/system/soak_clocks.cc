#include "runner/system/soak_clocks.h"

#include <fmt/format.h>

#include <bit>
#include <chrono>
#include <fstream>
#include <sstream>
#include <string_view>

#include "instrument/hooks/clocks/clocks.h"
#include "runner/intercept/keeper/preload.h"

namespace csnake::runner {
namespace {

using model::Code;
using model::Fail;
using model::Result;

constexpr int64_t kMapsEveryNs = 500'000'000;
constexpr unsigned kOldProcessEvery = 16;  // Looks. A large server has thousands of mappings.

std::string WhyNotLoaded(pid_t pid, const std::string& program) {
  return runner::WhyNotLoaded(pid, program, CSNAKE_CLOCKS_LIBRARY, CSNAKE_ENV_CLOCKS);
}

}  // namespace

Result<FastClocks> FastClocks::Make(int factor, const std::string& directory) {
  if (factor < 1 || factor > CSNAKE_CLOCK_FACTOR_MAX)
    return Fail(Code::kInvalidArgument,
                fmt::format("clocks can run 1 to {} times faster, not {} times", CSNAKE_CLOCK_FACTOR_MAX, factor));
  FastClocks clocks;
  if (factor == 1) return clocks;
  auto library = FindLibrary(CSNAKE_CLOCKS_LIBRARY, "faster clocks need", directory);
  if (!library) return std::unexpected(library.error());
  clocks.factor_ = factor;
  clocks.epoch_ns_ = std::chrono::nanoseconds(std::chrono::steady_clock::now().time_since_epoch()).count();
  clocks.library_ = *std::move(library);
  return clocks;
}

void FastClocks::GiveTo(Command& command) const {
  if (factor_ == 1) return;
  Preload(library_, command);
  SetVariable(command.environment, fmt::format(CSNAKE_ENV_CLOCKS "={}:{}", factor_, epoch_ns_));
}

void ClockWatch::Look(SoakState& state, bool may_be_paused) {
  if (factor_ == 1) return;
  if (found_.empty()) LookAtSpools(state);
  if (found_.empty() && !may_be_paused && state.at_ns - maps_ns_ >= kMapsEveryNs) {
    maps_ns_ = state.at_ns;
    LookAtMaps();
  }
  state.keeps_real_time = found_;
}

void ClockWatch::LookAtSpools(const SoakState& state) {
  std::set<uint32_t> orders;
  for (const store::LiveProcess& process : state.processes) {
    orders.insert(process.order);
    if (process.clock_factor == factor_ || checked_.contains(process.order)) continue;
    // The parent tells to whom a process belonged that has ended already.
    const pid_t known = system_.Hold(process.pid) ? process.pid : process.parent;
    if (is_of_load_(known) || !system_.Hold(known)) continue;
    Report(process.program,
           process.clock_factor == 0
               ? "it was built by an older csnake-cc, whose faults would follow the faster clocks; rebuild it"
               : WhyNotLoaded(process.pid, process.program));
  }
  checked_ = std::move(orders);
}

void ClockWatch::LookAtMaps() {
  std::map<pid_t, Seen> living;
  for (const pid_t pid : system_.FindRecent()) {
    const std::string program = ProgramOf(pid);
    if (program.empty() || is_of_load_(pid)) continue;
    const auto before = seen_.find(pid);
    Seen& seen = living[pid] =
        before != seen_.end() && before->second.program == program ? before->second : Seen{program};
    ++seen.looks;
    if (seen.lacked_library || std::has_single_bit(seen.looks) || seen.looks % kOldProcessEvery == 0)
      LookAtMap(pid, seen);
  }
  seen_ = std::move(living);
}

// It takes two looks to miss the library: a process needs a moment from its start until it has loaded it.
void ClockWatch::LookAtMap(pid_t pid, Seen& seen) {
  std::ostringstream text;
  text << std::ifstream(fmt::format("/proc/{}/maps", pid)).rdbuf();
  const std::string_view map = text.view();
  if (map.contains("[io_uring]")) Report(seen.program, "it uses io_uring, whose timeouts cannot be shortened");
  const bool lacks = !map.empty() && !map.contains(CSNAKE_CLOCKS_LIBRARY);
  if (std::exchange(seen.lacked_library, lacks) && lacks) Report(seen.program, WhyNotLoaded(pid, seen.program));
}

void ClockWatch::Report(const std::string& program, const std::string& reason) {
  if (found_.empty()) found_ = KeepsRealTime(program, root_, reason);
}

}  // namespace csnake::runner
