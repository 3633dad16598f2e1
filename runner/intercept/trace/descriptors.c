#include "runner/intercept/trace/descriptors.h"

#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

enum { kDescriptors = 65536 };
enum { kUnknown, kOther, kLog, kDatagrams, kOpened, kAccepted };
enum { kOut, kIn };

/* Threads that share a descriptor may lose each other's counts, which only blurs an observation. */
typedef struct Descriptor {
  uint8_t kind;
  uint8_t has_ended;     /* Its end was noted. */
  uint8_t awaits_answer; /* It has sent or connected since it last received. */
  uint8_t moves; /* Sends and receives, up to kFirstMoves. */
  uint32_t forks;        /* Of this process, when it last used the descriptor. */
  uint32_t client;
  struct csnake_address server;
  uint64_t inode;
  uint64_t bytes[2], noted_bytes[2];
  int64_t noted_ns[2];
} Descriptor;

static Descriptor descriptors[kDescriptors];
static uint32_t forks;
static int is_fork;
static pid_t owner; /* The child of a vfork shares this memory, but not the descriptors. */

static uint32_t HashOf(const void* data, size_t bytes) {
  uint32_t hash = 1;
  for (size_t i = 0; i < bytes; ++i) hash = (hash * 16777619U) ^ ((const unsigned char*)data)[i];
  return hash;
}

/* It is all zero for an address without a name. */
static struct csnake_address AddressOf(const struct sockaddr* address, socklen_t bytes) {
  if (bytes >= sizeof(struct sockaddr_in) && address->sa_family == AF_INET) {
    const struct sockaddr_in* const four = (const void*)address;
    return (struct csnake_address){HashOf(&four->sin_addr, 4), ntohs(four->sin_port)};
  }
  if (bytes >= sizeof(struct sockaddr_in6) && address->sa_family == AF_INET6) {
    const struct sockaddr_in6* const six = (const void*)address;
    const size_t skipped = IN6_IS_ADDR_V4MAPPED(&six->sin6_addr) ? 12 : 0;
    return (struct csnake_address){HashOf(six->sin6_addr.s6_addr + skipped, 16 - skipped), ntohs(six->sin6_port)};
  }
  const size_t head = offsetof(struct sockaddr_un, sun_path);
  if (bytes <= head || bytes > sizeof(struct sockaddr_un) || address->sa_family != AF_UNIX)
    return (struct csnake_address){0, 0};
  const char* const path = (const char*)address + head;
  return (struct csnake_address){HashOf(path, path[0] ? strnlen(path, bytes - head) : bytes - head), 0};
}

static struct csnake_address EndOf(int file, long call) {
  struct sockaddr_storage address = {0};
  socklen_t bytes = sizeof address;
  return AddressOf((struct sockaddr*)&address, KERNEL(call, file, (long)&address, (long)&bytes) == 0 ? bytes : 0);
}

static struct stat StatusOf(int file) {
  struct stat status = {0};
  KERNEL(SYS_fstat, file, (long)&status);
  return status;
}

static void AskSocket(int file, int option, void* answer, socklen_t bytes) {
  KERNEL(SYS_getsockopt, file, SOL_SOCKET, option, (long)answer, (long)&bytes);
}

static int IsStream(int file) {
  int type = 0;
  AskSocket(file, SO_TYPE, &type, sizeof type);
  return type == SOCK_STREAM || type == SOCK_SEQPACKET;
}

static Descriptor AsAccepted(int file) {
  struct ucred peer = {0, 0, 0};
  const struct csnake_address own = EndOf(file, SYS_getsockname);
  if (own.port == 0) AskSocket(file, SO_PEERCRED, &peer, sizeof peer);
  return (Descriptor){.kind = own.host != 0 ? kAccepted : kOther,
                      .forks = forks,
                      .client = own.port == 0 ? (uint32_t)peer.pid : EndOf(file, SYS_getpeername).port,
                      .server = own,
                      .inode = StatusOf(file).st_ino};
}

/* A connection that this process has neither opened nor accepted was passed to it, which servers do with their workers.
 * Its inode tells csnake which one it is. */
static Descriptor Classified(int file) {
  const struct stat status = StatusOf(file);
  const uint64_t inode = S_ISREG(status.st_mode) ? status.st_ino : 0;
  if (file == STDOUT_FILENO || file == STDERR_FILENO) return (Descriptor){.kind = kLog, .inode = inode};
  if (S_ISSOCK(status.st_mode))
    return IsStream(file) ? AsAccepted(file) : (Descriptor){.kind = kDatagrams, .inode = status.st_ino};
  const int is_appended = inode != 0 && KERNEL(SYS_fcntl, file, F_GETFL) & O_APPEND;
  const struct stat errors = StatusOf(STDERR_FILENO);
  const int is_copy = status.st_ino == errors.st_ino && status.st_dev == errors.st_dev;
  return (Descriptor){.kind = is_appended || is_copy ? kLog : kOther, .inode = inode};
}

static Descriptor* Slot(int file) { return IsTraced() && file >= 0 && file < kDescriptors ? &descriptors[file] : NULL; }

static Descriptor* Known(int file) {
  Descriptor* const known = Slot(file);
  const int error = errno;
  if (known && known->kind == kUnknown) *known = Classified(file);
  errno = error;
  return known;
}

/* The program may have closed a descriptor by a call that is not replaced, and its number may be another's by now. */
static int IsStill(int file, Descriptor* known) {
  const int error = errno;
  if (StatusOf(file).st_ino != known->inode) known->kind = kUnknown;
  errno = error;
  return known->kind != kUnknown;
}

static struct csnake_note NoteOn(const Descriptor* known, uint8_t kind) {
  return (struct csnake_note){.kind = kind,
                              .file = known->kind == kDatagrams ? 0 : known->inode,
                              .sent = known->bytes[kOut],
                              .received = known->bytes[kIn],
                              .server = known->server,
                              .client = known->client};
}

