/* runner/intercept/trace/calls.c — the C library's calls on descriptors and files. */
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <sys/sendfile.h>
#include <sys/uio.h>
#include <unistd.h>

#include "runner/intercept/trace/descriptors.h"

static ssize_t Read(int file, size_t room, int flags, ssize_t result) {
  return (room == 0 && result == 0) || (flags & MSG_PEEK && result > 0) ? result
                                                                        : Received(file, "read", NULL, 0, result);
}
static ssize_t ReadFrom(int file, size_t room, const struct sockaddr* from, const socklen_t* bytes, ssize_t result) {
  return from && bytes && result > 0 ? Received(file, "read", from, *bytes, result) : Read(file, room, 0, result);
}
static ssize_t Written(int file, ssize_t result) { return Sent(file, "write", NULL, 0, result); }

static int Checked(const char* call, const char* path, int result) {
  NoteFailure(result, call, path);
  return result;
}

/* The note comes first, so that csnake has it when it reads the line. */
static void Log(int file, const struct iovec* parts, int count) {
  if (!IsLog(file)) return;
  struct csnake_note note = {0};
  for (int i = 0; i < count; ++i) AddText(&note, parts[i].iov_base, parts[i].iov_len);
  Logs(file, &note);
}

ssize_t read(int file, void* data, size_t bytes) { return Read(file, bytes, 0, NEXT(read)(file, data, bytes)); }
ssize_t readv(int file, const struct iovec* parts, int count) {
  return Read(file, count > 0 ? parts[0].iov_len : 0, 0, NEXT(readv)(file, parts, count));
}
ssize_t recv(int file, void* data, size_t bytes, int flags) {
  return Read(file, bytes, flags, NEXT(recv)(file, data, bytes, flags));
}
ssize_t recvfrom(int file, void* data, size_t bytes, int flags, __SOCKADDR_ARG from, socklen_t* from_bytes) {
  return ReadFrom(file, bytes, from.__sockaddr__, from_bytes,
                  NEXT(recvfrom)(file, data, bytes, flags, from, from_bytes));
}
ssize_t recvmsg(int file, struct msghdr* message, int flags) {
  const ssize_t result = NEXT(recvmsg)(file, message, flags);
  return result <= 0 ? Read(file, 1, flags, result)
                     : ReadFrom(file, 1, message->msg_name, &message->msg_namelen, result);
}
int recvmmsg(int file, struct mmsghdr* messages, unsigned most, int flags, struct timespec* length) {
  const int count = NEXT(recvmmsg)(file, messages, most, flags, length);
  for (int i = 0; i < count; ++i)
    ReadFrom(file, 0, messages[i].msg_hdr.msg_name, &messages[i].msg_hdr.msg_namelen, messages[i].msg_len);
  return count;
}

ssize_t write(int file, const void* data, size_t bytes) {
  Log(file, &(struct iovec){(void*)data, bytes}, 1);
  return Written(file, NEXT(write)(file, data, bytes));
}
ssize_t writev(int file, const struct iovec* parts, int count) {
  Log(file, parts, count);
  return Written(file, NEXT(writev)(file, parts, count));
}
ssize_t pwrite(int file, const void* data, size_t bytes, off_t at) { return pwrite64(file, data, bytes, at); }
ssize_t pwrite64(int file, const void* data, size_t bytes, off64_t at) {
  return Written(file, NEXT(pwrite64)(file, data, bytes, at));
}
ssize_t send(int file, const void* data, size_t bytes, int flags) {
  return Written(file, NEXT(send)(file, data, bytes, flags));
}
ssize_t sendto(int file, const void* data, size_t bytes, int flags, __CONST_SOCKADDR_ARG to, socklen_t to_bytes) {
  return Sent(file, "write", to.__sockaddr__, to_bytes, NEXT(sendto)(file, data, bytes, flags, to, to_bytes));
}
ssize_t sendmsg(int file, const struct msghdr* message, int flags) {
  const ssize_t result = NEXT(sendmsg)(file, message, flags);
  return result <= 0 ? Written(file, result) : Sent(file, "write", message->msg_name, message->msg_namelen, result);
}
int sendmmsg(int file, struct mmsghdr* messages, unsigned most, int flags) {
  const int count = NEXT(sendmmsg)(file, messages, most, flags);
  for (int i = 0; i < count; ++i)
    Sent(file, "write", messages[i].msg_hdr.msg_name, messages[i].msg_hdr.msg_namelen, messages[i].msg_len);
  return count;
}
ssize_t sendfile(int file, int from, off_t* at, size_t bytes) { return sendfile64(file, from, at, bytes); }
ssize_t sendfile64(int file, int from, off64_t* at, size_t bytes) {
  return Written(file, NEXT(sendfile64)(file, from, at, bytes));
}

