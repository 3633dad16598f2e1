// runner/tests/held/driver.h — stops what drives a test, so that its servers and its background load go on by themselves.
//
// The driver is the test's first process, and each process without hooks that has started a program with hooks, with its
// ancestors. If the first process has hooks, the test's body runs in its main thread, and only that thread is stopped.
//
// Threads: one thread for the whole life, because Linux ties a traced thread to the thread that traces it.
#pragma once

#include <sys/types.h>

#include <span>

#include "model/status.h"
#include "runner/process/process_tree.h"
#include "store/spool/live_counts.h"

namespace csnake::runner {

class Driver {
 public:
  Driver() = default;
  Driver(const Driver&) = delete;
  Driver& operator=(const Driver&) = delete;
  ~Driver() { Release(); }

  // False: the test's body is running, and may hold a lock that its servers need. Try again later.
  // Errors: kUnavailable  Linux does not let csnake stop one thread.
  model::Result<bool> TryToHold(pid_t first, const ProcessTree& tree, std::span<const store::LiveProcess> hooked);
  // Call it now and then: nobody else learns of the end of a traced thread before this call.
  void Look();

 private:
  model::Result<bool> TryToHoldThread(pid_t thread);
  void Release();

  pid_t traced_ = 0;
};

}  // namespace csnake::runner
