// model/disturb/stresses/memory.h — a limit on memory. A server that exceeds it is killed and restarted, as in a container.
//
// Memory is treated as a device that serves so many bytes in each second. So a higher cost is a lower limit, and the server's
// share of that device is its share of the limit.
#pragma once

#include "model/disturb/stress.h"

namespace csnake::disturb {

inline constexpr Stress kMemory{
    .activity = model::Activity::kMemory,
    .condition = "memory",
    .unit = Stress::Unit::kSize,
    .way = Stress::Way::kSignals,
    .most_ns = 10'000'000,  // No program starts in 100 kB.
    .adds_up = false,
    .words = {.name = "the memory of",
              .verb = "holds",
              .premise = "the memory of {} is limited to {}",
              .plural = "limits on memory",
              .each = "kilobyte",
              .device = "memory",
              .row = "least memory",
              .topic = "limits on memory",
              .idle = "/proc does not show its memory"},
    .count = [](const Usage& usage) { return usage.memory_byte_seconds / model::kActivityBytes; },
    .apply = [](Devices& devices, int64_t each_ns) { devices.LimitMemory(each_ns); },
};

}  // namespace csnake::disturb
