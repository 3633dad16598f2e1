#include "runner/intercept/keeper/core.h"

#include <fmt/format.h>
#include <sys/socket.h>
#include <sys/un.h>

#include <algorithm>
#include <cerrno>
#include <string>

namespace csnake::runner {
namespace {

// The kernel frees the name of an abstract socket however its owner ends. Nothing listens on it.
int Claim(int socket, size_t core, int sharer) {
  sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
  const std::string name = fmt::format("csnake-core-{}-{}", core, sharer);
  name.copy(&address.sun_path[1], sizeof address.sun_path - 1);
  return bind(socket, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0 ? 0 : errno;
}

void SetPolicy(int policy) {
  const sched_param none{};
  sched_setscheduler(0, policy, &none);
}

}  // namespace

Core::Core() : number_(std::max(0, sched_getcpu())), claim_(socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
  if (sched_getaffinity(0, sizeof allowed_, &allowed_) != 0) CPU_SET(static_cast<size_t>(number_), &allowed_);
  for (int sharer = 0;; ++sharer) {
    for (size_t core = 0; core < CPU_SETSIZE; ++core) {
      if (!CPU_ISSET(core, &allowed_)) continue;
      const int error = Claim(*claim_, core, sharer);
      if (error == 0) number_ = static_cast<int>(core);
      if (error != EADDRINUSE) return;
    }
  }
}

OnCore::OnCore(const Core& core) : core_(core), was_normal_(sched_getscheduler(0) == SCHED_OTHER) {
  cpu_set_t one{};
  CPU_SET(static_cast<size_t>(core.number()), &one);
  sched_setaffinity(0, sizeof one, &one);
  if (was_normal_) SetPolicy(SCHED_BATCH);
}

// What this thread starts later inherits both.
OnCore::~OnCore() {
  if (was_normal_) SetPolicy(SCHED_OTHER);
  sched_setaffinity(0, sizeof(cpu_set_t), &core_.allowed());
}

}  // namespace csnake::runner
