#include "runner/intercept/relay/join.h"

#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <pthread.h>
#include <semaphore.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>

#include "runner/intercept/relay/line.h"
#include "runner/intercept/relay/page.h"

namespace csnake::relay {
namespace {

struct {
  int node = -1;
  int line = -1;
  sock_filter code[BPF_MAXINSNS] = {};
  uint16_t length = 0;
  sem_t has_forked{}, has_vouched{};
} own;

// Set-uid programs keep working for a user who may install a filter without giving them up.
int Install(sock_fprog filter, unsigned long flags) {
  const auto install = [&] {
    return static_cast<int>(
        syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags | SECCOMP_FILTER_FLAG_SPEC_ALLOW, &filter));
  };
  const int result = install();
  return result < 0 && errno == EACCES && prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 ? install() : result;
}

// Hooks record only under as many filters as their supervisor has (instrument/hooks/sandbox.c).
void Vouch() {
  sock_filter allow = BPF_STMT(BPF_RET, SECCOMP_RET_ALLOW);
  TEMP_FAILURE_RETRY(sem_wait(&own.has_forked));
  Install({1, &allow}, SECCOMP_FILTER_FLAG_TSYNC);
  sem_post(&own.has_vouched);
}

int OpenMemory(pid_t thread) {
  char path[32];
  snprintf(path, sizeof path, "/proc/%d/mem", thread);
  if (const int file = open(path, O_RDWR | O_CLOEXEC); file >= 0) return file;
  const AsUserOf user(thread);
  return open(path, O_RDWR | O_CLOEXEC);
}

// Under Yama only an ancestor may open the memory or the files of a process, and the relay is none.
void* Serve(void*) {
  Vouch();
  while (const auto asked = Receive(own.line)) {
    const Descriptor file(asked->file ? static_cast<int>(syscall(SYS_pidfd_getfd, *asked->file, asked->number, 0))
                                      : OpenMemory(asked->number));
    Send(own.line, file ? 0 : errno, *file);
  }
  return nullptr;
}

}  // namespace

int PrepareToJoin() {
  char* text = getenv(kNodeVariable);
  if (text == nullptr) return 0;
  own.node = static_cast<int>(strtol(text, &text, 10));
  if (*text != ':') return EINVAL;
  const Descriptor folder(open(text + 1, O_PATH | O_CLOEXEC));
  if (!folder) return errno;
  char name[32];
  snprintf(name, sizeof name, "%s%d", kFilterFile, own.node);
  const Descriptor filter(openat(*folder, name, O_RDONLY | O_CLOEXEC));
  const ssize_t bytes = filter ? read(*filter, own.code, sizeof own.code) : -1;
  if (bytes < 0) return errno;
  own.length = static_cast<uint16_t>(static_cast<size_t>(bytes) / sizeof(sock_filter));
  const sockaddr_un address = LineIn(*folder);
  own.line = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0);
  if (own.line < 0 || connect(own.line, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0) return errno;
  sem_init(&own.has_forked, 0, 0);
  sem_init(&own.has_vouched, 0, 0);
  pthread_t thread{};
  return pthread_create(&thread, nullptr, Serve, nullptr);
}

// Since Linux 5.19, no signal but SIGKILL interrupts a call that the relay has taken. Older kernels refuse that flag, and
// the relay then sees an interrupted call again.
int Join() {
  if (own.line < 0) return 0;
  sem_post(&own.has_forked);
  TEMP_FAILURE_RETRY(sem_wait(&own.has_vouched));
  Descriptor calls(
      Install({own.length, own.code}, SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV));
  if (!calls && errno == EINVAL) calls = Descriptor(Install({own.length, own.code}, SECCOMP_FILTER_FLAG_NEW_LISTENER));
  return calls && Send(own.line, own.node, *calls) ? 0 : errno;
}

}  // namespace csnake::relay
