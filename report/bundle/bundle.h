// report/bundle/bundle.h — a finding as a folder for somebody who has no CSnake.
//
//   README.md   the finding, how to repeat it, and the versions     logs/      of a trial that stayed down, and of its control
//   finding.svg its picture                                         files/     csnake.yml, and what the soak read beside it
//   repro.sh    script.h, where the trigger allows one
#pragma once

#include <string>

#include "campaign/analysis.h"
#include "config/config.h"
#include "store/campaign/campaign.h"

namespace csnake::cli {

// Returns what the README says on how to repeat it. Errors: kInvalidArgument  `folder` is not empty, or no soak trial
// has shown the finding; those of FindFinding(), the store and WriteTo().
model::Result<std::string> WriteBundle(const config::Config& config, const store::Campaign& campaign,
                                       const campaign::Analysis& analysis, const std::string& finding,
                                       const std::string& folder);

}  // namespace csnake::cli
