// config/soaks/recovery.h — `recovery` of a soak or an event: bounds on how long an event may disturb the system.
#pragma once

#include "config/config.h"

namespace csnake::config {

class Entry;

RecoveryBounds ReadRecovery(const Config& config, Entry& entry);

// Refuses a bound that no trial could measure. The soak has all its events.
void CheckRecovery(Entry& entry, const Soak& soak);

// Whether trials of this event tell when its server is back. A killed one never is, and only signals tell of one that
// keeps running.
bool MeasuresBack(const Soak& soak, const SoakEvent& event);

}  // namespace csnake::config
