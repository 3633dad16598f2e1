/* runner/intercept/activity/calls.c — the C library's calls on descriptors. Each is made first, and then counted. */
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/uio.h>
#include <unistd.h>

#include "runner/intercept/activity/count.h"

static ssize_t ReadAt(int64_t at, int file, ssize_t bytes) { return Moved(file, CSNAKE_READ, bytes, at); }
static ssize_t Read(int file, ssize_t bytes) { return ReadAt(kOwnOffset, file, bytes); }

static ssize_t WrittenWith(int flags, int64_t at, int file, ssize_t bytes) {
  return Moved(file, flags & (RWF_SYNC | RWF_DSYNC) ? CSNAKE_SYNC : CSNAKE_WRITE, bytes, at);
}
static ssize_t WrittenAt(int64_t at, int file, ssize_t bytes) { return WrittenWith(0, at, file, bytes); }
static ssize_t Written(int file, ssize_t bytes) { return WrittenAt(kOwnOffset, file, bytes); }

static int SyncOf(int file, int result) {
  if (result >= 0) Synced(file);
  return result;
}

static ssize_t Message(int direction, ssize_t bytes) {
  if (bytes > 0) CountMessages(direction, 1, (size_t)bytes);
  return bytes;
}

static int Messages(int direction, const struct mmsghdr* messages, int number) {
  size_t bytes = 0;
  for (int i = 0; i < number; ++i) bytes += messages[i].msg_len;
  if (number > 0) CountMessages(direction, (size_t)number, bytes);
  return number;
}

static int Done(int activity, int result) {
  if (result >= 0) Count(activity);
  return result;
}

ssize_t read(int file, void* data, size_t bytes) { return Read(file, NEXT(read)(file, data, bytes)); }
ssize_t readv(int file, const struct iovec* parts, int count) { return Read(file, NEXT(readv)(file, parts, count)); }
ssize_t pread(int file, void* data, size_t bytes, off_t at) {
  return ReadAt(at, file, NEXT(pread)(file, data, bytes, at));
}
ssize_t preadv(int file, const struct iovec* parts, int count, off_t at) {
  return ReadAt(at, file, NEXT(preadv)(file, parts, count, at));
}
ssize_t preadv2(int file, const struct iovec* parts, int count, off_t at, int flags) {
  return ReadAt(at, file, NEXT(preadv2)(file, parts, count, at, flags));
}
ssize_t pread64(int file, void* data, size_t bytes, off64_t at) {
  return ReadAt(at, file, NEXT(pread64)(file, data, bytes, at));
}
ssize_t preadv64(int file, const struct iovec* parts, int count, off64_t at) {
  return ReadAt(at, file, NEXT(preadv64)(file, parts, count, at));
}
ssize_t preadv64v2(int file, const struct iovec* parts, int count, off64_t at, int flags) {
  return ReadAt(at, file, NEXT(preadv64v2)(file, parts, count, at, flags));
}

ssize_t write(int file, const void* data, size_t bytes) { return Written(file, NEXT(write)(file, data, bytes)); }
ssize_t writev(int file, const struct iovec* parts, int count) {
  return Written(file, NEXT(writev)(file, parts, count));
}
ssize_t pwrite(int file, const void* data, size_t bytes, off_t at) {
  return WrittenAt(at, file, NEXT(pwrite)(file, data, bytes, at));
}
ssize_t pwritev(int file, const struct iovec* parts, int count, off_t at) {
  return WrittenAt(at, file, NEXT(pwritev)(file, parts, count, at));
}
ssize_t pwritev2(int file, const struct iovec* parts, int count, off_t at, int flags) {
  return WrittenWith(flags, at, file, NEXT(pwritev2)(file, parts, count, at, flags));
}
ssize_t pwrite64(int file, const void* data, size_t bytes, off64_t at) {
  return WrittenAt(at, file, NEXT(pwrite64)(file, data, bytes, at));
}
ssize_t pwritev64(int file, const struct iovec* parts, int count, off64_t at) {
  return WrittenAt(at, file, NEXT(pwritev64)(file, parts, count, at));
}
ssize_t pwritev64v2(int file, const struct iovec* parts, int count, off64_t at, int flags) {
  return WrittenWith(flags, at, file, NEXT(pwritev64v2)(file, parts, count, at, flags));
}

