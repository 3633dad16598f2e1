// runner/tests/repro.h — the command that a person types to repeat an experiment.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "config/config.h"
#include "model/runs/run.h"
#include "runner/shell.h"
#include "store/campaign/campaign.h"

namespace csnake::runner {

struct Repro {
  std::string directory;
  std::vector<std::pair<std::string, std::string>> environment;  // CSNAKE_SPOOL first.
  std::vector<std::string> arguments;
  std::vector<std::string> unset = {};  // Variables that the test runs without.
};

// `spool` is a new folder, in which the processes of one run record and share their fault
// (instrument/hooks/page.h). "": one that the shell makes.
// Errors: kNotFound  the campaign has no such workload, or does not say how to run it.
model::Result<Repro> ReproCommand(const config::Config& config, const store::Campaign& campaign,
                                  const model::Experiment& experiment, std::string_view spool);

// One line for a POSIX shell, quoted where needed.
std::string ToShell(const Repro& repro);

}  // namespace csnake::runner
