// runner/process/supervisor.h — what csnake and the program between it and a target,
// csnake-supervisor, share. Private to runner/.
//
//   csnake ── spawn ─▶ csnake-supervisor (own group, sub-reaper) ── fork ─▶ the target's parent (sub-reaper)
//     ── vfork, exec ─▶ target ─▶ its children, daemons, ...
//
// It enforces the time limit and leaves no process of the run behind: everything that escapes the target's process
// group becomes its child and is killed. When csnake dies, by kill -9 too, the kernel tells it, and it kills the run.
// It is two processes because a target may signal its parent: the first continues the second when it is stopped, and
// ends the run when it is killed. csnake does the same for the first.
// A program of its own, beside csnake: forking csnake would copy the page tables of a store and an analysis each time.
#pragma once

#include <atomic>
#include <cstdint>

namespace csnake::runner {

// Its arguments: csnake's process id, the time limit in ns, "1" when what the target leaves running goes on after its
// end and "0" when it is killed, the working directory, a file for stdout and stderr that exists, the time from SIGTERM
// to SIGKILL in ns, Command::network, then the target's command. Its environment is the target's. All signals are blocked,
// and have their default actions.
inline constexpr int kSupervisorArguments = 9;  // With its own name.
inline constexpr int kReportFile = 3;           // Descriptor of the memory file with the report.
inline constexpr unsigned kPrintedMax = 4095;
inline constexpr int kGroupsMax = 65536;  // As in the kernel.

// csnake may read it at any time. Who reads a flag first and then what it speaks of sees that whole.
struct Report {
  std::atomic<bool> launched;      // The target runs, or `start_error` says why not.
  int start_error;                 // errno when the target could not be started, 0 otherwise.
  bool no_directory;               // `start_error` is about the working directory.
  int target;                      // Its process id, and that of its group; 0 before it began.
  int parent;                      // The process id of the target's parent; 0 before it began.
  int wait_status;                 // As of waitpid, when `ended`.
  std::atomic<bool> ended;         // The target ended by itself.
  std::atomic<bool> must_end;      // The first process tells the second to end the run.
  std::atomic<int> parent_signal;  // That the target's parent got, which ends the run; 0 for none.
  std::atomic<bool> frozen;        // A signal has stopped every process of the run, and some seconds have passed.
  std::atomic<bool> lost_output;   // A file for its output had grown too large, and was emptied.
  bool timed_out;
  bool outlasted_grace;  // A process still ran at the end of the grace period.
  bool finished;         // The supervisor came to its end: the other fields hold.
  int64_t wall_ns;
  std::atomic<int> lost;   // Processes with fault points that did not follow the run (followers.h),
  char lost_program[256];  // and the program of the first.

  int64_t frozen_ns;              // From csnake: Command::frozen_ns.
  int64_t real_timeout_ns;        // From csnake: Command::real_timeout_ns.
  int core;                       // From csnake: the processor of a simulated clock; -1 in real time.
  int64_t user;                   // From csnake: Command::user,
  int64_t group;                  // and its group.
  uint64_t files_max;             // From csnake: the target's limit of open files.
  char printed[kPrintedMax + 1];  // From csnake: the path of a terminal or a file for stdout, or empty.
  bool piped;                     // From csnake: the supervisor's stderr is a pipe that stands for the output file.
  int group_count;                // From csnake: how many groups the user has,
  uint32_t groups[kGroupsMax];    // and which.
};

}  // namespace csnake::runner
