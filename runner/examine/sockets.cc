#include "runner/examine/sockets.h"

#include <fmt/format.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <system_error>

#include "runner/process/descriptor.h"

namespace csnake::runner {
namespace {

uint64_t AfterColon(const std::string& field) {
  return std::strtoull(field.substr(field.find(':') + 1).c_str(), nullptr, 16);
}

// A line is "NUMBER: USERS PROTOCOL FLAGS TYPE STATE INODE PATH". A connection that waits for its accept has the path
// of its listener, and no inode yet.
void AddUnixListeners(pid_t process, std::map<uint64_t, SocketState>& sockets) {
  constexpr uint64_t kAccepts = 0x10000;
  std::map<std::string, uint64_t> listeners, waiting;
  std::ifstream in(fmt::format("/proc/{}/net/unix", process));
  for (std::string line; std::getline(in, line);) {
    std::string other, flags, path;
    uint64_t inode = 0;
    std::istringstream fields(line);
    if (!(fields >> other >> other >> other >> flags >> other >> other >> inode) || !std::getline(fields, path))
      continue;
    if ((AfterColon(flags) & kAccepts) != 0) listeners[path] = inode;
    if (inode == 0) ++waiting[path];
  }
  for (const auto& [path, inode] : listeners) sockets[inode] = {.listens = true, .waiting = waiting[path]};
}

}  // namespace

// A line is "0: 0100007F:1F90 00000000:0000 0A SENT:RECEIVED TIMER:WHEN RESENT UID PROBES INODE ...".
std::map<uint64_t, SocketState> SocketTableOf(pid_t process) {
  std::map<uint64_t, SocketState> sockets;
  for (const std::string table : {"tcp", "tcp6", "udp", "udp6"}) {
    std::ifstream in(fmt::format("/proc/{}/net/{}", process, table));
    for (std::string line; std::getline(in, line);) {
      std::string other, peer, state, queues;
      uint64_t inode = 0;
      std::istringstream fields(line);
      if (fields >> other >> other >> peer >> state >> queues >> other >> other >> other >> other >> inode &&
          inode != 0)
        sockets[inode] = {.listens = AfterColon(state) == TCP_LISTEN,
                          .is_stream = table.starts_with("tcp"),
                          .peer_port = static_cast<uint32_t>(AfterColon(peer)),
                          .waiting = AfterColon(queues)};
    }
  }
  AddUnixListeners(process, sockets);
  return sockets;
}

model::Result<int> ResetSockets(pid_t process, const std::set<uint64_t>& inodes) {
  const Descriptor held(static_cast<int>(syscall(SYS_pidfd_open, process, 0)));
  int count = 0;
  std::error_code error;
  for (std::filesystem::directory_iterator it(fmt::format("/proc/{}/fd", process), error), end; !error && it != end;
       it.increment(error)) {
    struct stat status{};
    if (stat(it->path().c_str(), &status) != 0 || !S_ISSOCK(status.st_mode) || !inodes.contains(status.st_ino))
      continue;
    const Descriptor socket(static_cast<int>(syscall(SYS_pidfd_getfd, *held, std::stoi(it->path().filename()), 0)));
    if (!socket && (errno == EPERM || errno == ENOSYS))
      return model::Fail(model::Code::kUnavailable, "the kernel refused access to the socket (pidfd_getfd)");
    // The process may have given the descriptor to another file meanwhile.
    if (!socket || fstat(*socket, &status) != 0 || !inodes.contains(status.st_ino)) continue;
    // A connect to no address resets TCP. A Unix socket can only be shut down. After a real reset a socket is readable
    // too, so both happen to TCP: a program that waits only for that would spin.
    const sockaddr nowhere{.sa_family = AF_UNSPEC, .sa_data = {}};
    const bool is_reset = connect(*socket, &nowhere, sizeof nowhere) == 0;
    count += shutdown(*socket, SHUT_RDWR) == 0 || is_reset ? 1 : 0;
  }
  return count;
}

}  // namespace csnake::runner
