// store/upgrade/former_ids.h — the ids that earlier releases and campaigns gave an outage. Committed files name it by them. Pure.
#pragma once

#include <string>
#include <vector>

#include "model/findings/cycle.h"

namespace csnake::store {

// The outage as a release saw it that did not count a server's processor time as work.
model::Confirmation WithoutProcessorTime(model::Confirmation outage);

// That of the loops which persist, then that of each finding without an outage whose cycle persists as a whole, then
// those by another cycle or with another of its first `loops` loops in the lead, then that of its line to repair.
std::vector<std::string> FormerIdsOf(const model::Catalogue& catalogue, const model::Findings& findings,
                                     const model::Confirmation& outage, size_t loops);

}  // namespace csnake::store
