// runner/intercept/keeper/packets.h — whether the kernel still owes a system a packet.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <set>
#include <string_view>

#include "runner/process/descriptor.h"

namespace csnake::runner {

// A loaded kernel leaves packets on loopback to a thread of its own. They wait in one queue for each processor.
class Loopback {
 public:
  Loopback();
  // Sends a datagram to itself. When that has come, so has all that was sent on this processor before. Cost: some 5 us.
  void Flush() const;

 private:
  Descriptor socket_;
};

// Of the sockets with these inodes (as csnake_simulated::watched has them), those for which a timer runs that will send again: their own, or their peer's.
// `table` is the text of /proc/PID/net/tcp, followed by that of tcp6.
std::set<uint64_t> AwaitingResend(std::string_view table, const std::set<uint64_t>& inodes);
// The same in the network of that process. Absent: /proc does not tell. Cost: a millisecond or more.
std::optional<std::set<uint64_t>> AwaitingResend(pid_t process, const std::set<uint64_t>& inodes);

// The inodes of the sockets that the process has open.
std::set<uint64_t> SocketsOf(pid_t process);

// When that table is read again while packets are owed, in real time. The clock stands during a reading, which takes a
// tenth of a second after a storm of connections. So the pauses grow with the wait, until readings are a small part of it.
class TablePacer {
 public:
  bool IsDue(int64_t now_ns) const { return now_ns >= next_ns_; }
  void NoteOwed(int64_t begin_ns, int64_t end_ns);  // Of the reading that showed it.

 private:
  std::optional<int64_t> since_ns_;
  int64_t next_ns_ = 0;
};

}  // namespace csnake::runner
