// runner/system/soak_activity.h — what the servers of one system do with files, sockets and their log (model/runs/activity.h).
//
//   libcsnake_activity.so in each of their processes => a page for each server => AddTo() => the system's counts
//                                                       their output           =>
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "config/config.h"
#include "model/ids.h"
#include "model/status.h"
#include "runner/process/process.h"
#include "runner/system/server_devices.h"
#include "store/spool/live_counts.h"

namespace csnake::runner {

// Threads: one at a time.
class SoakActivity {
 public:
  // `directory` is that of the run. `links`: null without a relay.
  // Errors: kUnavailable  the library is missing, or a page cannot be made.
  static model::Result<SoakActivity> Make(const config::Soak& soak, const std::string& directory, Links* links);

  // `command` starts that server, which then has `processes`. Every server needs this call before the others.
  void GiveTo(const std::string& server, Command& command, ProcessTree& processes);
  // Of the load, only its messages and connection attempts are counted. Without servers there is no load.
  void GiveToLoad(Command& command) const;
  uint64_t MessagesOfLoad() const;
  // Its own errors tell of an outage better, so from now on it has no other signs.
  void NoteHooks(const std::string& server) { servers_.at(server).has_hooks = true; }

  // Any site may be given: the cost that an activity had is taken away.
  void SetCost(model::SiteId site, int64_t each_ns);
  // The cost of a fault comes on top of that, until the same call with its negative takes it away.
  void AddCost(const std::string& server, const disturb::Stress& stress, int64_t each_ns);
  uint64_t Paid() const;
  // The iterations of this stress that the server has made so far.
  uint64_t UsedBy(const std::string& server, const disturb::Stress& stress) const {
    return stress.count(servers_.at(server).devices->Used());
  }
  // As RestUntilOn(). A slow processor and a limit on memory act only here.
  void RestUntil(SimulatedClock* clock, int64_t end_ns);
  bool HasRunOutOfMemory(const std::string& server) const { return servers_.at(server).devices->memory().has_killed(); }
  bool StopsServers() const { return !slow_.empty(); }

  void CountLogLines();  // At each look, before the output is freed.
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
    std::unique_ptr<ServerDevices> devices = {};
    disturb::Usage used = {};
    std::map<model::Activity, int64_t> lasting_ns = {}, added_ns = {};  // From SetCost() and from AddCost().
  };

  void ApplyCost(Server& server, const disturb::Stress& stress);
  void AddWork(store::Counts& counts);
  void Watch(const std::string& page, Command& command) const;

  std::string library_;
  std::string load_file_;
  std::shared_ptr<csnake_activity> load_page_;
  Links* links_ = nullptr;
  std::map<std::string, Server> servers_;
  std::vector<SlowProcessor*> slow_;
  std::map<model::Activity, uint64_t> of_all_;  // At each look, the busiest server stands for all.
};

}  // namespace csnake::runner
