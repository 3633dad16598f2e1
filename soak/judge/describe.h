// soak/judge/describe.h — what a record shows besides its verdict: what rose, what persists, and a timeline. Pure.
#pragma once

#include "model/soak.h"
#include "soak/judge/measures.h"

namespace csnake::soak {

// A trial with this outcome, without its note and its recovery time.
model::Trial Describe(const Measures& measures, model::Outcome outcome);

// A loop with a cost that takes kStrain of its time cannot do much more. It is not one among thousands, so its extra work
// need not stand out from all chance.
bool HasMoreWork(const Measures& measures, const model::Series& loop, Span span);

}  // namespace csnake::soak
