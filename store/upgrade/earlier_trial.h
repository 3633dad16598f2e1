// store/upgrade/earlier_trial.h — migration of trials that were stored without a role. Private to store/.
#pragma once

#include <string_view>

#include "model/trials/soak.h"

namespace csnake::store {

// Fills in the role, the failures and the health of such a trial from what it has. Its outcome stays.
void MigrateEarlier(model::Trial& trial);

// Releases without model::Caveat told it in the note of a trial.
model::Caveat CaveatIn(std::string_view note);

}  // namespace csnake::store
