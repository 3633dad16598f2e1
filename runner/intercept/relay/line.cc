#include "runner/intercept/relay/line.h"

#include <sys/fsuid.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include <cerrno>
#include <cstdio>
#include <cstring>

#include "runner/intercept/relay/page.h"

namespace csnake::relay {
namespace {

struct Envelope {
  explicit Envelope(int& number) : part{&number, sizeof number} {
    head.msg_iov = &part;
    head.msg_iovlen = 1;
    head.msg_control = rights;
    head.msg_controllen = sizeof rights;
  }

  iovec part;
  alignas(cmsghdr) char rights[CMSG_SPACE(sizeof(int))] = {};
  msghdr head{};
};

}  // namespace

sockaddr_un LineIn(int folder) {
  sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
  snprintf(address.sun_path, sizeof address.sun_path, "/proc/self/fd/%d/%s", folder, kLineFile);
  return address;
}

bool Send(int line, int number, int file) {
  Envelope envelope(number);
  auto* const rights = reinterpret_cast<cmsghdr*>(envelope.rights);
  rights->cmsg_len = CMSG_LEN(sizeof file);
  rights->cmsg_level = SOL_SOCKET;
  rights->cmsg_type = SCM_RIGHTS;
  std::memcpy(CMSG_DATA(rights), &file, sizeof file);
  if (file < 0) envelope.head.msg_controllen = 0;
  return sendmsg(line, &envelope.head, kLineFlags) > 0;
}

std::optional<Message> Receive(int line) {
  int number = 0, file = -1;
  Envelope envelope(number);
  if (TEMP_FAILURE_RETRY(recvmsg(line, &envelope.head, MSG_CMSG_CLOEXEC)) <= 0) return std::nullopt;
  if (cmsghdr* const rights = CMSG_FIRSTHDR(&envelope.head)) std::memcpy(&file, CMSG_DATA(rights), sizeof file);
  return Message{number, Descriptor(file)};
}

AsUserOf::AsUserOf(pid_t thread) {
  prctl(PR_GET_PDEATHSIG, &death_signal_);
  char path[32];
  snprintf(path, sizeof path, "/proc/%d", thread);
  if (struct stat status{}; stat(path, &status) == 0) {
    setfsgid(status.st_gid);
    setfsuid(status.st_uid);
  }
}

// The kernel takes the last two away when the user changes.
AsUserOf::~AsUserOf() {
  setfsuid(geteuid());
  setfsgid(getegid());
  prctl(PR_SET_DUMPABLE, 1);
  prctl(PR_SET_PDEATHSIG, death_signal_);
}

}  // namespace csnake::relay
