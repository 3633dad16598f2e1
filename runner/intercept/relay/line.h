// runner/intercept/relay/line.h — the socket between a node's supervisor and the relay, and what else both need.
//
//   supervisor => relay   once: the node's number, with the descriptor at which its calls arrive
//   relay => supervisor   a thread's id; the answer is an errno, or 0 with a descriptor of its memory
//                         or the number of a file, with a pidfd of its process; the answer has a copy of that file
#pragma once

#include <sys/socket.h>
#include <sys/types.h>
#include <sys/un.h>

#include <optional>

#include "runner/process/descriptor.h"

namespace csnake::relay {

using runner::Descriptor;

// Of kLineFile in an open folder, whose path may be too long for an address.
sockaddr_un LineIn(int folder);

struct Message {
  int number = 0;
  Descriptor file;
};
// A node sends its first message before the relay can answer a call, so the filter lets these flags pass. The last
// two mean nothing to a Unix socket.
inline constexpr int kLineFlags = MSG_NOSIGNAL | MSG_DONTROUTE | MSG_CONFIRM;

bool Send(int line, int number, int file = -1);
std::optional<Message> Receive(int line);  // Absent: the other end is gone.

// While it lives, this thread opens files as the user of `thread`. In a container, root may not look at another's process.
class AsUserOf {
 public:
  explicit AsUserOf(pid_t thread);
  ~AsUserOf();
  AsUserOf(const AsUserOf&) = delete;
  AsUserOf& operator=(const AsUserOf&) = delete;

 private:
  int death_signal_ = 0;
};

}  // namespace csnake::relay
