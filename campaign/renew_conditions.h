// campaign/renew_conditions.h — which trials under conditions does a change make worthless?
//
// The trials with a cost in one loop rest on what that loop bore, and those with other rates or clocks on what the soak
// bore. So each such search is forgotten as a whole, with its trials for the capacity.
#pragma once

#include <set>

#include "model/site.h"
#include "soak/stages.h"
#include "store/campaign.h"

namespace csnake::campaign {

struct ConditionsChange {
  std::set<model::SiteId> concerned = {};  // Faults that the change concerns.
  const model::Catalogue* now = nullptr;   // Null: the code is that of the trials.
  bool all_outages = false;                // Every search in which a system stayed down is forgotten.
};

// Forgets a search when `sweep` makes its loop or one of its triggers again, when its loop is gone, or when a concerned
// fault occurred in it. Its soak then counts as not searched under conditions. `sweep.only` must be there.
// Errors: those of the store.
model::Result<void> ForgetConditional(const soak::SweepOptions& sweep, const ConditionsChange& change,
                                      store::Campaign& campaign);

}  // namespace csnake::campaign
