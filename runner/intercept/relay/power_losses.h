// runner/intercept/relay/power_losses.h — takes from a server's {dir} what a power loss would.
//
//   each call that changes a file => what it would overwrite is kept => a sync, or the age of write-back => that is dropped
//                                                                    => the power returns => it is put back
#pragma once

#include <map>
#include <set>
#include <span>
#include <vector>

#include "runner/intercept/relay/disk_calls.h"
#include "runner/intercept/relay/loop.h"
#include "runner/intercept/relay/unsynced_data.h"
#include "runner/intercept/relay/unsynced_entries.h"

namespace csnake::relay {

class PowerLosses {
 public:
  PowerLosses(const Loop& loop, const std::vector<Node>& nodes, const std::map<uint64_t, Caller>& callers)
      : loop_(loop), nodes_(nodes), callers_(callers) {}

  void BeforeCall(const Call& call, std::span<const DiskAccess> accesses);
  void NotePersistentMapping(const Call& call);  // Of mmap() with MAP_SYNC.
  int64_t Advance();                             // Returns when to call it again.
  void Obey();                                   // After a change of the settings.

 private:
  struct Unsynced {
    void WriteBack(int64_t before_ns) {
      data.WriteBack(before_ns);
      entries.WriteBack(before_ns);
    }

    UnsyncedData data;
    UnsyncedEntries entries;
  };

  static void Sync(const Call& call, uint64_t file, Unsynced& unsynced);
  void NoteMappedFiles(const Node& node, UnsyncedData& data) const;

  const Loop& loop_;
  const std::vector<Node>& nodes_;
  const std::map<uint64_t, Caller>& callers_;
  std::map<const Node*, Unsynced> unsynced_;  // Of the nodes that keep it.
  std::set<ino_t> persistent_;
  int64_t look_ns_ = 0;
};

}  // namespace csnake::relay
