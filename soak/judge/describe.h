// soak/judge/describe.h — what a record shows besides its verdict: what rose, what persists, and a timeline. Pure.
#pragma once

#include "model/trials/soak.h"
#include "soak/judge/measures.h"

namespace csnake::soak {

// A trial with this outcome, without its note and its recovery time.
model::Trial Describe(const Measures& measures, model::Outcome outcome);

}  // namespace csnake::soak
