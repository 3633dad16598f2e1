// cli/executor.h — --executor and the flags of Slurm, which run, soak, gate and doctor share.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "campaign/slurm/cluster.h"
#include "cli/command.h"

namespace csnake::cli {

class ExecutorFlags {
 public:
  void Add(CLI::App& app);
  // Errors: kInvalidArgument  a flag of Slurm is given without its executor.
  model::Result<void> Check() const;
  // Null: this machine. `sink` must outlive it, and take messages from any thread.
  // `holds_campaign`: as slurm::Settings::clears. Errors: those of Check() and of slurm::Cluster::Open().
  model::Result<std::unique_ptr<slurm::Cluster>> Open(const Globals& globals, const config::Config& config,
                                                      runner::ProgressSink& sink, bool holds_campaign = true) const;
  bool is_local() const { return executor_ == "local"; }

 private:
  std::string executor_ = "local";
  std::string partition_, folder_;
  int tasks_ = 0, cpus_ = 0;  // 0: the flag is not given.
  std::vector<std::string> arguments_;
};

}  // namespace csnake::cli
