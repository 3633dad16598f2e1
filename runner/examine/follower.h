// runner/examine/follower.h — takes the stack of each write to the output, in a program that bypasses the trace library.
//
// ptrace stops the process at each system call, which slows it. So only instances whose verdict is known are followed.
#pragma once

#include <sys/types.h>

#include <latch>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "runner/examine/symbols.h"

namespace csnake::runner {

struct OutputWrite {
  std::string text;  // Its beginning.
  std::vector<CodeAddress> stack;
};

// It follows nothing if the kernel refuses to attach, which the sampler reports. Threads: one at a time.
class Follower {
 public:
  // It returns once it has attached, because simulated time would otherwise run past the writes that it is to see.
  explicit Follower(pid_t process);
  Follower(const Follower&) = delete;
  Follower& operator=(const Follower&) = delete;
  ~Follower() { End(); }

  // The writes since the last call. Each is noted before it takes place.
  std::vector<OutputWrite> Take();
  void End();

 private:
  void Follow(pid_t process);

  std::mutex mutex_;
  std::vector<OutputWrite> writes_;
  std::latch attached_{1};
  std::thread thread_;
};

}  // namespace csnake::runner
