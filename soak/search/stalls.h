// soak/search/stalls.h — explores the soak as configured: each event, each loop and each error once.
//
//   the events and one loop for each kind of thread, at a first length => the time-outs that wait for them
//     => the same at the lengths of these => every other loop, beyond the time-outs of its thread => errors
//
// Pure.
#pragma once

#include <vector>

#include "soak/evidence/table.h"
#include "soak/search/events.h"
#include "soak/search/wanted.h"

namespace csnake::soak {

// The events that outlast the usual time-outs, where neither hooks nor csnake.yml tell the real ones.
std::vector<model::Trigger> BlindPauses(const Subject& subject, const SweepOptions& options);

// One loop for each kind of thread, among those that `options` choose. Its pointers lead into the survey.
std::vector<const Reached*> FirstLoops(const Subject& subject, const Table& table, const SweepOptions& options);

// By the kind of thread: the time-outs and limits that its first stall brought near or fired.
using HeadroomOfThreads = std::map<size_t, std::vector<model::Margin>>;
HeadroomOfThreads HeadroomOfFirst(std::span<const Reached* const> first, const Table& table);
// A stall of this length outlasts the longest of them in the threads that run `loop`, as far as the clock allows.
int64_t BeyondTimeOutsNs(const Reached& loop, const HeadroomOfThreads& margins, model::Clock clock);

// Adds the trials that are not made yet.
void WantStalls(const Subject& subject, const Table& table, const SweepOptions& options,
                std::span<const Reached* const> first, std::vector<Wanted>& wanted);

}  // namespace csnake::soak
