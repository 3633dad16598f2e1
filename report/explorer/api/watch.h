// report/explorer/api/watch.h — follows a campaign that another csnake may be writing, and never gets in its way.
//
//   .csnake/campaign changes => ReadSnapshot() on a thread of the lowest priority => Api::Show()
//   what its writer tells (store/campaign/activity.h) => Api::SetLive() and Server::Publish()
//
// Reading costs as much as `csnake analyze`; so after each time it rests many times as long as that took.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <thread>

#include "report/explorer/api/api.h"
#include "report/explorer/api/snapshot.h"

namespace csnake::explorer {

struct WatchOptions {
  std::string root;  // Of the project.
  Conclusions conclusions;
  std::string triage = {};    // Path of the file with decisions: they are part of the answers.
  std::string baseline = {};  // Path of the file that says which findings are known.
  Api& api;                   // Answers with what was read last.
  // A Live object of openapi.yaml, when it has changed; at most once a second.
  std::function<void(std::string)> publish;
};

class Watch {
 public:
  // `snapshot` is shown already.
  Watch(WatchOptions options, std::shared_ptr<const Snapshot> snapshot);
  ~Watch() = default;  // Ends the thread, after what it reads now.

 private:
  void Follow(const std::stop_token& stop);
  bool ReadAgain();
  std::string Live() const;
  void Tell(std::string live);

  WatchOptions options_;
  std::shared_ptr<const Snapshot> snapshot_;
  uint64_t files_ = 0;     // Of the store, as they were when the snapshot was read.
  uint64_t baseline_ = 0;  // When that file was written, as of then.
  uint64_t version_ = 0;   // Of the campaign.
  std::string told_;
  std::jthread thread_;  // Last: it uses all of the above.
};

// When the file was written. 0: there is none.
uint64_t WrittenNs(const std::string& path);

}  // namespace csnake::explorer
