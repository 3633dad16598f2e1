// campaign/slurm/supply.h — keeps as many tasks in Slurm's queue as the work asks for.
//
//   what the pool has and lacks => Step() => submit, list, cancel
//
// Slurm decides where and when a task runs. Its listing never decides what counts: only an answer in a file does.
// Threads: one at a time.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "campaign/slurm/dispatch.h"
#include "campaign/slurm/queue.h"
#include "runner/progress.h"

namespace csnake::slurm {

using Say = std::function<void(runner::Severity, const std::string&)>;

// Tasks by Slurm's names.
struct Roll {
  Demand demand = {};
  std::set<std::string> live = {};
  std::set<std::string> spent = {};  // Since the last roll. They end by themselves.
  std::set<std::string> lost = {};   // Since the last roll.
  bool has_silent = false;           // A live task has missed its beats, and Slurm may know why.
};

class Supply {
 public:
  // `most`: tasks at once, those that wait included.
  Supply(Queue& queue, int most, Say say) : queue_(queue), most_(most), say_(std::move(say)) {}

  // Errors: kUnavailable  Slurm refuses the tasks for good, or none of them begins its work.
  model::Result<void> Step(const Roll& roll, Clock::time_point now);
  // Live tasks that did not run when Slurm was last asked.
  const std::set<std::string>& stopped() const { return stopped_; }

 private:
  struct Coming {
    Clock::time_point since;
    std::string node = {};  // Empty: any.
    bool missed = false;    // One listing lacked it, and its first letter may be on the way.
  };

  void Note(const Roll& roll);
  void Hurry();
  void Cancel(const std::set<std::string>& listed);
  void Look(const Roll& roll, Clock::time_point now);
  void TellWait(const Listed& task, Clock::time_point now);
  model::Result<void> Ask(const Roll& roll, Clock::time_point now);
  model::Result<void> Submit(int tasks, const std::string& node, Clock::time_point now);
  void Once(runner::Severity severity, const std::string& text);

  Queue& queue_;
  int most_;
  Say say_;
  std::map<std::string, Coming> coming_;  // Submitted, and not heard of yet.
  std::set<std::string> heard_;           // Or given up.
  std::map<std::string, int> to_cancel_;  // With the attempts so far.
  std::set<std::string> stopped_;
  std::set<std::string> told_;
  std::string failure_;    // Why the latest task did not begin; empty since one did.
  std::string stuck_;      // Why a task will never begin.
  int fruitless_ = 0;      // Submissions since a task last began.
  int refusals_ = 0;       // In a row.
  int array_ = kArrayMax;  // A queue that is nearly full takes a smaller one.
  bool accepted_ = false;  // A submission was.
  bool answers_ = true;    // The controller.
  Clock::time_point looked_;
  Clock::time_point look_at_;
  Clock::duration pause_ = kAskEvery;  // After the next listing.
  Clock::time_point submit_at_;
};

}  // namespace csnake::slurm
