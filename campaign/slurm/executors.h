// campaign/slurm/executors.h — the executors of runner/ and soak/ whose runs and trials the tasks of a pool make.
#pragma once

#include <atomic>
#include <memory>

#include "campaign/slurm/pool.h"
#include "runner/tests/executor.h"
#include "soak/run/executor.h"

namespace csnake::slurm {

// All arguments must outlive the executor. `jobs`: as runner::Machines.
std::unique_ptr<runner::Executor> RunExecutor(Pool& pool, int jobs);
std::unique_ptr<soak::Executor> TrialExecutor(Pool& pool, const config::Config& config, soak::Sites& sites,
                                              soak::Healthy& healthy, const std::atomic<int>& stop);

}  // namespace csnake::slurm
