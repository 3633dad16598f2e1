// runner/intercept/relay/address.h — an address of IPv4 or IPv6, and small calls on sockets.
#pragma once

#include <netinet/in.h>
#include <sys/socket.h>

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>

namespace csnake::relay {

using Host = std::array<uint32_t, 4>;  // As in IPv6, which has a place for the hosts of IPv4.

union Address {
  static Address Of(int file);
  static Address OfFourHost(int family, uint32_t host, uint16_t port);

  int family() const { return any.sa_family; }
  socklen_t size() const { return family() == AF_INET ? sizeof four : sizeof six; }
  uint16_t port() const { return four.sin_port; }  // In the network's byte order.
  Host host() const;
  std::optional<uint32_t> FourHost() const;  // In this machine's byte order; absent unless it is one of IPv4.
  Address WithoutPort() const;
  Address AsDestination() const;  // The kernel takes "any host" for loopback.
  bool IsOfThisMachine() const;
  bool IsMulticast() const;
  // How well a socket with this address fits a destination on this machine. The best gets its packets; 0 gets none.
  int FitFor(const Address& destination) const;

  sockaddr_in6 six = {};
  sockaddr_in four;
  sockaddr any;
};

void SetOption(int file, int level, int name, int value);
int OptionOf(int file, int level, int name);  // -1: this socket has no such option.
int TcpStateOf(int file);

// The inodes of the TCP sockets in the relay's network, by their own port and their peer's, in the network's byte order. One
// end may be a socket of IPv6 whose address is one of IPv4, so the ports stand for the addresses. Cost: a millisecond or more.
using SocketsByPorts = std::multimap<std::pair<uint16_t, uint16_t>, ino_t>;
SocketsByPorts ReadTcpSockets();

}  // namespace csnake::relay
