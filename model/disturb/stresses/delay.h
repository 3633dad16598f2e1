// model/disturb/stresses/delay.h — a long link. Data arrives later in both directions, and holds up no thread.
#pragma once

#include "model/disturb/stress.h"

namespace csnake::disturb {

inline constexpr Stress kDelay{
    .activity = model::Activity::kDelay,
    .condition = "delay",
    .unit = Stress::Unit::kTime,
    .way = Stress::Way::kRelay,
    .most_ns = 60'000'000'000,
    .throttled_ns = 200'000'000,
    .adds_up = false,
    .words = {.name = "the packets of",
              .verb = "sends or receives",
              .premise = "the links of {} have a delay of {} each way",
              .plural = "packets",
              .each = "packet",
              .device = "link",
              .row = "longest delay of a link",
              .topic = "delayed links",
              .idle = "no data was seen on its links under steady load"},
    .count = [](const Usage& usage) { return usage.link_pieces; },
    .apply = [](Devices& devices, int64_t each_ns) { devices.DelayLinks(each_ns); },
};

}  // namespace csnake::disturb
