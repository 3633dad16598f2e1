// model/disturb/stresses/processor.h — a slow processor, or a small share of one.
#pragma once

#include "model/disturb/stress.h"

namespace csnake::disturb {

inline constexpr Stress kProcessor{
    .activity = model::Activity::kProcessor,
    .condition = "processor",
    .unit = Stress::Unit::kFactor,
    .way = Stress::Way::kSignals,
    .most_ns = 49 * model::kProcessorTickNs,  // Beyond 50 times, its stops would act as pauses.
    .is_shared = true,
    .words = {.name = "the processor of",
              .verb = "computes for a millisecond",
              .premise = "the processor of {} is {} slower",
              .plural = "processors",
              .each = "millisecond of work",
              .device = "processor",
              .row = "processor slower by",
              .topic = "slow processors",
              .idle = "it hardly computes under steady load"},
    .count = [](const Usage& usage) { return usage.processor_ns / model::kProcessorTickNs; },
    .apply = [](Devices& devices, int64_t each_ns) { devices.SlowProcessor(each_ns); },
};

}  // namespace csnake::disturb
