#include "runner/system/ports.h"

#include <fmt/format.h>
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <optional>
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

// A kind of socket that can wait for clients, and the state in which it does.
struct Table {
  const char* name;  // In /proc/PID/net.
  uint8_t family;
  uint8_t protocol;
  unsigned state;
};
constexpr std::array<Table, 4> kTables = {{{"tcp", AF_INET, IPPROTO_TCP, TCP_LISTEN},
                                           {"tcp6", AF_INET6, IPPROTO_TCP, TCP_LISTEN},
                                           {"udp", AF_INET, IPPROTO_UDP, TCP_CLOSE},
                                           {"udp6", AF_INET6, IPPROTO_UDP, TCP_CLOSE}}};

// Reads the answers of AskKernel().
std::optional<bool> IsInAnswers(int file, int port) {
  alignas(nlmsghdr) std::array<char, 8192> block{};
  for (ssize_t size = 0; (size = recv(file, block.data(), block.size(), 0)) > 0;) {
    for (auto* head = reinterpret_cast<nlmsghdr*>(block.data()); NLMSG_OK(head, size); head = NLMSG_NEXT(head, size)) {
      if (head->nlmsg_type == NLMSG_DONE && *static_cast<const int*>(NLMSG_DATA(head)) == 0) return false;
      if (head->nlmsg_type != SOCK_DIAG_BY_FAMILY) return std::nullopt;
      if (ntohs(static_cast<const inet_diag_msg*>(NLMSG_DATA(head))->id.idiag_sport) == port) return true;
    }
  }
  return std::nullopt;
}

// Of this process's network namespace. Absent when the kernel has no sock_diag for that protocol.
std::optional<bool> AskKernel(const Table& table, int port) {
  struct {
    nlmsghdr head;
    inet_diag_req_v2 body;
  } request{};
  request.head.nlmsg_len = sizeof request;
  request.head.nlmsg_type = SOCK_DIAG_BY_FAMILY;
  request.head.nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP;
  request.body.sdiag_family = table.family;
  request.body.sdiag_protocol = table.protocol;
  request.body.idiag_states = 1U << table.state;
  const int file = socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
  if (file < 0) return std::nullopt;
  const std::optional<bool> found =
      send(file, &request, sizeof request, 0) > 0 ? IsInAnswers(file, port) : std::nullopt;
  close(file);
  return found;
}

// Whether the namespace's counters say that the table is empty: "TCP6: inuse 0".
bool IsEmpty(const std::string& folder, const Table& table) {
  const std::string suffix = table.family == AF_INET6 ? "6" : "";
  const std::string none = (table.protocol == IPPROTO_TCP ? "TCP" : "UDP") + suffix + ": inuse 0";
  std::ifstream in(folder + "sockstat" + suffix);
  for (std::string line; std::getline(in, line);)
    if (line.starts_with(none)) return true;
  return false;
}

// For each reading the kernel walks a hash table of the whole machine, which takes 10 ms and more.
bool IsInTable(pid_t process, const Table& table, int port) {
  const std::string folder = fmt::format("/proc/{}/net/", process);
  if (IsEmpty(folder, table)) return false;
  std::ifstream in(folder + table.name);
  for (std::string line; std::getline(in, line);) {
    std::string number, local, remote, state;
    std::istringstream(line) >> number >> local >> remote >> state;
    if (local.ends_with(fmt::format(":{:04X}", port)) && state == fmt::format("{:02X}", table.state)) return true;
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
  std::error_code ignored;
  const bool same_network = std::filesystem::read_symlink(fmt::format("/proc/{}/ns/net", process), ignored) ==
                            std::filesystem::read_symlink("/proc/self/ns/net", ignored);
  return std::ranges::any_of(kTables, [&](const Table& table) {
    const std::optional<bool> answer = same_network ? AskKernel(table, port) : std::nullopt;
    return answer ? *answer : IsInTable(process, table, port);
  });
}

}  // namespace csnake::runner
