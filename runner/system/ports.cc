#include "runner/system/ports.h"

#include <fmt/format.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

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

// A socket that is bound to `address`, or -1.
template <typename Address>
int Bind(int family, int type, const Address& address) {
  const int file = socket(family, type | SOCK_CLOEXEC, 0);
  if (file < 0 || bind(file, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0) return file;
  const int error = errno;
  close(file);
  errno = error;
  return -1;
}

// An abstract socket is a lock that belongs to the network namespace, as the port does, and that ends with its owner.
int Lock(int port) {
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
  const int file = Bind(AF_INET, type, address);
  return file >= 0 && close(file) == 0;
}

}  // namespace

model::Result<ReservedPort> ReservedPort::Make() {
  const int first = static_cast<int>(std::random_device()() % kPorts);  // A port that was just used is rarely reused.
  for (int i = 0; i < kPorts; ++i) {
    const int number = kFirstPort + ((first + i) % kPorts);
    ReservedPort port(number, Lock(number));
    if (port.lock_ >= 0 && IsFree(number, SOCK_STREAM) && IsFree(number, SOCK_DGRAM)) return port;
  }
  return model::Fail(model::Code::kUnavailable,
                     fmt::format("no port from {} to {} of 127.0.0.1 can be used: {}", kFirstPort,
                                 kFirstPort + kPorts - 1, std::generic_category().message(errno)));
}

ReservedPort::~ReservedPort() {
  if (lock_ >= 0) close(lock_);
}

bool Listens(pid_t process, int port) {
  return std::ranges::any_of(std::array{Transport::kTcp, Transport::kUdp}, [&](Transport transport) {
    return std::ranges::any_of(ListeningPorts(process, transport),
                               [&](const auto& socket) { return std::cmp_equal(socket.second, port); });
  });
}

}  // namespace csnake::runner
