// soak/run/speed.h — how fast a system runs in simulated time, and what limits that. Pure.
#pragma once

#include <cstddef>
#include <string>

#include "runner/system/soak.h"

namespace csnake::soak {

struct Speed {
  double times = 1;  // Simulated seconds in a real one.
  // Shares of the simulated time in which the system computed, waited for the disk, and waited for a resent packet.
  double work = 0;
  double disk = 0;
  double network = 0;
  double jumps = 0;  // In a simulated second.
  size_t threads = 0;
};

Speed SpeedBetween(const runner::SoakState& from, const runner::SoakState& to);

// What takes most of the real time, as a clause: "its own work takes 4 % of a core".
std::string LimitOf(const Speed& speed);

// An error in simulated time as the reason for a try in real time; empty when it is none.
std::string WhyRealTime(const model::Error& error);

// Why `auto` leaves a system in real time that could follow, as a clause; empty is the rule.
std::string WhyNoGain(const Speed& speed);

}  // namespace csnake::soak