int fsync(int file) { return SyncOf(file, NEXT(fsync)(file)); }
int fdatasync(int file) { return SyncOf(file, NEXT(fdatasync)(file)); }
int syncfs(int file) { return SyncOf(kAllFiles, NEXT(syncfs)(file)); }
void sync(void) {
  NEXT(sync)();
  Synced(kAllFiles);
}
int sync_file_range(int file, off64_t at, off64_t bytes, unsigned flags) {
  const int result = NEXT(sync_file_range)(file, at, bytes, flags);
  return flags & (SYNC_FILE_RANGE_WAIT_BEFORE | SYNC_FILE_RANGE_WAIT_AFTER) ? SyncOf(file, result) : result;
}
int msync(void* data, size_t bytes, int flags) {
  const int result = NEXT(msync)(data, bytes, flags);
  return flags & MS_SYNC ? SyncOf(kMapping, result) : result;
}

ssize_t recv(int file, void* data, size_t bytes, int flags) {
  return Message(CSNAKE_READ, NEXT(recv)(file, data, bytes, flags));
}
ssize_t recvfrom(int file, void* data, size_t bytes, int flags, __SOCKADDR_ARG from, socklen_t* from_bytes) {
  return Message(CSNAKE_READ, NEXT(recvfrom)(file, data, bytes, flags, from, from_bytes));
}
ssize_t recvmsg(int file, struct msghdr* message, int flags) {
  return Message(CSNAKE_READ, NEXT(recvmsg)(file, message, flags));
}
int recvmmsg(int file, struct mmsghdr* messages, unsigned most, int flags, struct timespec* length) {
  return Messages(CSNAKE_READ, messages, NEXT(recvmmsg)(file, messages, most, flags, length));
}
ssize_t send(int file, const void* data, size_t bytes, int flags) {
  return Message(CSNAKE_WRITE, NEXT(send)(file, data, bytes, flags));
}
ssize_t sendto(int file, const void* data, size_t bytes, int flags, __CONST_SOCKADDR_ARG to, socklen_t to_bytes) {
  return Message(CSNAKE_WRITE, NEXT(sendto)(file, data, bytes, flags, to, to_bytes));
}
ssize_t sendmsg(int file, const struct msghdr* message, int flags) {
  return Message(CSNAKE_WRITE, NEXT(sendmsg)(file, message, flags));
}
int sendmmsg(int file, struct mmsghdr* messages, unsigned count, int flags) {
  return Messages(CSNAKE_WRITE, messages, NEXT(sendmmsg)(file, messages, count, flags));
}

/* An attempt counts: one that fails is made again too. */
int connect(int file, __CONST_SOCKADDR_ARG to, socklen_t to_bytes) {
  Count(CSNAKE_CONNECT);
  return NEXT(connect)(file, to, to_bytes);
}
int accept(int file, __SOCKADDR_ARG from, socklen_t* from_bytes) {
  return Done(CSNAKE_ACCEPT, NEXT(accept)(file, from, from_bytes));
}
int accept4(int file, __SOCKADDR_ARG from, socklen_t* from_bytes, int flags) {
  return Done(CSNAKE_ACCEPT, NEXT(accept4)(file, from, from_bytes, flags));
}

/* A program with _FORTIFY_SOURCE calls these. */
ssize_t __read_chk(int file, void* data, size_t bytes, size_t room) {
  return Read(file, NEXT(__read_chk)(file, data, bytes, room));
}
ssize_t __pread_chk(int file, void* data, size_t bytes, off_t at, size_t room) {
  return ReadAt(at, file, NEXT(__pread_chk)(file, data, bytes, at, room));
}
ssize_t __pread64_chk(int file, void* data, size_t bytes, off64_t at, size_t room) {
  return ReadAt(at, file, NEXT(__pread64_chk)(file, data, bytes, at, room));
}
ssize_t __recv_chk(int file, void* data, size_t bytes, size_t room, int flags) {
  return Message(CSNAKE_READ, NEXT(__recv_chk)(file, data, bytes, room, flags));
}
ssize_t __recvfrom_chk(int file, void* data, size_t bytes, size_t room, int flags, __SOCKADDR_ARG from,
                       socklen_t* from_bytes) {
  return Message(CSNAKE_READ, NEXT(__recvfrom_chk)(file, data, bytes, room, flags, from, from_bytes));
}
