// runner/system/shared_files.h — finds a file that two running systems of this process both use.
//
// A network namespace does not part files. A server replaces the socket file of another, whose load then reaches the
// wrong system. A path outside of {dir} may still be unique, so only the same path in two systems counts.
#pragma once

#include <sys/types.h>

#include <set>
#include <span>
#include <string>

namespace csnake::runner {

// The paths of the socket files that the processes have bound, and of the files that they have open for writing. Logs
// and what lies below `own` are left out. Cost: some 5 us for each descriptor.
std::set<std::string> FilesWrittenBy(std::span<const pid_t> processes, const std::string& own);

// The files of one system, for as long as it runs. Threads: any, at once.
class FileClaims {
 public:
  FileClaims() = default;
  ~FileClaims();
  FileClaims(const FileClaims&) = delete;
  FileClaims& operator=(const FileClaims&) = delete;

  void Set(std::set<std::string> paths);  // They replace the earlier ones.
  // The first path that another system has claimed at the same time; empty when there is none. It stays.
  std::string Shared() const;

 private:
  std::set<std::string> paths_;
  std::string shared_;
};

}  // namespace csnake::runner
