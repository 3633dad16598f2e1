// report/bundle/bundle.h — a finding as a folder for somebody who has no CSnake.
//
//   README.md   the finding, how to repeat it, and the versions     logs/      of a trial that stayed down, and of its control
//   finding.svg its picture                                         files/     csnake.yml, and what the soak read beside it
//   repro.sh    script.h, where the trigger allows one
#pragma once

#include <span>
#include <string>

#include "config/config.h"
#include "report/text/subject.h"
#include "store/campaign/campaign.h"

namespace csnake::report {

// `subject` is of one finding. Returns what the README says on how to repeat it.
// Errors: kInvalidArgument  `folder` is not empty, or no soak trial has shown the finding;
//         kUnavailable      a file cannot be written; those of the store.
model::Result<std::string> WriteBundle(const config::Config& config, const store::Campaign& campaign,
                                       const Subject& subject, std::span<const model::Trial> all_trials,
                                       const std::string& folder);

}  // namespace csnake::report
