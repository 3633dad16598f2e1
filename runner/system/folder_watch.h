// runner/system/folder_watch.h — notices a {dir} that is over its limit, or whose file system is full.
//
// The folders are usually in memory, and simulated time fills them fast. What a system does without room says nothing
// about its trigger, so either ends the soak.
#pragma once

#include <cstdint>

#include "model/status.h"
#include "runner/system/soak_commands.h"

namespace csnake::runner {

// Threads: one at a time. Cost: a system call, and at most a fiftieth of the time for adding up files.
class FolderWatch {
 public:
  explicit FolderWatch(const SoakCommands& commands) : commands_(commands) {}  // They outlive it.

  // Errors: kInvalidArgument  names the folder and the remedy. Another try or another clock would not help.
  model::Result<void> Look();
  int64_t bytes() const { return bytes_; }  // In all folders, when they were last added up.

 private:
  const SoakCommands& commands_;
  int64_t next_ns_ = 0;
  int64_t next_real_ns_ = 0;
  int64_t bytes_ = 0;
};

}  // namespace csnake::runner
