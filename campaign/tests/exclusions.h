// campaign/tests/exclusions.h — code that `faults.exclude` names is neither a cause nor an effect. Pure.
#pragma once

#include <vector>

#include "config/config.h"
#include "model/findings/cycle.h"

namespace csnake::campaign {

bool IsExcluded(const model::Catalogue& catalogue, const model::Site& site,
                const std::vector<config::Exclusion>& exclusions);

// Also drops the structural edges that follow from the growth of an excluded loop.
void DropExcluded(const model::Catalogue& catalogue, const std::vector<config::Exclusion>& exclusions,
                  std::vector<model::Edge>& edges);

}  // namespace csnake::campaign
