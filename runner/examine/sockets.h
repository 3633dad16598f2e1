// runner/examine/sockets.h — the sockets of a running instance, as the kernel has them. It needs no library in the process.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <map>
#include <set>

#include "model/status.h"

namespace csnake::runner {

struct SocketState {
  bool listens = false;  // For connections.
  bool is_stream = false;
  uint32_t peer_port = 0;
  uint64_t waiting = 0;  // Bytes that were not read, or connections that were not accepted.
};

// The TCP and UDP sockets and the Unix listeners in the network of a process, by inode. Cost: 10 ms or more.
std::map<uint64_t, SocketState> SocketTableOf(pid_t process);

// Resets those connections of the process that have these inodes, and returns how many.
// Errors: kUnavailable  the kernel refuses access to them; the message is a clause.
model::Result<int> ResetSockets(pid_t process, const std::set<uint64_t>& inodes);

}  // namespace csnake::runner
