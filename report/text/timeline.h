// report/text/timeline.h — the course of a soak trial as lines of a terminal.
//
//   health
//       512/s ▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇▇░▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁    0/s
//   error return in kv::Channel::Call (src/channel.cc:50)
//         0/s                     ░▅▇█▇▇▇█▇▇▇▇▇▇█▇▇▇▇▇▇▇   48/s
//
// Each line has a scale of its own, from 0 to its highest rate. Pure.
#pragma once

#include <functional>
#include <string>

#include "model/figures.h"
#include "model/trials/soak.h"

namespace csnake::report {

using model::FormatRate;
using model::FormatSpan;

// The mean of a rate before the trigger, and in the last third of the watch.
struct Rise {
  double before = 0;
  double after = 0;
};
Rise RiseOf(const model::Course& course, const model::RateLine& rate);

// `name` tells what a rate is of. `width`: characters for the whole line, at least 60.
std::string DrawTimeline(const model::Course& course, const std::function<std::string(const model::RateLine&)>& name,
                         size_t width);

}  // namespace csnake::report
