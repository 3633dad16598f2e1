#include "soak/run/speed.h"

#include <fmt/format.h>

#include <algorithm>

#include "soak/tuning.h"

namespace csnake::soak {
namespace {

std::string Percent(double share) { return fmt::format("{:.{}f} %", 100 * share, share < 0.1 ? 1 : 0); }

}  // namespace

Speed SpeedBetween(const runner::SoakState& from, const runner::SoakState& to) {
  const auto simulated_ns = static_cast<double>(std::max<int64_t>(1, to.at_ns - from.at_ns));
  const auto share = [&](int64_t runner::ClockUse::* part) {
    return static_cast<double>(to.clock.*part - from.clock.*part) / simulated_ns;
  };
  return {.times = simulated_ns / static_cast<double>(std::max<int64_t>(1, to.real_ns - from.real_ns)),
          .work = share(&runner::ClockUse::work_ns),
          .disk = share(&runner::ClockUse::disk_ns),
          .network = share(&runner::ClockUse::network_ns),
          .jumps = static_cast<double>(to.clock.jumps - from.clock.jumps) * kSecond / simulated_ns,
          .threads = to.clock.threads};
}

std::string LimitOf(const Speed& speed) {
  const double rest = 1 / speed.times - speed.work - speed.disk - speed.network;
  const double most = std::max({speed.work, speed.disk, speed.network, rest});
  if (most == speed.work) return "its own work takes " + Percent(speed.work) + " of a core";
  if (most == speed.disk) return "it waits for the disk for " + Percent(speed.disk) + " of the time";
  if (most == speed.network) return "it waits for dropped packets for " + Percent(speed.network) + " of the time";
  return fmt::format("its {} threads need {:.0f} jumps a second, or other programs have its core", speed.threads,
                     speed.jumps);
}

std::string WhyRealTime(const model::Error& error) {
  if (error.code != model::Code::kUnavailable) return "";
  const std::string line = error.message.substr(0, error.message.find('\n'));
  return error.cause == model::Cause::kKeepsRealTime ? line : "it fails only in simulated time (" + line + ")";
}

std::string WhyNoGain(const Speed& speed) {
  if (speed.work <= kSimulatedWorkMax) return "";
  return "it takes " + Percent(speed.work) + " of a core without any trigger, and simulated time has only one";
}

}  // namespace csnake::soak
