#include "runner/intercept/keeper/packets.h"

#include <fmt/format.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <system_error>
#include <utility>

#include "instrument/hooks/clocks/simulated.h"

namespace csnake::runner {
namespace {

constexpr int kLostAfterMs = 100;  // A full queue drops the datagram. It has been emptied by then.

// One end may be a socket of IPv6 whose address is one of IPv4, so the ports stand for the addresses.
struct Connection {
  std::string port, peer_port;
  uint64_t inode = 0;
  bool resends = false;
};

// "0: 0100007F:1F90 0100007F:C350 01 SENT:RECEIVED TIMER:WHEN RESENT UID PROBES INODE ..."
std::optional<Connection> ReadLine(const std::string& line) {
  std::istringstream fields(line);
  std::string other, own, peer, timer;
  uint64_t inode = 0;
  if (!(fields >> other >> own >> peer >> other >> other >> timer >> other >> other >> other >> inode))
    return std::nullopt;
  return Connection{own.substr(own.find(':') + 1), peer.substr(peer.find(':') + 1), inode, timer.starts_with("01:")};
}

std::optional<std::string> TableOf(pid_t process) {
  std::ostringstream table;
  if (!(table << std::ifstream(fmt::format("/proc/{}/net/tcp", process)).rdbuf())) return std::nullopt;
  table << std::ifstream(fmt::format("/proc/{}/net/tcp6", process)).rdbuf();
  return std::move(table).str();
}

}  // namespace

// Where loopback is down, the system has a network of its own or none.
Loopback::Loopback() : socket_(socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0)) {
  sockaddr_in address{.sin_family = AF_INET, .sin_port = 0, .sin_addr = {htonl(INADDR_LOOPBACK)}, .sin_zero = {}};
  auto* const any = reinterpret_cast<sockaddr*>(&address);
  socklen_t bytes = sizeof address;
  if (!socket_ || bind(*socket_, any, bytes) != 0 || getsockname(*socket_, any, &bytes) != 0 ||
      connect(*socket_, any, bytes) != 0)
    socket_ = {};
}

void Loopback::Flush() const {
  char byte = 0;
  if (!socket_ || send(*socket_, &byte, 1, 0) != 1 || recv(*socket_, &byte, 1, 0) == 1) return;
  pollfd entry{*socket_, POLLIN, 0};
  poll(&entry, 1, kLostAfterMs);
  while (recv(*socket_, &byte, 1, 0) == 1) {
  }
}

std::set<uint64_t> AwaitingResend(std::string_view table, const std::set<uint64_t>& inodes) {
  std::map<uint64_t, Connection> by_inode;
  std::set<std::pair<std::string, std::string>> resending;
  std::istringstream lines{std::string(table)};
  for (std::string line; std::getline(lines, line);) {
    const auto one = ReadLine(line);
    if (one && one->resends) resending.emplace(one->port, one->peer_port);
    if (one && one->inode != 0) by_inode.emplace(one->inode, *one);
  }
  std::set<uint64_t> awaiting;
  for (const uint64_t watched : inodes) {
    const auto found = by_inode.find(watched % (uint64_t{1} << CSNAKE_PORT_SHIFT));
    if (found == by_inode.end()) continue;
    const Connection& one = found->second;
    if (const uint64_t asked = watched >> CSNAKE_PORT_SHIFT;
        asked != 0 && fmt::format("{:04X}", asked) != one.peer_port)
      continue;  // The relay holds this connect at another port, and ends the wait without a packet of the kernel.
    if (one.resends || resending.contains({one.peer_port, one.port})) awaiting.insert(watched);
  }
  return awaiting;
}

std::optional<std::set<uint64_t>> AwaitingResend(pid_t process, const std::set<uint64_t>& inodes) {
  return TableOf(process).transform([&](const std::string& table) { return AwaitingResend(table, inodes); });
}

std::set<uint64_t> SocketsOf(pid_t process) {
  std::set<uint64_t> sockets;
  std::error_code error;
  for (std::filesystem::directory_iterator at(fmt::format("/proc/{}/fd", process), error), end; !error && at != end;
       at.increment(error))
    if (struct stat file{}; stat(at->path().c_str(), &file) == 0 && S_ISSOCK(file.st_mode)) sockets.insert(file.st_ino);
  return sockets;
}

void TablePacer::NoteOwed(int64_t begin_ns, int64_t end_ns) {
  constexpr int64_t kLeastPauseNs = 20'000'000, kReadingsInPause = 10;
  if (!since_ns_) since_ns_ = begin_ns;
  next_ns_ = end_ns + std::max(kLeastPauseNs, std::min(end_ns - *since_ns_, kReadingsInPause * (end_ns - begin_ns)));
}

}  // namespace csnake::runner
