// campaign/impact/revision_changes.h — what changed since a commit, as git tells it.
//
// This decides only where the budget goes first. Which stored results still count never depends on git (stale.h).
#pragma once

#include <string>

#include "campaign/impact/build_difference.h"
#include "config/config.h"

namespace csnake::impact {

// `others_matter`: a changed file that the compiler did not read, and that is no document or file of the gate, concerns
// everything. What git cannot tell does so, too.
Changes ChangesSince(const std::string& commit, const config::Config& config, const Build& now, bool others_matter);

}  // namespace csnake::impact
