// runner/intercept/relay/address.h — an address of IPv4 or IPv6, and small calls on sockets.
#pragma once

#include <netinet/in.h>
#include <sys/socket.h>

#include <array>
#include <cstdint>

namespace csnake::relay {

using Host = std::array<uint32_t, 4>;  // As in IPv6, which has a place for the hosts of IPv4.

union Address {
  static Address Of(int file);

  int family() const { return any.sa_family; }
  socklen_t size() const { return family() == AF_INET ? sizeof four : sizeof six; }
  uint16_t port() const { return four.sin_port; }  // In the network's byte order.
  Host host() const;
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

}  // namespace csnake::relay
