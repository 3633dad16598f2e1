// model/clock.h — the clock on which a trial or a run is made.
#pragma once

#include <cstdint>
#include <string_view>

namespace csnake::model {

// Numbers are frozen: they stand in stores.
enum class Clock : uint8_t {
  kReal = 0,
  kSimulated = 1,  // It advances by the system's work, and jumps to the next deadline when every thread waits.
};

constexpr std::string_view ToName(Clock clock) { return clock == Clock::kReal ? "real" : "simulated"; }

}  // namespace csnake::model
