// runner/system/soak_load.h — the command of a soak's `run`.
//
// Beside `servers` it is the load alone, and is started again when it ends: load tools stop after a time or a number of
// requests, and many give up when a server restarts. Without `servers` it is the whole system, and its end is final.
#pragma once

#include <optional>

#include "model/status.h"
#include "runner/process/process.h"
#include "runner/process/process_tree.h"
#include "runner/system/soak.h"
#include "runner/system/soak_commands.h"

namespace csnake::runner {

// Threads: one at a time.
class SoakLoad {
 public:
  // `commands` and `system` outlive it.
  SoakLoad(Command command, const SoakCommands& commands, ProcessTree& system);
  ~SoakLoad();
  SoakLoad(const SoakLoad&) = delete;
  SoakLoad& operator=(const SoakLoad&) = delete;

  // Errors: kUnavailable  it cannot be started.
  model::Result<void> Start();
  void End();  // The next Look() starts it again.
  // It stands still until Continue(). If it has ended, it is not started meanwhile.
  void Pause();
  void Continue();
  // Starts it again when that is due, and writes what `state` says about it. `state` has its health and servers.
  // Errors: kUnavailable  it has ended several times and has never worked; the message has its output.
  model::Result<void> Look(SoakState& state);
  const std::string& failure() const { return failure_; }  // How it last ended badly, with its output.
  bool Owns(pid_t pid) const { return own_.Hold(pid).has_value(); }
  void EndIfFrozen() {
    if (process_ && !is_paused_) process_->EndIfFrozen();
  }

 private:
  model::Result<void> NoteEnd(const model::Result<Exit>& exit, const SoakState& state);

  Command command_;
  const SoakCommands& commands_;
  ProcessTree& system_;
  ProcessTree own_;
  std::optional<Process> process_;
  int64_t next_start_ns_ = 0;
  int64_t found_ns_ = 0;  // When `own_` was searched last.
  int searches_ = 0;      // Since its last start.
  std::string failure_;
  int restarts_ = 0;
  bool has_worked_ = false;
  bool is_paused_ = false;
};

}  // namespace csnake::runner
