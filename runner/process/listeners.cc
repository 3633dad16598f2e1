#include "runner/process/listeners.h"

#include <fmt/format.h>
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <array>
#include <filesystem>
#include <fstream>
#include <optional>
#include <sstream>
#include <string>
#include <system_error>

#include "runner/process/descriptor.h"

namespace csnake::runner {
namespace {

using Ports = std::map<uint64_t, uint64_t>;

// A kind of socket that can wait for clients, and the state in which it does.
struct Table {
  Transport transport;
  const char* name;  // In /proc/PID/net.
  uint8_t family;
  uint8_t protocol;
  unsigned state;
};
constexpr std::array<Table, 4> kTables = {{{Transport::kTcp, "tcp", AF_INET, IPPROTO_TCP, TCP_LISTEN},
                                           {Transport::kTcp, "tcp6", AF_INET6, IPPROTO_TCP, TCP_LISTEN},
                                           {Transport::kUdp, "udp", AF_INET, IPPROTO_UDP, TCP_CLOSE},
                                           {Transport::kUdp, "udp6", AF_INET6, IPPROTO_UDP, TCP_CLOSE}}};

// Reads the answers of AskKernel().
std::optional<Ports> ReadAnswers(int file) {
  Ports ports;
  alignas(nlmsghdr) std::array<char, 8192> block{};
  for (ssize_t size = 0; (size = recv(file, block.data(), block.size(), 0)) > 0;) {
    for (auto* head = reinterpret_cast<nlmsghdr*>(block.data()); NLMSG_OK(head, size); head = NLMSG_NEXT(head, size)) {
      if (head->nlmsg_type == NLMSG_DONE && *static_cast<const int*>(NLMSG_DATA(head)) == 0) return ports;
      if (head->nlmsg_type != SOCK_DIAG_BY_FAMILY) return std::nullopt;
      const auto* const socket = static_cast<const inet_diag_msg*>(NLMSG_DATA(head));
      ports[socket->idiag_inode] = ntohs(socket->id.idiag_sport);
    }
  }
  return std::nullopt;
}

// Of this process's network namespace. Absent when the kernel has no sock_diag for that protocol.
std::optional<Ports> AskKernel(const Table& table) {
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
  const Descriptor file(socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG));
  return file && send(*file, &request, sizeof request, 0) > 0 ? ReadAnswers(*file) : std::nullopt;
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

// For each reading the kernel walks a hash table of the whole machine. A line is
// "0: 0100007F:1F90 00000000:0000 0A SENT:RECEIVED TIMER:WHEN RESENT UID PROBES INODE ...".
Ports ReadTable(pid_t process, const Table& table) {
  Ports ports;
  const std::string folder = fmt::format("/proc/{}/net/", process);
  if (IsEmpty(folder, table)) return ports;
  std::ifstream in(folder + table.name);
  for (std::string line; std::getline(in, line);) {
    std::string other, local, state;
    uint64_t inode = 0;
    std::istringstream fields(line);
    if (fields >> other >> local >> other >> state >> other >> other >> other >> other >> other >> inode &&
        state == fmt::format("{:02X}", table.state))
      std::istringstream(local.substr(local.find(':') + 1)) >> std::hex >> ports[inode];
  }
  return ports;
}

}  // namespace

Ports ListeningPorts(pid_t process, Transport transport) {
  std::error_code ignored;
  const bool same_network = std::filesystem::read_symlink(fmt::format("/proc/{}/ns/net", process), ignored) ==
                            std::filesystem::read_symlink("/proc/self/ns/net", ignored);
  Ports ports;
  for (const Table& table : kTables) {
    if (table.transport != transport) continue;
    std::optional<Ports> answer = same_network ? AskKernel(table) : std::nullopt;
    ports.merge(answer ? *std::move(answer) : ReadTable(process, table));
  }
  return ports;
}

}  // namespace csnake::runner
