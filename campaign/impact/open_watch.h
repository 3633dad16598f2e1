// campaign/impact/open_watch.h — which files are opened while tests or soaks run.
//
//   inotify on every folder of the project => OpenWatch::Take() => recording.h
//
// A command's words do not say what it reads: a script sources another, a server has a default configuration file. The
// kernel knows. It does not say who opened a file, so what other programs open meanwhile is reported, too; that costs
// runs later, never a wrong verdict. Nothing is loaded into the programs, and they need no privilege.
//
// Threads: one at a time. Cost: one watch for each folder.
#pragma once

#include <map>
#include <set>
#include <string>

namespace csnake::impact {

class OpenWatch {
 public:
  // Watches all below `root` but .git and .csnake, through symbolic links, and the files directly in `others`.
  OpenWatch(const std::string& root, const std::set<std::string>& others);
  ~OpenWatch();
  OpenWatch(const OpenWatch&) = delete;
  OpenWatch& operator=(const OpenWatch&) = delete;

  // The paths of the files and folders that were opened since the last call, by every name that leads to them.
  std::set<std::string> Take();
  // Returns when there is something to take, or after so long.
  void Wait(int most_ms) const;

  // Why some openings may be missing; empty when none is.
  const std::string& blind() const { return blind_; }

 private:
  // Returns whether this folder or file is watched for the first time.
  bool Add(const std::string& path);
  void AddTree(const std::string& root);

  int descriptor_;
  std::map<int, std::set<std::string>> paths_;  // By watch.
  std::string blind_;
};

}  // namespace csnake::impact
