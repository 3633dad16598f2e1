// runner/system/starts.h — how a process of a soak was started, so that it can be started again.
//
// A program with hooks notes that before its main() (instrument/hooks/spool.h). Of any other only the living process tells, and
// its arguments and variables lie in its own memory, where some programs write a title.
#pragma once

#include <sys/types.h>

#include <string>

#include "model/status.h"
#include "runner/process/process.h"

namespace csnake::runner {

class Starts {
 public:
  // `spools`: the directory of the run's spools.
  explicit Starts(const std::string& spools);

  // Makes the processes that start from now on leave notes. Errors: kUnavailable.
  model::Result<void> AskForNotes() const;
  // Its arguments, environment and directory. Errors: kUnavailable  there is no note, and it shows a title.
  model::Result<Command> Of(pid_t pid) const;
  // Deletes the notes of ended processes when there are many, as with a server that forks for each request.
  void Tidy() const;

 private:
  std::string folder_;
};

}  // namespace csnake::runner
