// runner/intercept/keeper/mapped_code.h — the programs and libraries that the processes of a soak really run.
//
//   /proc/PID/maps => Look() => TakeMappedCode() => the inputs of the trials (campaign/impact/recording.h)
//                            => own_clocks(): those that may have a clock of their own (own_clocks.h)
//
// A command does not name the program behind its script, or a plug-in. A process between two looks is missed.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <set>
#include <span>
#include <string>
#include <vector>

namespace csnake::runner {

// Threads: one at a time. Cost: Look() reads the memory map of each process.
class MappedCode {
 public:
  // Before the system starts. `root`: from where files are named. `own`: the folder of the run.
  MappedCode(std::string root, const std::string& own, bool is_simulated);

  void Look(std::span<const pid_t> processes);
  const std::vector<std::string>& own_clocks() const { return own_clocks_; }  // All so far.

 private:
  bool Lasts(const std::string& path) const;

  const std::string root_;
  const bool is_simulated_;
  const std::chrono::system_clock::time_point begin_ = std::chrono::system_clock::now();
  std::string own_;
  std::set<std::string> seen_;
  std::vector<std::string> own_clocks_;
};

// The absolute paths that any system of this process has shown since the last call. Threads: any, at once.
std::set<std::string> TakeMappedCode();

}  // namespace csnake::runner
