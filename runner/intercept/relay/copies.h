// runner/intercept/relay/copies.h — the relay's copies of the nodes' sockets.
//
// The relay makes each socket for its caller. So it can connect that very socket later, with all its options, and needs
// no pidfd_getfd, which Docker forbids. A copy keeps a closed socket alive, with its port and in its epoll sets. So the
// relay drops the copy of a TCP socket when that listens or connects, and of a UDP socket when that has its port. It
// takes the UDP socket again for the moments in which a fault needs it, and keeps it only where that is forbidden.
#pragma once

#include <map>

#include "runner/intercept/relay/address.h"
#include "runner/intercept/relay/call.h"

namespace csnake::relay {

struct Copy {
  const Address& Own() { return bound.port() != 0 ? bound : bound = Address::Of(*file); }
  void ReleaseIfIdle() {
    if (can_be_taken_again && late_datagrams == 0) file = {};
  }

  Descriptor file;
  const Caller* caller = nullptr;
  bool is_udp = false;
  bool can_be_taken_again = false;
  bool has_refusal = false;     // Its next connect() only reports that, and begins no connection.
  bool is_cut_by_port = false;  // It has a TTL of its own, so the filters of a cut know it by its port.
  Address bound = {};
  Address peer = {};                          // Of a connected UDP socket.
  int late_datagrams = 0;                     // That are still to leave from it.
  std::optional<uint32_t> drops_at_cut = {};  // The kernel's count, while a link to it is cut.
};

using Copies = std::map<ino_t, Copy>;

}  // namespace csnake::relay
