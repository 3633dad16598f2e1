// gate/match/update.h — changes of the baseline, for `csnake baseline` and `csnake triage`. Pure.
#pragma once

#include <span>
#include <string>
#include <utility>
#include <vector>

#include "gate/match/tried.h"
#include "store/committed/baseline.h"

namespace csnake::gate {

// As the stories are now: new ones are added, fixed ones removed. What was not checked stays as it is; so does an
// outage that is only plausible now, because no soak trial was made, or only conditional, while its trigger was not
// survived in the soak as configured. An entry keeps its diagnosis, and the id that this gives it, until there is a new one.
Baseline Update(const Baseline& before, std::span<const Story> now, const Tried& tried);

// Only removes what is fixed, and cycles and conditional outages whose fault points are gone.
Baseline Prune(const Baseline& before, std::span<const Story> now, const Tried& tried);

// Adds a story, or replaces that with the same id.
// The entry also covers those of `now` that have the same id.
Baseline Accept(Baseline baseline, const Story& story, std::span<const Story> now = {});
Baseline Remove(Baseline baseline, const std::string& id);

// Ids that changed with the code, old and new: decisions about them have to follow.
std::vector<std::pair<std::string, std::string>> ChangedIds(const Baseline& before, std::span<const Story> now,
                                                            const Tried& tried);

}  // namespace csnake::gate
