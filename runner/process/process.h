// runner/process/process.h — one program, run to its end or its time limit, leaving nothing behind.
//
//   Command => Execute() => Exit                          a test
//   Command => Process::Start() => Running() => End()     a system that is looked at while it runs
//
// stdin is /dev/null, stdout and stderr go to a file. The program gets a process group of its own; when it ends, is too slow,
// or csnake dies in any way, all its descendants are killed (supervisor.h).
//
// Threads: Execute() blocks; concurrent calls are independent. A Process: one thread at a time.
// Cost: two small programs started, and one forked.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "model/runs/run.h"
#include "model/status.h"

namespace csnake::runner {

class SimulatedClock;

inline constexpr int64_t kNoTimeout = int64_t{1} << 60;

// As whom a program runs. Only root can be another.
struct User {
  int64_t id = -1;  // -1: as csnake.
  int64_t group = -1;
};

struct Command {
  std::vector<std::string> arguments;    // The first is the program; without a slash it is looked up in PATH.
  std::vector<std::string> environment;  // All of it, "NAME=value".
  std::string directory;
  std::string output;  // File that is made for stdout and stderr.
  int64_t timeout_ns = 0;
  bool leaves_running = false;  // What it leaves running is not killed at its end, but with its Process.
  // Above 0: however the run ends, its processes get SIGTERM first, and SIGKILL if they still run after this time.
  int64_t grace_ns = 0;
  int stop_signal =
      0;  // Unless it is 0, its first process gets this instead, and the others SIGTERM once that has ended.
  bool terminal = false;     // Its stdout reaches `output` through a terminal, where there is one (terminal.h).
  int network = 0;           // The process that holds its network namespace (namespaces.h); 0: that of csnake.
  bool appends = false;      // `output` keeps what an earlier program wrote there.
  std::string printed = {};  // Not empty: a file that is made for stdout, so that `output` has stderr alone.
  int64_t frozen_ns = 2'000'000'000;  // A test may stop itself for a moment, and have a timer continue it.
  // Null: real time. Its limits and its length are on this clock, which runs whenever somebody waits for the Process.
  std::shared_ptr<SimulatedClock> clock = {};
  int64_t real_timeout_ns = kNoTimeout;  // A second limit, on the machine's clock.
  User user = {};
};

// How long a program may still seem frozen after it was continued. Its supervisor may be late to hear of that.
inline constexpr int64_t kFrozenLagNs = 2'000'000'000;

struct Exit {
  model::Ending ending = model::Ending::kPassed;  // kPassed, kFailed, kCrashed or kTimedOut.
  int status = 0;                                 // Exit code, or signal of a crash.
  int64_t wall_ns = 0;
  int lost = 0;              // Processes with fault points that did not follow the run (followers.h),
  std::string lost_program;  // and the program of the first.
  // Why the run was aborted, as a clause: "it sent SIGTERM to its parent process". Empty is the rule.
  std::string misbehaviour = {};
  bool lost_output = false;  // It printed so much that its file was emptied (output.h).
};
std::string ToText(const Exit& exit);  // "exit 1", "signal 11", "time limit"; then the misbehaviour.

// Level of the stop flag: 1 starts nothing new, 2 also kills what runs.
inline constexpr int kStopStarting = 1;
inline constexpr int kStopNow = 2;

// Errors: kUnavailable  it could not be started (the message names the program and the reason);
//         kInterrupted  `stop` rose to `kill_at`.
model::Result<Exit> Execute(const Command& command, const std::atomic<int>& stop, int kill_at = kStopNow);

// A program while it runs.
class Process {
 public:
  // Errors: kUnavailable  as Execute(), but that the program itself cannot be started is told by the calls below.
  static model::Result<Process> Start(const Command& command);
  Process(Process&&) noexcept;
  Process& operator=(Process&&) noexcept;
  ~Process();  // Ends it, and what it left running, and waits until they are gone.

  // Blocks until the program has begun. Errors: kUnavailable  it could not be started.
  model::Result<void> AwaitStart();
  // Not blocking. Gone: what it left running has ended, too.
  bool Running();
  bool Gone();
  // Begins what the destructor does, without blocking, so that several programs share one grace period.
  void AskToEnd();
  // As AskToEnd() when a signal has stopped all its processes for Command::frozen_ns; End() then says that it froze. A pause
  // looks the same, until kFrozenLagNs after its end.
  void EndIfFrozen();
  // Blocks until it is over, and ends it if it is frozen. Errors: as Execute().
  model::Result<Exit> Wait(const std::atomic<int>& stop, int kill_at = kStopNow);
  // How it ended, when it is not Running(). Errors: as Execute().
  model::Result<Exit> End() const;
  // When it is Gone(): whether a process outlasted the grace period, and so got SIGKILL.
  bool OutlastedGrace() const;
  // The first program with fault points that does not follow the run so far (followers.h); empty when all do.
  std::string LostProgram() const;
  // All processes of the run descend from the only child of this one. Neither of the two is one of them.
  int supervisor() const;

 private:
  struct State;
  explicit Process(std::unique_ptr<State> state);
  std::unique_ptr<State> state_;
};

// Lets csnake open as many files as it may. The programs that it starts keep the limit that it was given.
void RaiseFileLimit();

// csnake-supervisor: beside this program, wherever both are installed.
const std::string& SupervisorPath();

// The last `bytes_max` bytes of a file, from the beginning of a line; empty when it cannot be read.
std::string TailOf(const std::string& path, size_t bytes_max);

// Sets "NAME=value" in an environment; "NAME" alone removes it.
void SetVariable(std::vector<std::string>& environment, const std::string& entry);

// This process's environment without what would change how a target's tests run: CSNAKE_*,
// GTEST_*, BOOST_TEST*, sharding.
std::vector<std::string> TargetEnvironment();

}  // namespace csnake::runner
