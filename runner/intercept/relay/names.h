// runner/intercept/relay/names.h — the names and addresses of the servers, and the name server that the nodes ask.
//
// Each server has an address on loopback that stands for all its listeners, and gets another one when it moves. A node reads
// our /etc/resolv.conf, and its UDP socket to port 53 is connected to the relay. So no look-up leaves the machine.
#pragma once

#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "runner/intercept/relay/address.h"
#include "runner/intercept/relay/call.h"
#include "runner/intercept/relay/loop.h"

namespace csnake::relay {

class Names {
 public:
  Names(Loop& loop, const Page& page, std::vector<Node>& nodes);

  static uint32_t HostOf(const Node& server);  // As Address::FourHost().
  Node* ServerAt(const Address& to) const;     // Also by an address that it has left. Null for any other.

  // These three do nothing unless the soak uses names.
  std::optional<int64_t> AnswerOpen(const Call& call) const;
  std::optional<Address> NameServerFor(const Address& to) const;
  bool IsOtherResolver(std::string_view socket_name) const;  // A service of this machine, which knows no name of ours.

  void AnswerLookups();

 private:
  std::vector<unsigned char> ReplyTo(std::span<const unsigned char> query);

  std::vector<Node>& nodes_;
  Descriptor socket_;  // None unless the soak uses names.
};

}  // namespace csnake::relay
