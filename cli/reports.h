// cli/reports.h — the reports that `csnake gate` and `csnake report` were asked for.
//
// Whatever happens, a report that was asked for says how this call ended: an old or a green one is never left behind.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "campaign/gating/assess.h"
#include "config/config.h"
#include "report/formats/formats.h"
#include "report/text/judgement.h"

namespace csnake::cli {

struct WantedReport {
  const report::Format* format = nullptr;
  std::string path;  // "-": stdout.
};

// As SubjectOf(), with the verdict, and with paths from the top of the repository. Refers to `assessment`.
model::Result<report::Subject> JudgedSubject(const config::Config& config, const campaign::Assessment& assessment,
                                             const std::string& finding);

// A subject without findings whose verdict is inconclusive. `config` is null when csnake.yml could not be read.
report::Subject UnjudgedSubject(const config::Config* config, const std::string& why);

// Writes all that can be written. Errors: that of the first which cannot.
model::Result<void> WriteReports(std::span<const WantedReport> reports, const report::Subject& subject);

// Those that can be written a second time without a trace of the first: plain files, and paths that do not exist.
std::vector<WantedReport> Replaceable(std::span<const WantedReport> reports);

// Whether one of them needs stdout for itself. Annotations do not: they are lines of a log.
bool TakesStdout(std::span<const WantedReport> reports);

}  // namespace csnake::cli
