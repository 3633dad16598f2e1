// soak/search/recoveries.h — explores recoveries that outlast a timeout or a buffer, the hardest case first.
//
//   what each recovery of the soak as configured moves through a disk, link or processor
//     => the same trigger, with that device so slow that the recovery outlasts the timeouts and the steady load still fits
//     => if the recovery merely takes longer: a still slower device, and a second strike during the recovery
//
// It needs no capacity: follow/ takes the stress away again where the system stays down. Pure.
#pragma once

#include <vector>

#include "soak/evidence/table.h"
#include "soak/search/wanted.h"

namespace csnake::soak {

// Adds the trials that are not made yet.
void WantSlowRecoveries(const Searched& soak, std::vector<Wanted>& wanted);

}  // namespace csnake::soak
