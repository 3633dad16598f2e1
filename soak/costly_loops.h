// soak/costly_loops.h — which loops get an added cost, in which order, and with which triggers?
//
//   the survey + the sweep without a cost => loops, the most promising first => vulnerable.h
//
// A loop can sustain an outage only if a failure gives it more work. The trigger has to outlast the time-outs that wait
// for the loop's thread. Pure.
#pragma once

#include <cstdint>
#include <vector>

#include "soak/family.h"
#include "soak/stages.h"

namespace csnake::soak {

struct CostlyLoop {
  model::Fault fault;
  // Their lengths are on the system's own clocks, and 0 for an event that has none. The first is the most promising.
  struct Try {
    model::Trigger trigger;
    int64_t outlasts_ns = 0;  // A stall of this length fires the time-out that is aimed at.
    bool promising = false;   // Another try probably does not stand for it.
  };
  std::vector<Try> tries = {};
  double iterations = 0;                        // Of a loop that runs only in a recovery: in one of them. Otherwise 0.
  std::vector<model::Trigger> beginnings = {};  // Of such a loop: triggers after which it runs, as in Try.
  bool fed = false;                             // A stall of its own thread gave it more work.
  bool early = false;                           // It is tried before any outage is confirmed.
};

// The loops of stitched cycles, then those that run only in a recovery, then those to which a stall of their own
// thread gave more work, then those to which any trigger did, then the rest, the busiest first.
std::vector<CostlyLoop> CostlyLoops(const Subject& subject, const Family& family, const SweepOptions& options);

// Lengths for a system under strain, the most promising first: that for the longest time-out which the first
// stall fires, since a trial costs thirteen times its length; then the longer ones, then the shorter.
std::vector<int64_t> StrainedLengths(std::span<const model::Margin> margins);

}  // namespace csnake::soak
