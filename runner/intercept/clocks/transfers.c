/* runner/intercept/clocks/transfers.c — calls that read from a descriptor or write to it, and so may wait.
 *
 * The kernel keeps the time-outs of a socket, so they outlast dup, accept and exec. Each wait asks it for them. */
#include <fcntl.h>
#include <poll.h>
#include <sys/sendfile.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#include "wait.h"

static int Blocks(int file, int flags) {
  return !(flags & MSG_DONTWAIT) && Clock() && !(KERNEL(SYS_fcntl, file, F_GETFL) & O_NONBLOCK);
}

static int HasTimeouts(void) { return Clock() && __atomic_load_n(&Clock()->has_socket_timeouts, __ATOMIC_RELAXED); }

static Wait WaitOnSocket(int file, int option, Likely likely) {
  struct timeval length = {0, 0};
  socklen_t bytes = sizeof length;
  if (HasTimeouts()) KERNEL(SYS_getsockopt, file, SOL_SOCKET, option, (long)&length, (long)&bytes);
  const struct timespec exact = {length.tv_sec, length.tv_usec * kNsPerUs};
  Wait wait = WaitFor(timerisset(&length) ? &exact : NULL, likely);
  wait.limit = NULL;
  return wait;
}

static Wait WaitToRead(int file, int flags) {
  const int error = errno;
  Wait wait = {.slot = -1};
  if (Blocks(file, flags)) {
    struct pollfd entry = {file, POLLIN, 0};
    const int is_ready = KERNEL(SYS_ppoll, (long)&entry, 1, (long)&(struct timespec){0, 0}) != 0;
    if (!is_ready) AdoptTimers();
    if (!is_ready || flags & MSG_WAITALL) wait = WaitOnSocket(file, SO_RCVTIMEO, is_ready ? kPasses : kSleeps);
  }
  errno = error;
  return wait;
}

Wait WaitToWrite(int file, int flags) {
  const int error = errno;
  const Wait wait = HasTimeouts() && Blocks(file, flags)
                        ? WaitOnSocket(file, SO_SNDTIMEO, kPasses)
                        : (Wait){.slot = -1};
  errno = error;
  return wait;
}

/* The kernel's own time-out comes first where simulated time is slower than real time. */
static int MustGoOn(const Wait* wait, long result) {
  if (result != -1 || !wait->deadline_ns) return 0;
  if (errno == EINTR && IsDue(wait)) errno = EAGAIN;
  return errno == EAGAIN && !IsDue(wait);
}

#define TRANSFER(begin, call)                        \
  ({                                                 \
    const Wait wait = (begin);                       \
    __auto_type result = (call);                     \
    while (MustGoOn(&wait, result)) result = (call); \
    EndWait(&wait);                                  \
    result;                                          \
  })

static ssize_t Received(int file, ssize_t bytes) {
  if (bytes > 0) NoteReceived(file);
  return bytes;
}

#define RECEIVE(flags, call) Received(file, TRANSFER(WaitToRead(file, flags), call))
#define SEND(flags, call) TRANSFER(WaitToWrite(file, flags), call)

/* TCP would hold such data back for 200 ms. For UDP the flag builds a datagram. */
static int AtOnce(int file, int flags) { return flags & MSG_MORE && Clock() && IsTcp(file) ? flags & ~MSG_MORE : flags; }

ssize_t read(int file, void* data, size_t bytes) { return RECEIVE(0, NEXT(read)(file, data, bytes)); }
ssize_t readv(int file, const struct iovec* parts, int count) { return RECEIVE(0, NEXT(readv)(file, parts, count)); }

ssize_t recvfrom(int file, void* data, size_t bytes, int flags, __SOCKADDR_ARG from, socklen_t* from_bytes) {
  return RECEIVE(flags, NEXT(recvfrom)(file, data, bytes, flags, from, from_bytes));
}

ssize_t recv(int file, void* data, size_t bytes, int flags) {
  return RECEIVE(flags, NEXT(recv)(file, data, bytes, flags));
}

ssize_t recvmsg(int file, struct msghdr* message, int flags) {
  return RECEIVE(flags, NEXT(recvmsg)(file, message, flags));
}

