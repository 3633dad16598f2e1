// soak/diagnose/overload.h — the queue that does not drain, the node that is busy, and the work that is wasted. Pure.
#pragma once

#include <optional>
#include <string>

#include "soak/diagnose/observed.h"

namespace csnake::soak {

// It is far longer than in the twin at each of the later samples, and does not shrink. Those of a node come before a signal.
std::optional<model::Queue> QueueOf(const Observed& failed, const Observed& twin);

// The server that keeps a processor busy, and does not in the twin. Empty: there is none.
std::string BusyNode(const Observed& failed, const Observed& twin);

// Whether the node still sends or logs at a good part of its healthy pace.
bool MakesProgress(const Observed& failed, const Observed& twin, const std::string& node);

// Fills in `wasted` and `wasted_of` for the diagnosis's `node`.
void AddWaste(const Observed& failed, model::Diagnosis& diagnosis);

}  // namespace csnake::soak
