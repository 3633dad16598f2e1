// model/disturb/stresses/message.h — each call that sends or receives holds up its thread.
#pragma once

#include "model/disturb/stress.h"

namespace csnake::disturb {

inline constexpr Stress kMessage{
    .activity = model::Activity::kMessage,
    .condition = kCost,
    .unit = Stress::Unit::kTime,
    .way = Stress::Way::kLibrary,
    .words = {.name = "the messages of",
              .verb = "sends or receives",
              .premise = "each message of {} takes {} more",
              .plural = "messages",
              .each = "message",
              .device = "network",
              .row = "most delay per message",
              .topic = "messages",
              .idle = "no such call was seen under steady load"},
    .count = [](const Usage& usage) { return usage.messages; },
    .apply = [](Devices& devices, int64_t each_ns) { devices.SlowMessages(each_ns); },
};

}  // namespace csnake::disturb
