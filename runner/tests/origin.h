// runner/tests/origin.h — which build a campaign belongs to, and the fault points of that build.
#pragma once

#include <cstdint>
#include <optional>

#include "config/config.h"
#include "runner/progress.h"
#include "runner/tests/project.h"
#include "store/campaign/campaign.h"

namespace csnake::runner {

// Writes project, seed and binaries to the campaign, and returns its catalogue. `seed`: absent: as stored, or 1.
// Errors: kMismatch  the campaign belongs to another build; those of the store.
model::Result<model::Catalogue> WriteOrigin(const config::Config& config, const Project& project,
                                            std::optional<uint64_t> seed, store::Campaign& campaign);

// Adds the programs and libraries that the stored campaign knows: plugins, what a command started.
// Those that are gone are left out.
model::Result<void> AddStoredModules(const store::Campaign& campaign, const std::string& root, Project& project);

// For work that needs no tests: the programs that csnake.yml names and those that the campaign knows.
// Errors: kNothingToTest  nothing of it has hooks; as WriteOrigin().
model::Result<Project> JoinCampaign(const config::Config& config, std::optional<uint64_t> seed,
                                    store::Campaign& campaign, ProgressSink& sink);

}  // namespace csnake::runner
