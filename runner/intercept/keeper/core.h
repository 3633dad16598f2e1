// runner/intercept/keeper/core.h — the one processor on which a system in simulated time runs, together with its keeper.
//
// While the keeper runs there, no thread of the system does. So what it reads about them is of one moment, and no
// wake-up has to cross to another processor.
#pragma once

#include <sched.h>

#include "runner/process/descriptor.h"

namespace csnake::runner {

class Core {
 public:
  // Takes the one that fewest systems have, also those of other csnake processes. Sharing one only costs speed.
  Core();

  int number() const { return number_; }
  const cpu_set_t& allowed() const { return allowed_; }  // All that the calling thread could use.

 private:
  cpu_set_t allowed_{};
  int number_ = 0;
  Descriptor claim_;
};

// For its life the calling thread runs on the core, and takes it from no other thread when it wakes up.
class OnCore {
 public:
  explicit OnCore(const Core& core);
  ~OnCore();
  OnCore(const OnCore&) = delete;
  OnCore& operator=(const OnCore&) = delete;

 private:
  const Core& core_;
  bool was_normal_;
};

}  // namespace csnake::runner
