// runner/process/process_tree.h — the processes that a running system consists of, and signals for them alone.
//
//   supervisors (process.h) => Find(): all that descend from them => Hold(), Signal()
//                                                                 => processor time
//
// A process keeps its supervisor as an ancestor whatever it does, because supervisors adopt orphans.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "runner/process/descriptor.h"

namespace csnake::runner {

// A process that cannot be taken for a later one with the same number. It is held by a pidfd; where there is
// none (Linux before 5.3, a seccomp filter), the time of its start tells it from a later one.
class HeldProcess {
 public:
  explicit HeldProcess(pid_t pid);

  pid_t pid() const { return pid_; }
  bool Signal(int number) const;  // False when it has ended.
  // True when it has ended, or never was. Its number stays taken until its parent knows.
  bool AwaitEnd(int timeout_ms) const;

 private:
  bool Lives() const;

  pid_t pid_;
  Descriptor file_;
  int64_t start_;
};

// Threads: one at a time. Cost: Find() some 5 us for each process of the machine; CpuNs() the same for those of the
// tree. FindRecent() and CpuNs() of all trees together cost a Find() twice a second.
class ProcessTree {
 public:
  // `pid` is a child of csnake that was not waited for.
  void AddSupervisor(pid_t pid);

  // The processes that belong to it now, parents before their children. Supervisors are none of them.
  std::vector<pid_t> Find();
  std::vector<pid_t> FindRecent();  // The same as of half a second ago, or later.
  // Absent when no such process belongs to it (any more).
  std::optional<HeldProcess> Hold(pid_t pid) const;
  // Also for those that begin meanwhile. False: none got it.
  bool Signal(int number);
  // Of all that ever belonged to it. What began less than half a second ago may be missing.
  int64_t CpuNs();
  const std::vector<pid_t>& known() const { return known_; }  // As of the last Find().

 private:
  bool IsSupervisor(pid_t pid) const;
  std::vector<pid_t> FindSince(int64_t since_ns);
  void ForgetEnded();

  std::vector<HeldProcess> supervisors_;
  std::vector<pid_t> known_;
  int64_t found_ns_ = 0;
  int64_t cpu_ns_ = 0;
  int64_t ended_cpu_ns_ = 0;    // Of what ran below supervisors that have ended.
  bool one_has_ended_ = false;  // Since CpuNs() was called.
};

// Kills what a killed supervisor has left: the processes of its session, those that have `variable` ("NAME=value") in
// their environment, and the descendants of both. `supervisor` is a child of csnake that was not waited for.
void KillStrays(pid_t supervisor, const std::string& variable);

pid_t ParentOf(pid_t pid);   // 0 when there is no such process.
int64_t CpuNsOf(pid_t pid);  // With that of the children that it has waited for; 0 when it has ended.
// Absolute path of what it runs, wherever that file is now; empty when it has ended.
std::string ProgramOf(pid_t pid);
// One word that tells the processes of a server apart: model::kMainProcess, or for one that its program has forked the
// beginning of its title ("walreceiver" of "postgres: walreceiver streaming"), or "child" where it has set none.
std::string KindOf(pid_t pid);
std::string DirectoryOf(pid_t pid);
std::vector<std::string> ArgumentsOf(pid_t pid);
std::vector<std::string> EnvironmentOf(pid_t pid);

}  // namespace csnake::runner
