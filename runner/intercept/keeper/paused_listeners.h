// runner/intercept/keeper/paused_listeners.h — connections that wait for room in the accept queue of a paused server.
//
// The kernel sends their SYN again in real time, but in vain until that server goes on. So they do not hold the clock
// before then. The kernel's back-off grows only with the real time that has passed.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <set>

#include "runner/intercept/keeper/threads.h"

struct csnake_simulated;

namespace csnake::runner {

class PausedListeners {
 public:
  // Takes such connections from the page's watched sockets, and gives them back when the pause is over. `standing`: the
  // processes that are stopped, or zombies. Cost: a pause with a full queue reads all descriptors of the system once.
  void Update(std::set<pid_t> standing, SystemThreads& threads, csnake_simulated& page);
  // Takes the connections to the processes that were paused at the last Update().
  void Take(SystemThreads& threads, csnake_simulated& page);

 private:
  std::set<pid_t> paused_;
  std::optional<std::set<uint64_t>> ports_;  // On which only they listen. Absent: nobody has asked yet.
  std::set<uint64_t> taken_;
};

}  // namespace csnake::runner
