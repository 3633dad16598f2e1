// report/text/overrun.h — a bound of csnake.yml that a trial exceeded. gate/bounds.h finds them, and the matrix shows them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/trials/soak.h"

namespace csnake::report {

struct Overrun {
  model::SoakSetup setup = {};
  std::string event = {};
  int64_t length_ns = 0;     // Of the event.
  bool is_downtime = false;  // Otherwise the bound is on the recovery time.
  int64_t bound_ns = 0;
};
using Overruns = std::vector<Overrun>;

}  // namespace csnake::report