/* The kernel looks at `length` only after each message. */
int recvmmsg(int file, struct mmsghdr* messages, unsigned most, int flags, struct timespec* length) {
  if (!Clock() || !IsTime(length))
    return TRANSFER(WaitToRead(file, flags | MSG_WAITALL), NEXT(recvmmsg)(file, messages, most, flags, length));
  const int64_t end_ns = NowNs() + ToNs(*length);
  int received = 0;
  while ((unsigned)received < most) {
    const int now = received > 0 && flags & MSG_WAITFORONE ? flags | MSG_DONTWAIT : flags;
    if (recvmmsg(file, &messages[received], 1, now, NULL) != 1) return received > 0 ? received : -1;
    ++received;
    const int64_t rest_ns = end_ns - NowNs();
    *length = FromNs(rest_ns > 0 ? rest_ns : 0);
    if (rest_ns <= 0) break;
  }
  return received;
}

/* A program with _FORTIFY_SOURCE calls these three. */
ssize_t __read_chk(int file, void* data, size_t bytes, size_t room) {
  return bytes <= room ? read(file, data, bytes) : NEXT(__read_chk)(file, data, bytes, room);
}

ssize_t __recv_chk(int file, void* data, size_t bytes, size_t room, int flags) {
  return bytes <= room ? recv(file, data, bytes, flags) : NEXT(__recv_chk)(file, data, bytes, room, flags);
}

ssize_t __recvfrom_chk(int file, void* data, size_t bytes, size_t room, int flags, __SOCKADDR_ARG from,
                       socklen_t* from_bytes) {
  return bytes <= room ? recvfrom(file, data, bytes, flags, from, from_bytes)
                       : NEXT(__recvfrom_chk)(file, data, bytes, room, flags, from, from_bytes);
}

int accept4(int file, __SOCKADDR_ARG from, socklen_t* from_bytes, int flags) {
  return TRANSFER(WaitToRead(file, 0), NEXT(accept4)(file, from, from_bytes, flags));
}

int accept(int file, __SOCKADDR_ARG from, socklen_t* from_bytes) { return accept4(file, from, from_bytes, 0); }

ssize_t write(int file, const void* data, size_t bytes) { return SEND(0, NEXT(write)(file, data, bytes)); }
ssize_t writev(int file, const struct iovec* parts, int count) { return SEND(0, NEXT(writev)(file, parts, count)); }

ssize_t sendto(int file, const void* data, size_t bytes, int flags, __CONST_SOCKADDR_ARG to, socklen_t to_bytes) {
  return SEND(flags, NEXT(sendto)(file, data, bytes, AtOnce(file, flags), to, to_bytes));
}

ssize_t send(int file, const void* data, size_t bytes, int flags) {
  return SEND(flags, NEXT(send)(file, data, bytes, AtOnce(file, flags)));
}

ssize_t sendmsg(int file, const struct msghdr* message, int flags) {
  return SEND(flags, NEXT(sendmsg)(file, message, AtOnce(file, flags)));
}

int sendmmsg(int file, struct mmsghdr* messages, unsigned count, int flags) {
  return SEND(flags, NEXT(sendmmsg)(file, messages, count, AtOnce(file, flags)));
}

ssize_t sendfile(int file, int from, off_t* offset, size_t bytes) {
  return SEND(0, NEXT(sendfile)(file, from, offset, bytes));
}

ssize_t sendfile64(int file, int from, off64_t* offset, size_t bytes) {
  return SEND(0, NEXT(sendfile64)(file, from, offset, bytes));
}

/* One end is a pipe, which has no time-out. */
ssize_t splice(int from, off64_t* at, int file, off64_t* to, size_t bytes, unsigned flags) {
  const unsigned at_once = Clock() && IsTcp(file) ? flags & ~(unsigned)SPLICE_F_MORE : flags;
  return Received(from, TRANSFER(IsSocket(from) ? WaitToRead(from, 0) : WaitToWrite(file, 0),
                                 NEXT(splice)(from, at, file, to, bytes, at_once)));
}
