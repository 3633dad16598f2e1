#include "runner/process/namespaces.h"

#include <fcntl.h>
#include <net/if.h>
#include <netinet/in.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <string>

namespace csnake::runner {
namespace {

bool Write(int file, const std::string& text) { return write(file, text.data(), text.size()) == std::ssize(text); }

bool WriteFile(const char* path, const std::string& text) {
  const int file = open(path, O_WRONLY | O_CLOEXEC);
  return file >= 0 && Write(file, text) && close(file) == 0;
}

bool Unshare() {
  if (unshare(CLONE_NEWNET) == 0) return true;
  // Root in a user namespace would lose its rights over the files and the ids of other users.
  if (geteuid() == 0) return false;
  const std::string user = std::to_string(geteuid());
  const std::string group = std::to_string(getegid());
  return unshare(CLONE_NEWUSER | CLONE_NEWNET) == 0 && WriteFile("/proc/self/setgroups", "deny") &&
         WriteFile("/proc/self/uid_map", user + " " + user + " 1") &&
         WriteFile("/proc/self/gid_map", group + " " + group + " 1");
}

bool RaiseLoopback() {
  const int file = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  ifreq up{};
  std::memcpy(up.ifr_name, "lo", 2);
  up.ifr_flags = IFF_UP | IFF_LOOPBACK | IFF_RUNNING;
  if (file < 0 || ioctl(file, SIOCSIFFLAGS, &up) != 0) return false;
  // getaddrinfo() with AI_ADDRCONFIG resolves nothing for IPv4 while 127.0.0.1 is the only address.
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK + 1);
  ifreq second{};
  std::memcpy(second.ifr_name, "lo:1", 4);
  std::memcpy(&second.ifr_addr, &address, sizeof address);
  return ioctl(file, SIOCSIFADDR, &second) == 0 && close(file) == 0;
}

bool Enter(pid_t holder, const char* name, int kind) {
  const int file = open(("/proc/" + std::to_string(holder) + "/ns/" + name).c_str(), O_RDONLY | O_CLOEXEC);
  return file >= 0 && setns(file, kind) == 0 && close(file) == 0;
}

}  // namespace

int MakeNetwork(bool holds) {
  if (!Unshare() || !RaiseLoopback()) return errno;
  if (!holds) return 0;
  if (!Write(STDOUT_FILENO, std::to_string(getpid()) + "\n")) return errno;
  while (true) pause();
}

int EnterNetwork(pid_t holder) {
  if (Enter(holder, "net", CLONE_NEWNET)) return 0;
  return Enter(holder, "user", CLONE_NEWUSER) && Enter(holder, "net", CLONE_NEWNET) ? 0 : errno;
}

}  // namespace csnake::runner
