// runner/system/setup_steps.h — runs the commands that prepare a soak or the folder of one server, one after the other.
//
//   `setup_once`, or the copy that an earlier system has left beside the run directories => `setup`
#pragma once

#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "runner/system/soak_commands.h"

namespace csnake::runner {

class SetupSteps {
 public:
  // `server` is null for the soak's own `setup`. One that `joins` runs its `replace` if it has one. It gets no copy,
  // which would have the identity of the node that it replaces.
  SetupSteps(const SoakCommands& commands, const config::Server* server, bool joins = false);

  // True when all have ended with 0. Errors: kUnavailable  one has not; the message has its command and output.
  model::Result<bool> Advance();
  // `what` happened to the command that began last.
  std::string Explain(const std::string& what) const;

 private:
  Command Helper(const SoakCommands::Words& words, const config::Server* as) const;
  void Add(const std::vector<SoakCommands::Words>& all);
  void AddCopy(const std::string& from, const std::string& to);
  void AddOnce();

  const SoakCommands& commands_;
  const config::Server* server_;
  bool replaces_;
  std::string copy_;  // What this system has made for later ones,
  std::string kept_;  // and where they look for it.
  std::deque<Command> left_;
  Command command_;
  std::optional<Process> process_;
};

}  // namespace csnake::runner
