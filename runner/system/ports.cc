#include "runner/system/ports.h"

#include <fmt/format.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/un.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <random>
#include <system_error>

#include "runner/process/listeners.h"

namespace csnake::runner {
namespace {

constexpr int kFirstPort = 12'000;
constexpr int kPorts = 10'000;

// A socket that is bound to `address`, or none.
template <typename Address>
Descriptor Bind(int family, int type, const Address& address) {
  Descriptor file(socket(family, type | SOCK_CLOEXEC, 0));
  return file && bind(*file, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0 ? std::move(file)
                                                                                               : Descriptor();
}

// An abstract socket is a lock that belongs to the network namespace, as the port does, and that ends with its owner.
Descriptor Lock(int port) {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  fmt::format_to(&address.sun_path[1], "csnake-port-{}", port);
  return Bind(AF_UNIX, SOCK_STREAM, address);
}

bool IsFree(int port, int type) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(static_cast<uint16_t>(port));
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  return static_cast<bool>(Bind(AF_INET, type, address));
}

}  // namespace

model::Result<ReservedPort> ReservedPort::Make() {
  const int first = static_cast<int>(std::random_device()() % kPorts);  // A port that was just used is rarely reused.
  for (int i = 0; i < kPorts; ++i) {
    const int number = kFirstPort + ((first + i) % kPorts);
    ReservedPort port(number, Lock(number));
    if (port.lock_ && IsFree(number, SOCK_STREAM) && IsFree(number, SOCK_DGRAM)) return port;
  }
  return model::Fail(model::Code::kUnavailable,
                     fmt::format("no port from {} to {} of 127.0.0.1 can be used: {}", kFirstPort,
                                 kFirstPort + kPorts - 1, std::generic_category().message(errno)));
}

bool Listens(pid_t process, int port) {
  return std::ranges::any_of(std::array{Transport::kTcp, Transport::kUdp}, [&](Transport transport) {
    return std::ranges::any_of(ListeningPorts(process, transport),
                               [&](const auto& socket) { return std::cmp_equal(socket.second, port); });
  });
}

}  // namespace csnake::runner
