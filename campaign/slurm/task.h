// campaign/slurm/task.h — what runs on a node: it does the work that csnake writes to it, and writes the answers.
//
//   NAME.work => a thread for each piece => worker.h => NAME.results
//
// It stores nothing and decides nothing. It ends when csnake removes its file or falls silent.
#pragma once

#include <atomic>
#include <string>

#include "config/config.h"
#include "model/status.h"

namespace csnake::slurm {

struct TaskPlace {
  std::string folder;
  std::string name;  // Slurm's.
  std::string node;
};

// Of this program and its configuration file. Errors: those of store::BuildId().
model::Result<std::string> DigestOf(const config::Config& config);

// Errors: kUnavailable  it cannot use the folder, or has no temporary one;  kInterrupted  `stop` was raised.
model::Result<void> ServeTask(const config::Config& config, const TaskPlace& place, const std::atomic<int>& stop);

}  // namespace csnake::slurm