static void End(int file, Descriptor* known, uint8_t kind, int code, const char* call) {
  if (known->kind < kOpened || known->has_ended || !IsStill(file, known)) return;
  known->has_ended = 1;
  struct csnake_note note = NoteOn(known, kind);
  note.code = code;
  AddText(&note, call, strlen(call));
  Note(&note);
}

void Failed(int file, const char* call, int error) {
  Descriptor* const known = IsFailure(error) ? Known(file) : NULL;
  if (!known) return;
  if (known->kind >= kOpened) {
    const int is_closed = error == ECONNRESET || error == EPIPE;
    End(file, known, is_closed ? CSNAKE_STEP_CLOSED : CSNAKE_STEP_ERROR, error,
        error == ECONNREFUSED ? "connect" : call);
    return;
  }
  struct csnake_note note = {.kind = CSNAKE_STEP_ERROR, .code = error, .server = known->server};
  AddText(&note, call, strlen(call));
  Note(&note);
}

int Connected(int file, const struct sockaddr* to, socklen_t to_bytes, int64_t begin_ns, int result) {
  const int error = errno;
  Descriptor* const known = Slot(file);
  if (!known || (result < 0 && (error == EFAULT || error == ENOENT || error == EALREADY || error == EISCONN)))
    return result;
  const struct csnake_address server = AddressOf(to, to_bytes);
  const uint64_t inode = StatusOf(file).st_ino;
  if (known->kind != kOpened || known->inode != inode) {
    *known = (Descriptor){.kind = IsStream(file) ? kOpened : kDatagrams,
                          .awaits_answer = 1,
                          .forks = forks,
                          .client = server.port == 0 ? (uint32_t)getpid() : EndOf(file, SYS_getsockname).port,
                          .server = server,
                          .inode = inode};
    struct csnake_note note = NoteOn(known, CSNAKE_STEP_CONNECT);
    note.at_ns = begin_ns;
    if (known->kind == kOpened) Note(&note);
  }
  if (result < 0) Failed(file, "connect", error);
  errno = error;
  return result;
}

int Accepted(int result) {
  const int error = errno;
  NoteFailure(result, "accept", NULL);
  Descriptor* const known = Slot(result);
  if (!known) return result;
  *known = AsAccepted(result);
  struct csnake_note note = NoteOn(known, CSNAKE_STEP_ACCEPT);
  if (known->kind == kAccepted) Note(&note);
  errno = error;
  return result;
}

enum { kFirstMoves = 32 };

/* Traffic is noted when it begins, and then once a second. */
static void Moved(int file, int way, const struct sockaddr* peer, socklen_t peer_bytes, size_t bytes) {
  Descriptor* const known = Known(file);
  if (!known || known->kind < kDatagrams) return;
  known->bytes[way] += bytes;
  known->awaits_answer = way == kOut;
  known->forks = forks;
  const int64_t now_ns = NowNs();
  const int is_early = IsOfTest() && known->moves < kFirstMoves;
  if (is_early) ++known->moves;
  if ((!is_early && known->noted_ns[way] != 0 && now_ns - known->noted_ns[way] < kNsPerSecond) || !IsStill(file, known))
    return;
  struct csnake_note note = NoteOn(known, way == kOut ? CSNAKE_STEP_SEND : CSNAKE_STEP_RECEIVE);
  note.sent = way == kOut ? known->bytes[way] - known->noted_bytes[way] : 0;
  note.received = way == kIn ? known->bytes[way] - known->noted_bytes[way] : 0;
  if (known->kind == kDatagrams && peer) note.server = AddressOf(peer, peer_bytes);
  known->noted_bytes[way] = known->bytes[way];
  known->noted_ns[way] = now_ns;
  Note(&note);
}

ssize_t Sent(int file, const char* call, const struct sockaddr* peer, socklen_t peer_bytes, ssize_t result) {
  if (result < 0) Failed(file, call, errno);
  if (result > 0) Moved(file, kOut, peer, peer_bytes, (size_t)result);
  return result;
}

ssize_t Received(int file, const char* call, const struct sockaddr* peer, socklen_t peer_bytes, ssize_t result) {
  if (result < 0) Failed(file, call, errno);
  if (result > 0) Moved(file, kIn, peer, peer_bytes, (size_t)result);
  Descriptor* const known = result == 0 ? Known(file) : NULL;
  if (known) End(file, known, CSNAKE_STEP_CLOSED, 0, "");
  return result;
}

void Ends(int file) {
  Descriptor* const known = Slot(file);
  if (known) End(file, known, CSNAKE_STEP_CLOSE, known->kind == kOpened && known->awaits_answer, "");
}

/* After a fork both processes hold a connection, and the one that does not use it closes its copy. */
void Closes(int file) {
  Descriptor* const known = Slot(file);
  if (!known || (known->kind >= kOpened && getpid() != owner)) return;
  const int is_copy = known->forks != forks && (is_fork || known->bytes[kOut] + known->bytes[kIn] == 0);
  if (!is_copy) Ends(file);
  known->kind = kUnknown;
}

int IsLog(int file) {
  const Descriptor* const known = Known(file);
  return known && known->kind == kLog;
}

void Logs(int file, struct csnake_note* note) {
  const int error = errno;
  /* dup2() may have given the number to another file. */
  const struct stat status = StatusOf(file);
  errno = error;
  note->kind = CSNAKE_STEP_LOG;
  note->file = S_ISREG(status.st_mode) ? status.st_ino : 0;
  Note(note);
}

void Started(void) { owner = getpid(); }

void Forked(int is_child) {
  ++forks;
  is_fork |= is_child;
}
