// model/disturb/stresses/bandwidth.h — a narrow link. The connections of a server share each direction.
#pragma once

#include "model/disturb/stress.h"

namespace csnake::disturb {

inline constexpr Stress kBandwidth{
    .activity = model::Activity::kBandwidth,
    .condition = "bandwidth",
    .unit = Stress::Unit::kSpeed,
    .way = Stress::Way::kRelay,
    .most_ns = 10'240'000'000,  // 100 B/s.
    .throttled_ns = kThrottledKibNs,
    .is_shared = true,
    .words = {.name = "the links of",
              .verb = "moves in its busier direction",
              .premise = "the links of {} carry only {}",
              .plural = "links",
              .each = "KiB",
              .device = "link",
              .row = "narrowest link",
              .topic = "narrow links",
              .idle = "no data was seen on its links under steady load"},
    .count = [](const Usage& usage) { return usage.link_bytes / model::kActivityBytes; },
    .apply = [](Devices& devices, int64_t each_ns) { devices.NarrowLinks(each_ns); },
};

}  // namespace csnake::disturb
