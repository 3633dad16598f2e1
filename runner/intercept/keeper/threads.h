// runner/intercept/keeper/threads.h — every thread of one system, and what the kernel says that it does.
//
//   the ids that the kernel has given out since the last time => those that descend from a supervisor => /proc/ID/stat
//
// So no thread is missed, however it was started. Threads: one at a time.
// Cost: one system call for each state and for a Discover() that finds nothing, and three for each new id on the machine.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string>
#include <unordered_map>
#include <vector>

#include "model/status.h"
#include "runner/process/descriptor.h"

namespace csnake::runner {

// kAwaitsTracer: another thread than the one that asks has stopped it with ptrace. kStands: it is stopped otherwise, or a zombie.
enum class Doing : uint8_t { kRuns, kAwaitsDisk, kAwaitsTracer, kSleeps, kStands, kGone };

struct SystemThread {
  pid_t id = 0;
  pid_t process = 0;
  Descriptor state;
  Descriptor place = {};  // Where in the kernel it sleeps, which is quicker to read.
  Descriptor time = {};   // Its processor time, once that was asked for.
  Descriptor call = {};   // The same of its system call.
  std::string name = {};  // Of the first thread of a process: as of the last Ask().
  // These are the keeper's.
  std::string checked_name = {};
  int64_t check_ns = 0;
  int64_t seen_ns = 0;
  int64_t charged_ns = 0;

  bool IsSupervisor() const { return name == "csnake-supervis"; }  // The kernel keeps 15 letters.
};

class SystemThreads {
 public:
  // Errors: kUnavailable  this kernel's /proc does not tell enough.
  static model::Result<SystemThreads> Make();

  // Before the next Discover() after its start.
  void AddSupervisor(pid_t pid) { Add(pid, pid); }
  // Returns whether an id was given to something that has ended already, or is still being made. It may forget such threads.
  bool Discover();
  // Adds it if it belongs to the system. False: there is no such thread on the machine.
  bool Consider(pid_t id);
  // No thread of the system is making another now, so the ids that were not found belong to none.
  void NoteAllSleep() { unseen_.clear(); }

  SystemThread* Find(pid_t id);  // Null: it is none of them.
  std::unordered_map<pid_t, SystemThread>& all() { return threads_; }
  size_t size() const { return threads_.size(); }
  // Why a thread could not be watched; empty when all can.
  const std::string& failure() const { return failure_; }

  // On a busy machine the keeper may have asked the relay before a thread turned to it. That wait says nothing against the
  // program. The relay can then still run, or it has answered and the thread is no longer where it was.
  bool SleepsInIdleSystem(SystemThread& thread);

  static Doing Ask(SystemThread& thread);
  static int64_t ProcessorNs(SystemThread& thread);
  // "NUMBER 0xFIRST 0xSECOND ...", or "running". Empty where the kernel hides it.
  static std::string CallOf(SystemThread& thread);
  static bool MayAwaitDisk();  // Whether any thread of the machine does. It costs as much as asking some dozen.

 private:
  explicit SystemThreads(Descriptor last_id);
  pid_t LastId() const;
  void Add(pid_t id, pid_t process);
  bool ForgetEnded();

  Descriptor last_id_;
  pid_t considered_ = 0;
  size_t living_ = 0;                          // After the last ForgetEnded().
  std::vector<std::pair<pid_t, int>> unseen_;  // Each with the times that it was looked for.
  std::unordered_map<pid_t, SystemThread> threads_;
  std::string failure_;
};

}  // namespace csnake::runner
