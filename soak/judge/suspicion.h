// soak/judge/suspicion.h — what the activity of a system says: errors at hooks, connections, processes and log lines.
//
// Activity is evidence, and no verdict. While the service level is back, it is a suspicion only if work fails and starts
// over. In an outage it tells whether the system struggles, or whether a part of it has just ceased. Pure.
#pragma once

#include <optional>

#include "soak/judge/measures.h"

namespace csnake::soak {

// Whether some failure occurs in each of the last two thirds of `watch`, and is not dying out.
bool KeepsFailing(const Measures& measures, Span watch);

// Whether the failures in `span` come with work that is done again. Background tasks fail under stress too, and waste nothing.
bool StartsOver(const Measures& measures, Span span);

// Whether some rate is far from the usual one throughout `span`.
bool RatesMoved(const Measures& measures, Span span);

// Null without a cost, and for a loop that runs only in a recovery.
const model::Series* SlowedAtRest(const model::TrialRecord& record);
// Whether that loop has more to do than at rest; absent without such a loop.
std::optional<bool> IsStrained(const Measures& measures, Span span);

// As model::Trial::hides_work. It is false only with evidence: work that nobody measured is not absent.
bool HidesWork(const Measures& measures, Span span);

}  // namespace csnake::soak
