// model/disturb/stresses/read.h — a disk that reads slowly.
#pragma once

#include "model/disturb/stress.h"

namespace csnake::disturb {

inline constexpr Stress kRead{
    .activity = model::Activity::kRead,
    .condition = kCost,
    .unit = Stress::Unit::kSpeed,
    .way = Stress::Way::kLibraryOrRelay,
    .throttled_ns = kThrottledKibNs,
    .is_shared = true,
    .words = {.name = "the disk reads of",
              .verb = "reads",
              .premise = "the disk of {} reads only {}",
              .plural = "reads",
              .each = "KiB",
              .device = "disk",
              .row = "slowest disk, reading",
              .topic = "reading",
              .idle = "no such call was seen under steady load (a mapped file needs none)"},
    .count = [](const Usage& usage) { return usage.read_bytes / model::kActivityBytes; },
    .apply = [](Devices& devices, int64_t each_ns) { devices.SlowDisk(model::Activity::kRead, each_ns); },
};

}  // namespace csnake::disturb
