// campaign/slurm/worker.h — does one piece of work on this machine: a run, a survey or a trial.
//
// Each survey and trial has a system of its own. Threads: any, at once.
#pragma once

#include <atomic>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "campaign/slurm/work.h"
#include "config/config.h"
#include "runner/process/run_directories.h"
#include "soak/run/real_world.h"

namespace csnake::slurm {

// As runner::MustRunAlone(), on this machine.
std::optional<std::string> WhyAlone(const config::Config& config, const model::SoakSetup& setup);

class Worker {
 public:
  // The first two must outlive it.
  Worker(const config::Config& config, runner::RunDirectories& directories, std::string node)
      : config_(config), directories_(directories), node_(std::move(node)) {}

  // From the bytes of work to those of its answer (work.h).
  std::string Do(std::string_view work, const std::atomic<int>& stop);

 private:
  model::Result<runner::RunOutcome> Do(RunWork work, const std::atomic<int>& stop);
  model::Result<TrialAnswer> Do(TrialWork work, const std::atomic<int>& stop);
  model::Result<LookAnswer> Do(const LookWork& work, const std::atomic<int>& stop) const;
  model::Result<soak::Sites*> SitesOnce();

  const config::Config& config_;
  runner::RunDirectories& directories_;
  const std::string node_;
  std::mutex mutex_;
  std::unique_ptr<soak::Sites> sites_;  // Runs need none.
};

}  // namespace csnake::slurm
