// config/soaks/builds.h — a soak's `builds`: the values of {build} for the current build and for the previous one.
//
// The placeholder is filled when the file is read, so the rest of CSnake sees two plain lists of servers.
#pragma once

#include "config/config.h"

namespace csnake::config {

class Entry;

void ReadBuilds(const Config& config, Entry& entry, Soak& soak);  // After all texts of the soak.

// The same server in the other build; null if the two do not differ.
const Server* InOtherBuild(const Soak& soak, const Server& server);

// The soak whose servers are those of its other build. Its load and its own commands stay as they are.
Soak WithOtherBuild(Soak soak);

}  // namespace csnake::config
