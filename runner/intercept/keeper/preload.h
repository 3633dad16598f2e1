// runner/intercept/keeper/preload.h — gives a library of runner/intercept/ to a command, and tells why a process has not loaded it.
#pragma once

#include <sys/types.h>

#include <string>
#include <string_view>

#include "model/status.h"
#include "runner/process/process.h"

namespace csnake::runner {

// Returns a path that LD_PRELOAD can hold; that may be a new link or a copy in `directory`. `needs` begins a message, as "faster
// clocks need". Errors: kUnavailable  the library is missing, or has no such path.
model::Result<std::string> FindLibrary(std::string_view name, std::string_view needs, const std::string& directory);

// Keeps the libraries that `command` preloads already.
void Preload(const std::string& library, Command& command);

// A library that replaces clocks, with the vDSO that it gives to Go programs (runner/intercept/go/).
class ClockLibrary {
 public:
  // As FindLibrary().
  static model::Result<ClockLibrary> Find(std::string_view name, std::string_view needs, const std::string& directory);
  void GiveTo(Command& command) const;

 private:
  std::string path_, vdso_;
};

// These give clauses, such as "it is linked statically". `variable` is the one that the library reads.
std::string WhyNotLoaded(pid_t pid, const std::string& program, std::string_view library, std::string_view variable);
std::string WhatItsFileForbids(const std::string& program);  // Empty for most programs.
bool IsWrittenInGo(const std::string& program);

// "bin/server keeps real time, because ...". A program under `root` is named from there. `part` is the one
// of the soak that has started it, as "the setup of server a".
std::string KeepsRealTime(const std::string& program, const std::string& root, const std::string& reason,
                          const std::string& part = "");

// A clause as above. It is empty for a process whose calls reach the library of runner/intercept/activity/.
std::string WhyNoActivity(pid_t pid);

}  // namespace csnake::runner
