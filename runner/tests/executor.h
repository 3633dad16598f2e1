// runner/tests/executor.h — where runs are made: in processes of this machine, or on other machines (campaign/slurm/).
//
//   Add() => execute.h, somewhere => Take()
//
// Threads: one calls; runs end in others.
#pragma once

#include <condition_variable>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "runner/tests/execute.h"

namespace csnake::runner {

class Executor {
 public:
  struct Done {
    uint64_t id = 0;
    model::Result<RunOutcome> outcome;
  };

  Executor() = default;
  Executor(const Executor&) = delete;
  Executor& operator=(const Executor&) = delete;
  virtual ~Executor() = default;

  // Take() gives its end exactly once. The request's target must live until then.
  virtual void Add(uint64_t id, const RunRequest& request) = 0;
  // Runs that wait for a machine end with kInterrupted.
  virtual void StopStarting() {}
  // All runs end with kInterrupted.
  virtual void KillAll() = 0;
  // Absent: no run has ended within 0.2 s.
  std::optional<Done> Take();

 protected:
  void Finish(Done done);  // From any thread.

 private:
  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<Done> done_;
};

// It makes `jobs` runs at once. The arguments must outlive it.
std::unique_ptr<Executor> LocalExecutor(int jobs, const std::string& root, RunDirectories& directories);

// Other machines, which see the project under the same path.
struct Machines {
  int count = 1;  // At most.
  int cores = 1;  // Of each.
  // `jobs`: the sum of Target::cpus that each machine runs at once.
  std::function<std::unique_ptr<Executor>(int jobs)> executor = {};
};

}  // namespace csnake::runner
