#include "runner/intercept/relay/address.h"

#include <netinet/tcp.h>

#include <bit>
#include <cstdlib>
#include <fstream>
#include <sstream>
#include <string>

#include "runner/intercept/relay/loop.h"

namespace csnake::relay {
namespace {

Host OfFour(uint32_t host) { return {0, 0, htonl(UINT16_MAX), host}; }
bool IsFour(const Host& host) { return host == OfFour(host[3]); }

}  // namespace

Address Address::Of(int file) {
  Address own;
  socklen_t bytes = sizeof own;
  getsockname(file, &own.any, &bytes);
  return own;
}

Host Address::host() const {
  return family() == AF_INET ? OfFour(four.sin_addr.s_addr) : std::bit_cast<Host>(six.sin6_addr);
}

Address Address::OfFourHost(int family, uint32_t host, uint16_t port) {
  Address address;
  address.any.sa_family = static_cast<sa_family_t>(family);
  address.four.sin_port = port;
  if (family == AF_INET)
    address.four.sin_addr.s_addr = htonl(host);
  else
    address.six.sin6_addr = std::bit_cast<in6_addr>(OfFour(htonl(host)));
  return address;
}

std::optional<uint32_t> Address::FourHost() const {
  return IsFour(host()) ? std::optional(ntohl(host()[3])) : std::nullopt;
}

Address Address::WithoutPort() const {
  Address other = *this;
  other.four.sin_port = 0;
  return other;
}

Address Address::AsDestination() const {
  Address other = *this;
  if (host() == Host{}) other.six.sin6_addr = in6addr_loopback;
  if (host() == OfFour(INADDR_ANY))
    (family() == AF_INET ? other.four.sin_addr.s_addr : other.six.sin6_addr.s6_addr32[3]) = htonl(INADDR_LOOPBACK);
  return other;
}

bool Address::IsOfThisMachine() const {
  const Host own = host();
  if (IsFour(own) ? ntohl(own[3]) >> IN_CLASSA_NSHIFT == IN_LOOPBACKNET : own == Host{0, 0, 0, htonl(1)}) return true;
  // The kernel sends to an address of its own from that very address. This socket sends nothing.
  const runner::Descriptor file(Must(socket(family(), SOCK_DGRAM, 0), "make a socket"));
  return connect(*file, &any, size()) == 0 && Of(*file).host() == own;
}

bool Address::IsMulticast() const {
  return IsFour(host()) ? IN_MULTICAST(ntohl(host()[3])) : six.sin6_addr.s6_addr[0] == UINT8_MAX;
}

int Address::FitFor(const Address& destination) const {
  if (port() != destination.port()) return 0;
  if (host() == destination.host()) return 3;
  if (host() == OfFour(INADDR_ANY) && IsFour(destination.host())) return 2;
  return host() == Host{} ? 1 : 0;
}

void SetOption(int file, int level, int name, int value) { setsockopt(file, level, name, &value, sizeof value); }

int OptionOf(int file, int level, int name) {
  int value = 0;
  socklen_t bytes = sizeof value;
  return getsockopt(file, level, name, &value, &bytes) == 0 ? value : -1;
}

int TcpStateOf(int file) {
  uint8_t state = 0;  // It is the first byte of tcp_info.
  socklen_t bytes = sizeof state;
  getsockopt(file, IPPROTO_TCP, TCP_INFO, &state, &bytes);
  return state;
}

// A line is "0: 0100007F:1F90 0100007F:C350 STATE SENT:RECEIVED TIMER:WHEN RESENT UID PROBES INODE ...".
SocketsByPorts ReadTcpSockets() {
  const auto port_in = [](const std::string& address) {
    return htons(static_cast<uint16_t>(std::strtoul(address.c_str() + address.find(':') + 1, nullptr, 16)));
  };
  SocketsByPorts sockets;
  for (const char* path : {"/proc/self/net/tcp", "/proc/self/net/tcp6"}) {
    std::ifstream table(path);
    for (std::string line; std::getline(table, line);) {
      std::istringstream fields(line);
      std::string other, own, peer;
      ino_t inode = 0;
      fields >> other >> own >> peer >> other >> other >> other >> other >> other >> other >> inode;
      if (fields && inode != 0) sockets.emplace(std::pair(port_in(own), port_in(peer)), inode);
    }
  }
  return sockets;
}

}  // namespace csnake::relay
