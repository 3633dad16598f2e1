// runner/process/followers.h — which processes of a run have fault points, but do not follow it. Part of csnake-supervisor.
//
//   descendants => with fault points (section csnake_info in their program) => without the run's page (instrument/hooks/page.h)
//
// Such a process cannot say so itself: it does not know of the run, or may not write there.
#pragma once

#include <sys/types.h>

#include <map>
#include <string>
#include <utility>
#include <vector>

namespace csnake::runner {

// Threads: one. Cost of Look(): some 0.1 ms for each descendant that has fault points.
class Followers {
 public:
  // `spools` is the folder with the page; null or empty: nobody is to follow.
  explicit Followers(const char* spools);

  // Notes descendants of this process that did not follow, now and when it looked before: a process needs a moment
  // from its start until it follows.
  void Look();
  bool suspects() const { return suspects_.size() > lost_.size(); }  // The next look would tell more.
  int lost() const { return static_cast<int>(lost_.size()); }
  const std::string& program() const { return program_; }  // Of the first of them.

 private:
  using File = std::pair<dev_t, ino_t>;
  bool HasFaultPoints(pid_t pid, File& program);
  bool Follows(pid_t pid) const;

  std::string page_inode_;  // Empty: nobody is to follow.
  std::map<File, bool> programs_;
  std::map<pid_t, File> suspects_;
  std::map<pid_t, File> lost_;
  std::string program_;
};

}  // namespace csnake::runner
