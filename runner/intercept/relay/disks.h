// runner/intercept/relay/disks.h — slow, stalled and full disks. A call waits first, and is then made by the node itself.
//
// model/disturb/disk.h says how long a call of a slow disk takes. A stall holds every call on a file.
#pragma once

#include <array>
#include <map>

#include "runner/intercept/relay/disk_calls.h"
#include "runner/intercept/relay/loop.h"
#include "runner/intercept/relay/power_losses.h"

namespace csnake::relay {

class Disks {
 public:
  Disks(const Loop& loop, PowerLosses& power_losses) : loop_(loop), power_losses_(power_losses) {}

  int64_t Answer(const Call& call);
  int64_t Advance();  // Returns when to call it again.
  void Obey();        // After a change of the settings.
  void Forget(const Caller& caller);

 private:
  struct Waiting {
    Call call;
    std::vector<DiskAccess> accesses;
  };

  int64_t Charge(Node& node, const std::vector<DiskAccess>& accesses) const;  // Returns when it is done.

  const Loop& loop_;
  PowerLosses& power_losses_;
  std::multimap<int64_t, Waiting> waiting_;  // By that time.
};

}  // namespace csnake::relay
