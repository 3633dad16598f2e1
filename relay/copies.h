// relay/copies.h — the relay's copies of the members' sockets.
//
// The relay makes each socket for its caller. So it can connect that very socket later, with all its options, and needs
// no pidfd_getfd, which Docker forbids. It keeps one of TCP until that listens or connects, and one of UDP for good.
// A copy keeps a closed socket in its epoll sets, so a socket that has a refusal to report there keeps only its entry.
#pragma once

#include <map>

#include "relay/address.h"
#include "relay/call.h"

namespace csnake::relay {

struct Copy {
  const Address& Own() { return bound.port() != 0 ? bound : bound = Address::Of(*file); }

  Descriptor file;
  const Caller* caller = nullptr;
  bool is_udp = false;
  bool has_refusal = false;     // Its next connect() only reports that, and begins no connection.
  bool is_cut_by_port = false;  // It has a TTL of its own, so the filters of a cut know it by its port.
  Address bound = {};
  int late_datagrams = 0;                     // That are still to leave from it.
  std::optional<uint32_t> drops_at_cut = {};  // The kernel's count, while a link to it is cut.
};

using Copies = std::map<ino_t, Copy>;

}  // namespace csnake::relay
