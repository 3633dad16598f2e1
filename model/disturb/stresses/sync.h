// model/disturb/stresses/sync.h — a disk that takes long to make data durable.
#pragma once

#include "model/disturb/stress.h"

namespace csnake::disturb {

inline constexpr Stress kSync{
    .activity = model::Activity::kSync,
    .condition = kCost,
    .unit = Stress::Unit::kTime,
    .way = Stress::Way::kLibraryOrRelay,
    .throttled_ns = 50'000'000,
    .words = {.name = "the syncs of",
              .verb = "syncs",
              .premise = "each sync of {} takes {} more",
              .plural = "syncs",
              .each = "sync",
              .device = "disk",
              .row = "slowest sync",
              .topic = "syncs",
              .idle = "no such call was seen under steady load (a mapped file needs none)"},
    .count = [](const Usage& usage) { return usage.syncs; },
    .apply = [](Devices& devices, int64_t each_ns) { devices.SlowDisk(model::Activity::kSync, each_ns); },
};

}  // namespace csnake::disturb
