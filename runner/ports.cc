#include "runner/ports.h"

#include <fmt/format.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <cerrno>
#include <cstdint>
#include <fstream>
#include <random>
#include <sstream>
#include <string>
#include <system_error>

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

// `table` is a file of /proc/PID/net, and `state` is that of a socket without a peer, as the table spells it.
bool IsInTable(pid_t process, const char* table, const char* state, int port) {
  std::ifstream in(fmt::format("/proc/{}/net/{}", process, table));
  const std::string wanted = fmt::format(":{:04X}", port);
  for (std::string line; std::getline(in, line);) {
    std::string number, local, remote, its_state;
    std::istringstream(line) >> number >> local >> remote >> its_state;
    if (local.ends_with(wanted) && its_state == state) return true;
  }
  return false;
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
  return IsInTable(process, "tcp", "0A", port) || IsInTable(process, "tcp6", "0A", port) ||
         IsInTable(process, "udp", "07", port) || IsInTable(process, "udp6", "07", port);
}

}  // namespace csnake::runner
