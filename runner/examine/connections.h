// runner/examine/connections.h — pairs the two ends of each connection, and tells which end closed first. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>

#include "runner/examine/noted.h"

namespace csnake::runner {

// Fills in `peer`, `subject` and `age_ns` of the steps on sockets, which are in the order of their times. The close of a
// connection that its peer had closed before becomes kClosed. `owners` has the node that listens on each port.
// Behind the relay a server sees other ports than its clients have, so there the order of the connections pairs them.
void PairConnections(std::span<Noted> steps, const std::map<uint32_t, std::string>& owners, bool is_relayed);

}  // namespace csnake::runner
