// model/disturb/stresses/write.h — a disk that writes slowly.
#pragma once

#include "model/disturb/stress.h"

namespace csnake::disturb {

inline constexpr Stress kWrite{
    .activity = model::Activity::kWrite,
    .condition = kCost,
    .unit = Stress::Unit::kSpeed,
    .way = Stress::Way::kLibraryOrRelay,
    .throttled_ns = kThrottledKibNs,
    .is_shared = true,
    .words = {.name = "the disk writes of",
              .verb = "writes",
              .premise = "the disk of {} writes only {}",
              .plural = "writes",
              .each = "KiB",
              .device = "disk",
              .row = "slowest disk, writing",
              .topic = "writing",
              .idle = "no such call was seen under steady load (a mapped file needs none)"},
    .count = [](const Usage& usage) { return usage.written_bytes / model::kActivityBytes; },
    .apply = [](Devices& devices, int64_t each_ns) { devices.SlowDisk(model::Activity::kWrite, each_ns); },
};

}  // namespace csnake::disturb
