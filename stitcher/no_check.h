// stitcher/no_check.h — cycles in which slow code causes an error, although no timeout or limit lies between the two.
//
// Code can notice slowness only through a clock or a bound. Without such a check the delay has probably just changed the
// order of events in its test, so that a reader finds an empty queue or a closed socket. Overload does not bring more of
// that. But the check may lie in code without hooks, so the cycle is doubtful (model::Cycle::doubt) and not damped.
#pragma once

#include <string_view>
#include <vector>

#include "model/code/site.h"
#include "model/findings/cycle.h"

namespace csnake::stitcher {

inline constexpr std::string_view kNoCheckDoubt =
    "no timeout or limit lies between the slow code and the error, so the delay may only have changed the order of "
    "events; a soak trial decides";

bool LacksCheck(const model::Catalogue& catalogue, const std::vector<model::Edge>& edges, const model::Cycle& cycle);

}  // namespace csnake::stitcher
