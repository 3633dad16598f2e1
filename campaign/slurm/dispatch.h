// campaign/slurm/dispatch.h — which task has which work, and how many more tasks it takes.
//
//   Add() => waits => Assign(): a task that has begun and has room => Answered(), or Lost() and it waits again
//
// Work goes only to tasks that Slurm has started, so none waits in its queue. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "campaign/slurm/tuning.h"

namespace csnake::slurm {

struct Room {
  double share = 1;        // Of a task.
  std::string group = {};  // Work of one group stays on one node; empty: any node does.
};

struct Demand {
  int anywhere = 0;                  // Further tasks.
  std::set<std::string> nodes = {};  // Each needs one more.
};

class Dispatch {
 public:
  // Lower ids go first.
  void Add(uint64_t id, Room room);
  // Absent: no task has it.
  std::optional<std::string> TaskOf(uint64_t id) const;
  void Remove(uint64_t id);

  void Begun(const std::string& task, std::string node, Clock::time_point now);
  // False: this task does not have the work, so its answer does not count.
  bool Answered(const std::string& task, uint64_t id);
  // Its work waits again, also for another node. Returns the work that has been lost too often, which is removed.
  std::vector<uint64_t> Lost(const std::string& task);

  // Task and work.
  std::vector<std::pair<std::string, uint64_t>> Assign(Clock::time_point now);
  // Removes the tasks that are to end, and returns them.
  std::vector<std::string> TakeSpent(Clock::time_point now);
  // The nodes that a group has left since the last call.
  std::set<std::string> TakeLeft() { return std::exchange(left_, {}); }
  Demand Wanted(Clock::time_point now) const;

 private:
  struct Piece {
    Room room;
    std::optional<std::string> task = {};
    int losses = 0;
  };
  struct Task {
    std::string node;
    Clock::time_point begun;
    Clock::time_point busy_at;
    std::set<uint64_t> work = {};
    double load = 0;

    bool IsOpen(Clock::time_point now) const { return now - begun < kLease; }
  };

  const std::string* NodeOf(const Room& room) const;
  bool HasTaskOn(const std::string& node, Clock::time_point now) const;  // That still gets work.
  void Leave(const std::string& node);
  void LeaveAwaited(Clock::time_point now);

  std::map<uint64_t, Piece> work_;
  std::set<uint64_t> waiting_;
  std::map<std::string, Task> tasks_;
  std::map<std::string, std::string> nodes_;          // By group.
  std::map<std::string, Clock::time_point> awaited_;  // Since when work waits for a task on this node.
  std::set<std::string> left_;
};

}  // namespace csnake::slurm
