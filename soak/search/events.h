// soak/search/events.h — the lengths at which events are tried, and the trials of those that no file has asked for. Pure.
#pragma once

#include <vector>

#include "soak/evidence/table.h"
#include "soak/search/wanted.h"

namespace csnake::soak {

model::Trigger FirstTrigger(const config::SoakEvent& event);  // The event at its first length.
// At a length that outlasts `timeout_ns`, or the usual time-outs for 0, unless its length is fixed.
model::Trigger LongTrigger(const config::SoakEvent& event, int64_t timeout_ns);

// Such an event belongs to the search for a vulnerable state, unless `options` name it.
bool MayTryUnasked(const Subject& subject, const SweepOptions& options, const model::Trigger& trigger);
void WantUnaskedEvents(const Searched& soak, std::vector<Wanted>& wanted);

// Adds a longer absence of each victim during whose longest one a queue, a lag or a folder kept growing.
void WantLongerAbsences(const Searched& soak, std::vector<Wanted>& wanted);

}  // namespace csnake::soak
