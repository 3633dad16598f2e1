// runner/system/soak_clocks.h — faster clocks for the processes of one system, and a watch for those that keep real time.
//
//   FastClocks::Make(factor) => GiveTo(each command) => runner/intercept/clocks/ in its processes => ClockWatch::Look()
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "model/status.h"
#include "runner/process/process.h"
#include "runner/process/process_tree.h"
#include "runner/system/soak.h"

namespace csnake::runner {

// The default is real time.
class FastClocks {
 public:
  // The epoch is now. `directory` is that of the run.
  // Errors: kInvalidArgument  `factor` is not from 1 to 1,000;
  //         kUnavailable      the library is missing, or has no path that LD_PRELOAD can hold.
  static model::Result<FastClocks> Make(int factor, const std::string& directory);

  // Keeps the libraries that `command` preloads already.
  void GiveTo(Command& command) const;
  int factor() const { return factor_; }

 private:
  int factor_ = 1;
  int64_t epoch_ns_ = 0;
  std::string library_;
};

// A process with hooks says in its spool how fast its clocks are. Of the others, and of io_uring, /proc tells.
//
// Threads: one at a time. Cost of Look(): none at factor 1; else it lists the processes twice a second, and reads the
// memory map of each one, less often as that grows older.
class ClockWatch {
 public:
  // `is_of_load` tells the processes that are meant to keep real time. `system` outlives the watch.
  ClockWatch(int factor, std::string root, ProcessTree& system, std::function<bool(pid_t)> is_of_load)
      : factor_(factor), root_(std::move(root)), system_(system), is_of_load_(std::move(is_of_load)) {}

  // Sets `state.keeps_real_time`; `state` has its time and processes. `may_be_paused`: an event may have stopped a
  // process before it could load its libraries.
  void Look(SoakState& state, bool may_be_paused);

 private:
  struct Seen {
    std::string program;
    unsigned looks = 0;
    bool lacked_library = false;  // At the last look.
  };

  void LookAtSpools(const SoakState& state);
  void LookAtMaps();
  void LookAtMap(pid_t pid, Seen& seen);
  void Report(const std::string& program, const std::string& reason);

  int factor_;
  std::string root_;
  ProcessTree& system_;
  std::function<bool(pid_t)> is_of_load_;
  std::set<uint32_t> checked_;  // Of the processes with hooks that the last state had, by their order of start.
  std::map<pid_t, Seen> seen_;
  int64_t maps_ns_ = 0;  // When the memory maps were looked at last.
  std::string found_;
};

}  // namespace csnake::runner
