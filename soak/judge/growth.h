// soak/judge/growth.h — does something pile up during a trigger? Pure.
#pragma once

#include "soak/judge/measures.h"

namespace csnake::soak {

// Whether a signal, such as a queue or a lag, or the servers' folders grew in both of the last two thirds of the trigger.
bool GrowsDuringTrigger(const Measures& measures);

}  // namespace csnake::soak
