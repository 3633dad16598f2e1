// runner/tests/project.h — the configured system as it stands on disk now: its tests, its sites, its binaries.
#pragma once

#include <span>
#include <vector>

#include "config/config.h"
#include "model/code/open_sites.h"
#include "runner/programs.h"
#include "runner/progress.h"
#include "runner/tests/adapters.h"
#include "store/campaign/campaign.h"

namespace csnake::runner {

struct Project {
  std::vector<Target> targets;          // Sorted by name.
  model::Catalogue catalogue;           // Of all binaries; file names relative to project.root where they lie below it.
  model::Across across;                 // What decides about open sites in it.
  std::vector<store::Binary> binaries;  // Programs and libraries with hooks, sorted by path.
};

// The programs that csnake.yml names (programs.h), and those that only its tests know: CTest has commands of its own.
std::vector<NamedProgram> ProgramsOf(const config::Config& config, std::span<const Target> targets);

// Lists the tests and reads the catalogues of their programs and of the libraries that these need. A binary without
// instrumentation among others is reported and kept.
// Errors: those of ListTargets() and ReadModules(); kNothingToTest when nothing has a site and no test is a command.
model::Result<Project> Discover(const config::Config& config, RunDirectories& directories, ProgressSink& sink,
                                const ListingLimits& limits = {});

// Adds the other programs that csnake.yml names (programs.h). Discover() has done so; soak trials
// without tests begin with this.
// Errors: those of ReadModules().
model::Result<void> AddPrograms(const config::Config& config, Project& project, ProgressSink& sink);

// Adds a program or library that is known from elsewhere: a run loaded it, or the stored campaign has it.
// Nothing happens when it is known already, has no hooks or is gone. `soaks_only`: no test uses it. Returns
// whether that tells something new.
// Errors: kCorrupt, kUnavailable.
model::Result<bool> AddModule(const std::string& path, const std::string& root, bool soaks_only, Project& project);

// Errors: kNothingToTest  nothing that is known has a site.
model::Result<void> CheckInstrumented(const Project& project);
// The same, unless a soak has `servers`, whose activities are seen without hooks (model/runs/activity.h).
model::Result<void> CheckSoakable(const config::Config& config, const Project& project);

// Keeps the targets whose name contains a match of the regular expression; empty: all.
// Errors: kInvalidArgument  not a regular expression;  kNothingToTest  nothing matches.
model::Result<void> Select(std::vector<Target>& targets, const std::string& expression);

// Errors: kMismatch  a binary that tests use was built anew since the campaign's runs were
//                    made (names it and the remedy).
model::Result<void> CheckBelongs(const store::Meta& meta, const std::string& root);

}  // namespace csnake::runner
