// campaign/slurm/cluster.h — a Slurm cluster for the runs and trials of one command.
//
//   Open() => ForRuns(), ForTrials() => runner/, soak/ => pool.h <=> shared folder <=> task.h, started by supply.h
//
// Tasks are submitted when there is work. All that remain are cancelled when the cluster is destroyed.
// Threads: any, at once.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "campaign/impact/recording.h"
#include "config/config.h"
#include "runner/progress.h"
#include "runner/tests/executor.h"
#include "soak/run/executor.h"

namespace csnake::slurm {

struct Settings {
  std::string folder;                  // Absolute. Each command makes a folder of its own in it.
  int tasks = 1;                       // At once, at most.
  int cpus = 1;                        // Of each.
  std::vector<std::string> arguments;  // For sbatch.
  std::vector<std::string> command;    // That calls ServeTask(); the command's own folder is added to it.
  // The caller holds the campaign, so jobs and folders of this project were left by a command that was killed.
  bool clears = false;
  std::function<void(runner::Severity, const std::string&)> say;  // Any thread calls it.
};

class Cluster {
 public:
  // `config` must outlive it.
  // Errors: kUnavailable  Slurm's commands are missing, its controller does not answer, or the folder cannot be made.
  static model::Result<std::unique_ptr<Cluster>> Open(const config::Config& config, Settings settings,
                                                      const std::atomic<int>& stop);
  Cluster(const Cluster&) = delete;
  Cluster& operator=(const Cluster&) = delete;
  ~Cluster();

  // Has one task look for these programs. Returns a sentence about its node.
  // Errors: kUnavailable  no task began within `wait_ns`, or its node lacks a program;  kInterrupted.
  model::Result<std::string> Try(std::vector<std::string> programs, int64_t wait_ns, const std::atomic<int>& stop);
  // For work that no budget covers: it ends with kUnavailable when Slurm starts no task for a long time.
  void LimitWaits();

 private:
  struct State;
  explicit Cluster(std::unique_ptr<State> state);
  friend std::optional<runner::Machines> ForRuns(Cluster* cluster);
  friend std::optional<soak::Machines> ForTrials(Cluster* cluster);
  friend std::function<impact::Opened()> OpenedIn(Cluster* cluster);

  std::unique_ptr<State> state_;
};

// Each gives nothing for null, which stands for this machine.
std::optional<runner::Machines> ForRuns(Cluster* cluster);
std::optional<soak::Machines> ForTrials(Cluster* cluster);
std::function<impact::Opened()> OpenedIn(Cluster* cluster);

}  // namespace csnake::slurm
