// runner/process/run_directories.h — where targets write while they run: fresh per run, gone afterwards.
//
//   <base>/csnake-XXXXXX/lock    marks it as ours; held while this csnake lives: without a
//                                holder the directory is stale
//   <base>/csnake-XXXXXX/<n>/    spool/ tmp/ output
//
// The base is TMPDIR where that is set and usable. Else it is /dev/shm when 1 GiB is free there and programs may be
// started from it, else config::TemporaryFolder(). For root, tmp/ is open to all users as /tmp is, and spool/ is a link
// to a folder that is open to those who get its real path: a test may drop its privileges.
#pragma once

#include <atomic>
#include <memory>
#include <string>

#include "model/status.h"
#include "runner/process/descriptor.h"

namespace csnake::runner {

class RunDirectories {
 public:
  // Also deletes what dead processes of the same user left behind. `base` is for tests; empty: chosen as above.
  // Errors: kUnavailable  no directory can be made.
  static model::Result<std::unique_ptr<RunDirectories>> Make(std::string base = "");
  ~RunDirectories() { Remove(path_); }
  RunDirectories(const RunDirectories&) = delete;
  RunDirectories& operator=(const RunDirectories&) = delete;

  const std::string& path() const { return path_; }

  // Threads: may be called concurrently.
  model::Result<std::string> Add();
  static void Remove(const std::string& directory);

 private:
  RunDirectories(std::string path, Descriptor lock) : path_(std::move(path)), lock_(std::move(lock)) {}

  std::string path_;
  Descriptor lock_;
  std::atomic<int> next_ = 0;
};

}  // namespace csnake::runner
