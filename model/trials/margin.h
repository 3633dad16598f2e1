// model/trials/margin.h — how near a time-out or a limit came to firing in a soak trial.
#pragma once

#include <cstdint>

#include "model/runs/run.h"

namespace csnake::model {

struct Margin {
  Fault fault;  // With the outcome that is the failure.
  // From 0, as far from firing as it was ever seen, to 1, it fired; -1: not measured. A trigger includes its watch.
  double at_rest = 0;
  double under_trigger = 0;
  // It fires when the trigger lasts so long: measured where it fired, otherwise extrapolated. 0: the trigger does not
  // bring it nearer, or it fires in health too.
  int64_t fires_after_ns = 0;
  int64_t wait_ns = 0;  // Of a timed wait: the longest time that it was allowed. Otherwise 0.

  bool operator==(const Margin&) const = default;
};

}  // namespace csnake::model
