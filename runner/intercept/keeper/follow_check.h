// runner/intercept/keeper/follow_check.h — whether every process of a system follows its simulated clock.
//
//   sleeping threads and processes, as the keeper meets them => the first refusal (refusals.h)
//
// It never moves the clock. Threads: the keeper's.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "runner/intercept/keeper/raw_waits.h"
#include "runner/intercept/keeper/threads.h"

struct csnake_simulated;

namespace csnake::runner {

class FollowCheck {
 public:
  // `file`: that of the clock. `page` and `threads` outlive the check.
  FollowCheck(std::string file, std::string root, csnake_simulated& page, SystemThreads& threads)
      : file_(std::move(file)), root_(std::move(root)), page_(page), threads_(threads) {}

  // For a thread that sleeps outside the library's waits. If it has a timeout, the next LookForRawWaits() is due at once.
  bool WaitsInRealTime(SystemThread& thread);
  // Before a jump to `to_ns`, after all threads were found to wait. The keeper itself sees only the first sleep after a wait
  // of the library, and no thread that has never called it.
  void LookForRawWaits(int64_t to_ns);
  // For the first thread of a process that sleeps. It is looked at when it has become another program, and whenever its age
  // has grown eightfold.
  void LookAtProcess(SystemThread& process);

  void Refuse(const SystemThread& thread, const std::string& reason);
  void RefuseSystem(const std::string& reason);
  std::string Refusal() const;  // Empty: the system follows.

 private:
  RawWait LookAtWait(SystemThread& thread);
  void RefuseIfReal(SystemThread& thread);

  std::string file_;
  std::string root_;
  csnake_simulated& page_;
  SystemThreads& threads_;
  int64_t raw_waits_ns_ = 0;  // When they were looked for last.
  std::string refusal_;
};

}  // namespace csnake::runner
