// runner/intercept/relay/tcp_timers.h — when a node's kernel would give up a connection that has fallen silent.
//
// The relay acknowledges all data and all probes, so the kernel's own timers never fire. It therefore notes the options that
// set them, and ends the connection itself, on the system's clock.
#pragma once

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "runner/intercept/relay/address.h"
#include "runner/intercept/relay/call.h"
#include "runner/intercept/relay/loop.h"

namespace csnake::relay {

inline constexpr auto kTimerOptions = std::to_array<std::pair<int, int>>({{SOL_SOCKET, SO_KEEPALIVE},
                                                                          {IPPROTO_TCP, TCP_KEEPIDLE},
                                                                          {IPPROTO_TCP, TCP_KEEPINTVL},
                                                                          {IPPROTO_TCP, TCP_KEEPCNT},
                                                                          {IPPROTO_TCP, TCP_USER_TIMEOUT}});

// The options of one socket. What it has not set has the default of Linux.
class TcpTimers {
 public:
  void Set(int level, int name, int value) { values_[{level, name}] = value; }
  void Inherit(const TcpTimers& listener) { values_.insert(listener.values_.begin(), listener.values_.end()); }

  int64_t ConnectNs() const;  // For how long it sends its SYN.
  // When it gives up. It last heard its peer at `heard_ns`, and nothing is answered since `silent_ns`. `sent_ns` is when it
  // first sent data after that, or kNever.
  int64_t EndNs(int64_t heard_ns, int64_t silent_ns, int64_t sent_ns) const;
  int64_t FirstProbeNs(int64_t heard_ns, int64_t silent_ns) const;  // Of keep-alive in that silence, or kNever.

 private:
  int64_t Of(int level, int name, int usual) const;
  int64_t IdleNs() const;
  int64_t UserTimeoutNs() const { return Of(IPPROTO_TCP, TCP_USER_TIMEOUT, 0) * kMs; }

  std::map<std::pair<int, int>, int> values_;
};

// Those of all sockets of the nodes.
class SocketTimers {
 public:
  explicit SocketTimers(OpenSockets open_sockets) : open_sockets_(std::move(open_sockets)) {}

  void Note(const Call& call, ino_t socket);  // Of setsockopt().
  TcpTimers Of(ino_t socket) const;
  // Of the socket that `listener` has accepted, or will accept, from this port of the relay.
  TcpTimers OfAccepted(ino_t listener, uint16_t own_port, uint16_t relay_port);
  void ForgetPorts() { by_ports_.reset(); }  // Later connections are missing there.

 private:
  OpenSockets open_sockets_;
  std::map<ino_t, TcpTimers> timers_;
  size_t sweep_at_ = 0;  // A size of `timers_`.
  std::optional<SocketsByPorts> by_ports_;
};

}  // namespace csnake::relay
