// runner/system/relaying.h — what passes through the relay (links.h) in one system. It is fixed when the system starts.
#pragma once

#include <set>
#include <string>

namespace csnake::runner {

struct Relaying {
  bool links = false;                // Those among all servers and the load.
  std::set<std::string> disks = {};  // Of these servers.

  bool operator==(const Relaying&) const = default;
};

}  // namespace csnake::runner
