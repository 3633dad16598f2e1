// model/disturb/stresses/transfer.h — a slow disk and a narrow link at once, for a recovery that has to pass both in time.
#pragma once

#include <array>

#include "model/disturb/stresses/bandwidth.h"
#include "model/disturb/stresses/read.h"
#include "model/disturb/stresses/write.h"

namespace csnake::disturb {

inline constexpr std::array kTransferParts = {&kRead, &kWrite, &kBandwidth};

inline constexpr Stress kTransfer{
    .activity = model::Activity::kTransfer,
    .condition = "transfer",
    .unit = Stress::Unit::kSpeed,
    .way = Stress::Way::kRelay,
    .most_ns = kBandwidth.most_ns,
    .throttled_ns = kThrottledKibNs,
    .words = {.name = "the disk and the links of",
              .verb = "moves",
              .premise = "the disk and the links of {} each move only {}",
              .plural = "transfers",
              .each = "KiB",
              .device = "disk or link"},
    .count = [](const Usage& usage) { return kRead.count(usage) + kWrite.count(usage) + kBandwidth.count(usage); },
    .parts = kTransferParts,
};

}  // namespace csnake::disturb
