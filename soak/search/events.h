// soak/search/events.h — the lengths at which events are tried, and the trials of those beyond the required set. Pure.
#pragma once

#include <span>
#include <vector>

#include "soak/evidence/table.h"
#include "soak/search/wanted.h"

namespace csnake::soak {

model::Trigger FirstTrigger(const config::SoakEvent& event);  // The event at its first length.
// At a length that outlasts `timeout_ns`, or the usual time-outs for 0, unless its length is fixed.
model::Trigger LongTrigger(const config::SoakEvent& event, int64_t timeout_ns);

// Adds the first trials of Subject::searched_events. They belong to the search for a vulnerable state, unless the options
// name them.
void WantSearchedEvents(const Searched& soak, std::vector<Wanted>& wanted);

// The required set takes each server away in several ways. A gate needs them all, but a search begins with the first way,
// because the others mostly tell the same. So outside a gate this lowers the priority of their first trials.
void PostponeFurtherAbsences(const Searched& soak, std::span<Wanted> wanted);

// Adds a longer absence of each victim during whose longest one a queue, a lag or a folder kept growing.
void WantLongerAbsences(const Searched& soak, std::vector<Wanted>& wanted);

}  // namespace csnake::soak
