// runner/system/soak_events.h — ordinary things that happen to a running system: a command, a pause, a kill, a restart.
//
//   config::SoakEvent => the processes of the soak that run the program => signals, or a process of its own
//
// Only processes below the soak's supervisors get signals (process_tree.h). What an event starts is below one, too, and
// ends with the soak at the latest.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "config/config.h"
#include "model/status.h"
#include "runner/process/process.h"
#include "runner/process/process_tree.h"
#include "runner/system/soak.h"
#include "runner/system/starts.h"

namespace csnake::runner {

// Threads: one at a time.
class SoakEvents {
 public:
  // `root`: where the paths of programs begin. `base`: environment and directory of commands;
  // outputs are made beside its own.
  SoakEvents(std::string root, Command base, const config::Timeouts& timeouts, ProcessTree& tree, const Starts& starts)
      : root_(std::move(root)), base_(std::move(base)), timeouts_(timeouts), tree_(tree), starts_(starts) {}

  // Errors: kNotFound         no process runs the program, or none with a command line as `match` says;
  //         kInvalidArgument  `match` is no regular expression;
  //         kUnavailable      a command cannot be started; a program cannot be started again.
  model::Result<void> Run(const std::string& event, const std::vector<std::string>& words);
  model::Result<void> Pause(const config::SoakEvent& event);
  model::Result<void> Restart(const config::SoakEvent& event);
  model::Result<void> Kill(const config::SoakEvent& event);
  void Continue(const config::SoakEvent& event);
  // Errors: kUnavailable  what the event started has ended with an error; the
  // end of its output is in the message.
  model::Result<void> Finish(const config::SoakEvent& event);

  // Adds the programs that have ended after their restart to `state.ended_servers`, and tells of the commands
  // of events: whether the last still runs, and how one has failed.
  void Look(SoakState& state);
  // Whether the command of an event, or what it left running, is still there.
  bool HasCommand();
  // The processes that an event of this program would act on. Errors: as Pause().
  model::Result<std::vector<HeldProcess>> Find(const std::string& program, const std::string& match);

 private:
  model::Result<void> Kill(const std::vector<HeldProcess>& processes);
  model::Result<void> Start(const std::string& event, Command command);

  struct Started {
    std::string event;
    std::string output;
    Process process;
    bool told = false;  // Its end was reported, or is the doing of a later event.
    bool is_command = true;
    std::string restarts = {};  // The program that it starts again, until that ends.
  };
  // Says once how it has failed; empty while it runs.
  static std::string TakeFailure(Started& started);

  std::string root_;
  Command base_;
  config::Timeouts timeouts_;
  ProcessTree& tree_;
  const Starts& starts_;
  std::map<std::string, std::string> failed_;  // How a program ended after its restart.
  int outputs_ = 0;
  std::vector<Started> started_;
  std::multimap<std::string, HeldProcess> paused_;  // By the event's name.
};

}  // namespace csnake::runner
