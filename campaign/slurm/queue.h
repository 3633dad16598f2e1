// campaign/slurm/queue.h — Slurm's commands for the jobs of one call: sbatch, squeue and scancel.
//
// All of these jobs have one name, which no other job has. A task is one element of a job array, such as "812_3".
// Where Slurm has no job arrays it is a job of its own, and counts as element 0.
// Threads: one at a time.
#pragma once

#include <atomic>
#include <set>
#include <string>
#include <vector>

#include "campaign/slurm/tuning.h"
#include "model/status.h"

namespace csnake::slurm {

struct Listed {
  std::string task;
  bool runs = false;
  std::string reason = {};  // Why it waits, in Slurm's word.
  bool is_stuck = false;    // It asks for more than its partition or account will ever give.
};

struct Refusal {
  std::string why;
  bool passes = false;  // The queue is full, or the controller does not answer.
};

// What Supply needs of Slurm. Tests simulate it.
class Queue {
 public:
  Queue() = default;
  Queue(const Queue&) = delete;
  Queue& operator=(const Queue&) = delete;
  virtual ~Queue() = default;

  // Returns the tasks, which may be fewer. `node`: empty, or where they must run.
  virtual std::expected<std::vector<std::string>, Refusal> Submit(int tasks, const std::string& node) = 0;
  // Errors: kUnavailable  the controller does not answer.
  virtual model::Result<std::vector<Listed>> List() = 0;
  virtual model::Result<void> Cancel(const std::vector<std::string>& tasks) = 0;
  // Why a task ended before it began its work.
  virtual std::string WhyFailed(const std::string& task) const = 0;
};

struct JobSettings {
  std::string name;
  std::string folder;                  // That all nodes see.
  std::string directory;               // In which tasks start.
  std::vector<std::string> command;    // Of a task.
  int cpus = 1;                        // Of a task.
  std::vector<std::string> arguments;  // Further ones for sbatch, which win over ours.
};

// The logs of tasks stay until the end, so they lie apart from the files that are listed all the time.
inline std::string LogsOf(const JobSettings& settings) { return settings.folder + "/logs"; }

class Slurm final : public Queue {
 public:
  // `stop` ends a command that is under way.
  Slurm(JobSettings settings, const std::atomic<int>& stop);

  std::expected<std::vector<std::string>, Refusal> Submit(int tasks, const std::string& node) override;
  model::Result<std::vector<Listed>> List() override;
  model::Result<void> Cancel(const std::vector<std::string>& tasks) override;
  std::string WhyFailed(const std::string& task) const override;

 private:
  // One call of sbatch, for an array of `tasks`, or for a plain job if that is 0. Returns the job's id.
  model::Result<std::string> Sbatch(int tasks, const std::string& node);
  Refusal RefusalOf(const model::Error& error) const;

  JobSettings settings_;
  const std::atomic<int>& stop_;
  std::string clusters_;         // As for --clusters; empty: the one at home.
  int array_max_ = kArrayMax;    // 0: Slurm takes no job arrays.
  std::set<std::string> plain_;  // Listed tasks that are no element of an array.
};

// Cancels this user's jobs that have the name of `folder`: on the cluster that they went to, or else on those that
// `arguments` for sbatch name. Errors: kUnavailable.
model::Result<void> CancelJobs(const std::string& folder, const std::vector<std::string>& arguments);

}  // namespace csnake::slurm
