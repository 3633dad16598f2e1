// cli/files.h — what reports are made from, and where they go.
#pragma once

#include <string>

#include "campaign/analysis.h"
#include "report/text/subject.h"

namespace csnake::cli {

// With the source of the findings. `finding`: a fingerprint or a beginning of it; empty: all. Refers to `analysis`.
// Errors: as FindCycle().
model::Result<report::Subject> SubjectOf(const config::Config& config, const campaign::Analysis& analysis,
                                         const std::string& finding);

// "-": to stdout. Else WriteFile(), after the folders that are missing are made.
// Errors: kUnavailable.
model::Result<void> WriteTo(const std::string& path, const std::string& text);

}  // namespace csnake::cli
