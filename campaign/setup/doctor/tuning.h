// campaign/setup/doctor/tuning.h — the numbers of the short try of a soak, each with its reason.
#pragma once

#include <cstddef>
#include <cstdint>

#include "soak/tuning.h"

namespace csnake::doctor {

inline constexpr int64_t kTryLookNs =
    50 * soak::kMillisecond;                                 // Reports of health are timed more finely than in trials.
inline constexpr int64_t kTryWarmupNs = 10 * soak::kSecond;  // A longer `warmup` is cut to this.
inline constexpr int64_t kTryRestNs = 1 * soak::kSecond;     // At rest: at least so long, and for so many reports,
inline constexpr size_t kTryValues = 4;
inline constexpr int64_t kTryRestMaxNs = 10 * soak::kSecond;  // but no longer than this.
inline constexpr int64_t kTryStallsNs = 15 * soak::kSecond;   // No stall begins after so much time for stalls,
inline constexpr int64_t kTryEventsNs = 12 * soak::kSecond;   // and no event after so much for events.
inline constexpr int64_t kLongerWait = 4;  // Times the --wait that was too short: what the user is told to try.
inline constexpr size_t kTryStalls = 3;
// A stall lasts one and a half intervals of the health, so that a whole interval falls into it, within these bounds.
inline constexpr int64_t kTryStallMinNs = 400 * soak::kMillisecond;
inline constexpr int64_t kTryStallMaxNs = 3 * soak::kSecond;
inline constexpr double kMostlyMadeUp = 0.5;  // Between soak::kMadeUp and this share, one stall decides nothing.
inline constexpr double kFewFailures = 0.05;  // Of the missing answers: so few errors cannot account for them.
inline constexpr double kFilling = 0.5;       // A system that takes so many processors may be filling its data.

}  // namespace csnake::doctor
