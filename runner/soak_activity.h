// runner/soak_activity.h — what the servers of one system do with files, sockets and their log (model/activity.h).
//
//   libcsnake_activity.so in each of their processes => a page for each server => AddTo() => the system's counts
//                                                       their output           =>
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include "config/config.h"
#include "model/ids.h"
#include "model/status.h"
#include "runner/process.h"
#include "store/live_counts.h"

struct csnake_activity;

namespace csnake::runner {

// Threads: one at a time.
class SoakActivity {
 public:
  // `directory` is that of the run. Errors: kUnavailable  the library is missing, or a page cannot be made.
  static model::Result<SoakActivity> Make(const config::Soak& soak, const std::string& directory);

  // `command` starts that server.
  void GiveTo(const std::string& server, Command& command);
  // Its own errors tell of an outage better, so from now on it has no other signs.
  void NoteHooks(const std::string& server) { servers_.at(server).has_hooks = true; }

  // Any site may be given: the cost that an activity had is taken away.
  void SetCost(model::SiteId site, int64_t each_ns);
  uint64_t Paid() const;

  // Appends what was counted since the system began, unsorted.
  void AddTo(store::Counts& counts);

 private:
  struct Server {
    std::shared_ptr<csnake_activity> page;
    std::string file;
    std::string output = {};
    bool has_hooks = false;
    int64_t read_to = 0;
    uint64_t lines = 0;
  };

  std::string library_;
  std::map<std::string, Server> servers_;
};

}  // namespace csnake::runner
