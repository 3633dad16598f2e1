// runner/intercept/relay/streams.h — the TCP connections between nodes.
//
//   caller's socket ── door ─▶ near end   ⇄ two flows ⇄   far end ── dial ─▶ the true listener
//
// A connect must not succeed before the listener has heard of it, or the caller would take data for delivered that may
// never arrive. Until then its SYN goes to a black hole. The near end then connects from that port to the caller, which
// TCP takes for a simultaneous open. So the handshake needs no retransmission, whose timer would be real.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <tuple>

#include "runner/intercept/relay/address.h"
#include "runner/intercept/relay/flow.h"

namespace csnake::relay {

// Begins to connect a node's socket, and returns the answer to its call. The relay never waits for a listener.
int64_t BeginConnect(int file, const Address& to);

using OpenSockets = std::function<std::set<ino_t>()>;  // Of all nodes. The relay does not see a close.

class Streams {
 public:
  Streams(Loop& loop, OpenSockets open_sockets) : loop_(loop), open_sockets_(std::move(open_sockets)) {}

  // As BeginConnect(), through the relay. Across a cut it waits for the healing.
  int64_t Connect(int file, ino_t inode, Link link, const Address& to);
  const Address* PeerOf(ino_t inode) const;  // What its caller asked for; null for any other socket.

  void OnEvent(const Loop::Event& event);
  int64_t Advance();  // Returns when to call it again.
  void Obey();        // After a change of the settings.

 private:
  struct Connection {
    Connection(Link link, const Address& own, const Address& peer)
        : out(link), back(link.Back()), from(own), to(peer) {}
    bool IsCut() const { return out.link().IsCut() || back.link().IsCut(); }

    End near, far;
    Flow out, back;
    Address from, to;
    std::shared_ptr<runner::Descriptor> hole;  // While the caller waits there,
    Address caller;                            // from this address.
    int64_t wake_ns = kNever;
  };
  using Place = std::map<ino_t, Connection>::iterator;

  int DoorTo(const Address& to);
  std::shared_ptr<runner::Descriptor> HoleTo(const Address& to);
  void Meet(Place place);
  int Dial(Place place);  // Returns 0 or an errno.
  void Advance(Place place);
  void Close(Place place, bool resets);
  void DropAbandoned();

  Loop& loop_;
  OpenSockets open_sockets_;
  int64_t drop_ns_ = kNever;                 // When DropAbandoned() is due.
  std::map<ino_t, Connection> connections_;  // By the caller's socket.
  std::set<std::pair<int64_t, ino_t>> wakes_;
  std::map<std::tuple<int, Host, uint16_t>, runner::Descriptor> doors_;
  std::map<std::tuple<int, Host, uint16_t>, std::weak_ptr<runner::Descriptor>> holes_;
};

}  // namespace csnake::relay
