// runner/system/relaying.h — what one system needs for its faults. It is fixed when the system starts.
#pragma once

#include <set>
#include <string>

#include "config/config.h"

namespace csnake::runner {

struct Relaying {
  void AddNeedsOf(const config::Soak& soak, const config::SoakEvent& event);
  bool NeedsRelay() const { return links || !disks.empty(); }

  // What passes through the relay (links.h):
  bool links = false;                // those among all servers and the load,
  std::set<std::string> disks = {};  // and those of these servers.
  bool keeps_unsynced = false;       // The relay notes what a power loss would take from them.
  bool skews_clocks = false;
  bool has_previous_build = false;  // The servers begin with it.

  bool operator==(const Relaying&) const = default;
};

}  // namespace csnake::runner
