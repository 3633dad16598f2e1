// config/soaks/servers.h — the `servers` of a soak. Private to config/.
#pragma once

#include "config/config.h"
#include "config/entry.h"
#include "config/soaks/events.h"
#include "config/soaks/nodes.h"

namespace csnake::config {

// Reads `servers` of the soak's entry, and every `auto_events`.
AutomaticKinds ReadServers(const Config& config, Entry& entry, Members& members, Soak& soak);

// Every {port:NAME}, {dir:NAME} and `ready.port` of a whole soak must name something.
void CheckPortsAndFolders(Entry& entry, const Soak& soak);

}  // namespace csnake::config
