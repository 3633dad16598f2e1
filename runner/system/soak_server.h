// runner/system/soak_server.h — one server of a soak, from its empty folder to its end.
//
//   Join()    => ending => empty folder, `setup` => starting => ready => ended
//   Restart() => ending ==========================> starting
//   TakeDown() => ending, until one of these two
//
// Nothing here waits for the server: Advance() takes the steps that are due. So one way serves the start of a system
// and an event between two looks. A server may detach itself: it lives as long as a process of it does, unless its
// command fails.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "config/config.h"
#include "model/status.h"
#include "runner/process/process.h"
#include "runner/process/process_tree.h"
#include "runner/system/joint_stop.h"
#include "runner/system/setup_steps.h"
#include "runner/system/soak_activity.h"
#include "runner/system/soak_commands.h"

namespace csnake::runner {

class SoakServer {
 public:
  enum class Phase : uint8_t { kUnstarted, kEnding, kPreparing, kStarting, kReady, kEnded };

  // Its processes become part of `system`. All four outlive it.
  SoakServer(const config::Server& server, const SoakCommands& commands, SoakActivity& activity, ProcessTree& system);

  void Join();
  void Restart(int64_t delay_ns = 0);
  void TakeDown();
  void TakePartIn(std::shared_ptr<JointStop> stop);  // After TakeDown(), and until its next start.
  void Supervise() { is_supervised_ = true; }        // From now on, as with `restart: always`.
  void SwitchBuild();  // For its next start. It does nothing if its two builds are the same.
  void Advance();
  // Sends the signal to all its processes. False when it has none. After SIGKILL only an event starts it again.
  bool Signal(int number);
  bool Owns(pid_t pid) const { return own_.Hold(pid).has_value(); }
  // Asks it to end, and waits a short time for that. It is killed if its shutdown would only tidy the run directory.
  void End();
  // After End(): waits for the rest of SoakCommands::LastGraceNs(), and kills what is left.
  void AwaitEnd();
  void EndIfFrozen() {
    if (process_) process_->EndIfFrozen();
  }

  const config::Server& config() const { return *server_; }
  Command& command() { return command_; }  // Of its next start.
  Phase phase() const { return phase_; }
  uint32_t restarts() const { return restarts_; }  // After it had ended by itself.
  std::string LostProgram() const { return process_ ? process_->LostProgram() : ""; }
  const std::string& output() const { return command_.output; }
  const std::string& failure() const { return failure_; }  // In kEnded: why, with its command and output.
  std::string WhatIsAwaited() const;                       // Before kReady: what it has not done yet, as a clause.
  // Whether it seems to be starting, but some of the output that `ready.log` may be in was missed.
  bool MayBeReadyUnseen() const { return phase_ == Phase::kStarting && !has_heard_all_; }
  // "server NAME HOW: " and that clause, with its command and output.
  std::string ExplainWait(const std::string& how) const;
  // Says once that a restart or a join had to kill it, or that it was ended as frozen.
  std::string TakeRemark() { return std::exchange(remark_, {}); }

 private:
  Command ReadyCommand() const;
  bool MayStart();
  model::Result<void> Step();
  model::Result<void> Launch();
  model::Result<void> CheckAlive();
  model::Result<bool> IsReady();
  model::Result<bool> AskReadyCommand();
  bool NeedsShutdown();
  bool HasPrinted(const std::string& text);

  const config::Server* server_;
  const config::Server* other_build_;  // May be null.
  const SoakCommands& commands_;
  const SoakActivity& activity_;
  ProcessTree& system_;
  ProcessTree own_;
  Command command_;
  Command ready_command_;
  Phase phase_ = Phase::kUnstarted;
  bool joins_ = false;          // Its next start is one with an empty folder.
  bool has_new_files_ = false;  // Those of `files` differ in the build of its next start.
  bool is_supervised_ = false;
  bool was_ready_ = false;
  bool has_heard_all_ = true;  // Of its output since its last start.
  int starts_ = 0;
  uint32_t restarts_ = 0;
  int64_t away_until_ns_ = 0;
  int64_t started_ns_ = 0;
  int64_t kill_ns_ = 0;
  int64_t next_question_ns_ = 0;
  int64_t read_to_ = 0;  // Of its output, for `ready.log`.
  std::string answer_;   // How the command of `ready` last failed.
  std::string heard_;    // The end of its output so far.
  std::string failure_;
  std::string remark_;
  std::shared_ptr<JointStop> joint_stop_;
  std::optional<SetupSteps> setup_;
  std::optional<Process> process_;
  std::optional<Process> asked_;
};

}  // namespace csnake::runner
