// cli/open_campaign.h — a pipeline must not stay red because its cache is damaged or comes from another release.
#pragma once

#include <memory>

#include "config/config.h"
#include "store/campaign/campaign.h"

namespace csnake::cli {

// Opens the project's campaign to write. A gate that tries something, by its flags or by the profile, can do without
// the stored campaign: it puts one that it cannot read aside, says so on stderr, and gets an empty one.
// Errors: as Campaign::Open(); kCorrupt and kMismatch only for a gate that tries nothing.
model::Result<std::unique_ptr<store::Campaign>> OpenForGate(const config::Config& config, bool flags_say_try);

}  // namespace csnake::cli
