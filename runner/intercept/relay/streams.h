// runner/intercept/relay/streams.h — the TCP connections between nodes.
//
//   caller's socket ── door ─▶ near end   ⇄ two flows ⇄   far end ── dial ─▶ the true listener
//
// A connect must not succeed before the listener has heard of it, or the caller would take data for delivered that may
// never arrive. Until then its SYN goes to a black hole. The near end then connects from that port to the caller, which
// TCP takes for a simultaneous open. So the handshake needs no retransmission, whose timer would be real.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <tuple>

#include "runner/intercept/relay/address.h"
#include "runner/intercept/relay/flow.h"
#include "runner/intercept/relay/tcp_timers.h"

namespace csnake::relay {

// Begins to connect a node's socket, and returns the answer to its call. The relay never waits for a listener.
int64_t BeginConnect(int file, const Address& to);

// Where a connect leads. With the addresses of names.h, the relay dials another address than the caller has asked for.
struct Route {
  const Caller* caller;  // It lives for as long as its connect waits.
  Link link;
  Address from, asked, to;
  ino_t listener = 0;
  bool is_stale = false;  // The node has left the address, so nobody answers.
};

class Streams {
 public:
  Streams(Loop& loop, SocketTimers& timers, OpenSockets open_sockets)
      : loop_(loop), timers_(timers), open_sockets_(std::move(open_sockets)) {}

  // As BeginConnect(), through the relay. Across a cut it waits for the healing, or until its kernel would give up.
  int64_t Connect(int file, ino_t inode, const Route& route);
  const Address* PeerOf(ino_t inode) const;  // What its caller asked for; null for any other socket.

  void Forget(const Caller& caller);

  void OnEvent(const Loop::Event& event);
  int64_t Advance();  // Returns when to call it again.
  void Obey();        // After a change of the settings.

 private:
  // Of one end, whose packets get no answer.
  struct Silence {
    TcpTimers timers;
    int64_t since_ns;
    int64_t sent_ns = kNever;
  };
  struct Connection {
    Connection(const Route& way, int64_t now_ns)
        : out(way.link), back(way.link.Back()), route(way), begun_ns(now_ns), is_lost(way.is_stale) {}
    bool IsCut() const { return is_lost || out.link().IsCut() || back.link().IsCut(); }

    End near, far;
    Flow out, back;
    Route route;
    int64_t begun_ns;
    bool is_lost;  // Nothing passes it any more.
    bool is_disowned =
        false;  // It was lost with the power of a node, whose kernel afterwards resets it at its next packet.
    std::optional<Silence> near_silence, far_silence;
    std::shared_ptr<runner::Descriptor> hole;  // While the caller waits there,
    Address caller;                            // from this address.
    int64_t wake_ns = kNever;
  };
  using Place = std::map<ino_t, Connection>::iterator;

  int DoorTo(const Address& to);
  std::shared_ptr<runner::Descriptor> HoleTo(const Address& to);
  void Meet(Place place);
  int Dial(Place place);  // Returns 0 or an errno.
  void Refuse(Place place);
  void ForgetIfAsked(Connection& one);
  int64_t TimeOut(Place place, bool is_near);  // Returns when to call it again.
  int64_t Carry(Connection& one);              // The same.
  void Advance(Place place);
  void Close(Place place, bool resets);
  void DropAbandoned();
  void NoteHalfOpen();

  Loop& loop_;
  SocketTimers& timers_;
  OpenSockets open_sockets_;
  int64_t drop_ns_ = kNever;                 // When DropAbandoned() is due.
  std::map<ino_t, Connection> connections_;  // By the caller's socket.
  std::set<std::pair<int64_t, ino_t>> wakes_;
  std::map<std::atomic<bool>*, bool> half_open_;  // What the page says.
  std::map<std::tuple<int, Host, uint16_t>, runner::Descriptor> doors_;
  std::map<std::tuple<int, Host, uint16_t>, std::weak_ptr<runner::Descriptor>> holes_;
};

}  // namespace csnake::relay