int connect(int file, __CONST_SOCKADDR_ARG to, socklen_t to_bytes) {
  const int64_t begin_ns = NowNs();
  return Connected(file, to.__sockaddr__, to_bytes, begin_ns, NEXT(connect)(file, to, to_bytes));
}
int accept(int file, __SOCKADDR_ARG from, socklen_t* from_bytes) {
  return Accepted(NEXT(accept)(file, from, from_bytes));
}
int accept4(int file, __SOCKADDR_ARG from, socklen_t* from_bytes, int flags) {
  return Accepted(NEXT(accept4)(file, from, from_bytes, flags));
}
/* A program learns in this way how a connect without waiting has ended. */
int getsockopt(int file, int level, int option, void* answer, socklen_t* bytes) {
  const int result = NEXT(getsockopt)(file, level, option, answer, bytes);
  if (result == 0 && level == SOL_SOCKET && option == SO_ERROR && *bytes == sizeof(int) && *(int*)answer != 0)
    Failed(file, "connect", *(int*)answer);
  return result;
}
int shutdown(int file, int how) {
  if (how != SHUT_RD) Ends(file);
  return NEXT(shutdown)(file, how);
}
int close(int file) {
  Closes(file);
  return NEXT(close)(file);
}

int socket(int family, int type, int protocol) { return Checked("socket", NULL, NEXT(socket)(family, type, protocol)); }
int bind(int file, __CONST_SOCKADDR_ARG at, socklen_t bytes) {
  return Checked("bind", NULL, NEXT(bind)(file, at, bytes));
}
int fsync(int file) { return Checked("fsync", NULL, NEXT(fsync)(file)); }
int fdatasync(int file) { return Checked("fdatasync", NULL, NEXT(fdatasync)(file)); }
int rename(const char* from, const char* to) { return Checked("rename", to, NEXT(rename)(from, to)); }

static int HasMode(int flags) { return flags & O_CREAT || (flags & O_TMPFILE) == O_TMPFILE; }

int openat64(int folder, const char* path, int flags, ...) {
  va_list rest;
  va_start(rest, flags);
  const mode_t mode = HasMode(flags) ? va_arg(rest, mode_t) : 0;
  va_end(rest);
  return Checked("open", path, NEXT(openat64)(folder, path, flags, mode));
}
int open64(const char* path, int flags, ...) {
  va_list rest;
  va_start(rest, flags);
  const mode_t mode = HasMode(flags) ? va_arg(rest, mode_t) : 0;
  va_end(rest);
  return Checked("open", path, NEXT(open64)(path, flags, mode));
}
int openat(int folder, const char* path, int flags, ...) __attribute__((alias("openat64")));
int open(const char* path, int flags, ...) __attribute__((alias("open64")));

/* A program with _FORTIFY_SOURCE calls these. */
ssize_t __read_chk(int file, void* data, size_t bytes, size_t room) {
  return Read(file, bytes, 0, NEXT(__read_chk)(file, data, bytes, room));
}
ssize_t __recv_chk(int file, void* data, size_t bytes, size_t room, int flags) {
  return Read(file, bytes, flags, NEXT(__recv_chk)(file, data, bytes, room, flags));
}
ssize_t __recvfrom_chk(int file, void* data, size_t bytes, size_t room, int flags, __SOCKADDR_ARG from,
                       socklen_t* from_bytes) {
  return ReadFrom(file, bytes, from.__sockaddr__, from_bytes,
                  NEXT(__recvfrom_chk)(file, data, bytes, room, flags, from, from_bytes));
}
