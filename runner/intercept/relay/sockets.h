// runner/intercept/relay/sockets.h — answers the nodes' calls on sockets, and so knows who listens where.
#pragma once

#include <map>

#include "runner/intercept/relay/copies.h"
#include "runner/intercept/relay/datagrams.h"
#include "runner/intercept/relay/names.h"
#include "runner/intercept/relay/streams.h"

namespace csnake::relay {

class Sockets {
 public:
  Sockets(Copies& copies, Streams& streams, Datagrams& datagrams, Bypasses& bypasses, const Names& names,
          SocketTimers& timers, OpenSockets open_sockets)
      : copies_(copies),
        streams_(streams),
        datagrams_(datagrams),
        bypasses_(bypasses),
        names_(names),
        timers_(timers),
        open_sockets_(std::move(open_sockets)) {}

  int64_t Answer(const Call& call);
  void Forget(const Caller& caller);
  void LookForUnseen() const;  // Sockets that were connected without a call.
  // A node that listens on the port of another node; null is the rule. The kernel chooses between the two.
  const Node* sharing() const { return sharing_; }

 private:
  struct Listener {
    Address address;
    Node* node;
    ino_t inode;
  };

  int64_t Make(const Call& call);
  int64_t Listen(const Call& call, Copies::iterator place);
  int64_t Connect(const Call& call, Copies::iterator place, const Address& to);
  int64_t GivePort(const Call& call, Copy& copy, const Address& address);
  void NoteUnixSocket(const Call& call, ino_t inode);
  const Listener* ListenerFor(const Address& to, const Node* server) const;
  Route RouteOf(const Call& call, int file, const Address& to) const;
  void Sweep(uint16_t port);

  Copies& copies_;
  Streams& streams_;
  Datagrams& datagrams_;
  Bypasses& bypasses_;
  const Names& names_;
  SocketTimers& timers_;
  OpenSockets open_sockets_;
  const Node* sharing_ = nullptr;
  // By port. They outlast their sockets, since a cut also hides that a server is down.
  std::multimap<uint16_t, Listener> listeners_;
  std::set<ino_t> connected_;                 // They send without an address, so their calls need no look.
  std::map<std::string, Node*> unix_owners_;  // By the name of a Unix socket.
  size_t sweep_at_ = 0;                       // A number of copies.
};

}  // namespace csnake::relay
