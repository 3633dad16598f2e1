// config/servers.h — the `servers` of a soak, and the events that come with them. Private to config/.
#pragma once

#include <vector>

#include "config/config.h"
#include "config/entry.h"

namespace csnake::config {

// Reads `servers` and `auto_events` of the soak's entry. Returns the automatic events.
std::vector<SoakEvent> ReadServers(const Config& config, Entry& entry, Soak& soak);

// Appends those of `automatic` that no event of the soak has the name or the effect of.
void AddAutomaticEvents(const std::vector<SoakEvent>& automatic, Soak& soak);

// Every {port:NAME}, {dir:NAME} and `ready.port` of a whole soak must name something.
void CheckPortsAndFolders(Entry& entry, const Soak& soak);

}  // namespace csnake::config
