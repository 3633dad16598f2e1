/* runner/intercept/clocks/sockets.c — keeps the kernel's timers of TCP, which are real, from deciding anything.
 *
 *   Nagle's algorithm, corking, pacing    are turned off
 *   a delayed ACK                         is sent when the program reads
 *   a dropped SYN or segment              is sent again by the kernel; the keeper does not jump until then
 *
 * Buffers and accept queues keep their sizes. A connection to a process outside the system is told to the keeper. */
#include <arpa/inet.h>
#include <linux/sock_diag.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stddef.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/un.h>

#include "wait.h"

enum { kFiles = 4096 }; /* Higher descriptors share these places, which costs a needless look at most. */
static const int64_t kDropsEveryNs = 5000000;

typedef struct Drops {
  int file;
  uint32_t count;
  int64_t asked_ns;
} Drops;
static Drops drops[kFiles];

static long SetOption(int file, int option, const void* value, size_t bytes) {
  return KERNEL(SYS_setsockopt, file, IPPROTO_TCP, option, (long)value, (long)bytes);
}

static int GetOption(int file, int level, int option, void* value, socklen_t bytes) {
  return KERNEL(SYS_getsockopt, file, level, option, (long)value, (long)&bytes) == 0;
}

/* 0 for anything but a socket of TCP. */
static int StateOf(int file) {
  const int error = errno;
  uint8_t state = 0; /* It is the first byte of tcp_info. */
  GetOption(file, IPPROTO_TCP, TCP_INFO, &state, sizeof state);
  errno = error;
  return state;
}

int IsSocket(int file) {
  const int error = errno;
  const int is_socket = GetOption(file, SOL_SOCKET, SO_TYPE, &(int){0}, sizeof(int));
  errno = error;
  return is_socket;
}

int IsTcp(int file) { return StateOf(file) != 0; }

/* Returns its place, or NULL. `port`: to which it connects, or 0. */
static uint64_t* Watch(int file, uint64_t port) {
  struct stat status = {0};
  if (KERNEL(SYS_fstat, file, (long)&status) != 0) return NULL;
  const int place = csnake_watch_socket(Clock(), status.st_ino | port << CSNAKE_PORT_SHIFT);
  return place < 0 ? NULL : &Clock()->watched[place];
}

/* A sender that has used its window up waits for the ACK. A receiver drops segments when many small ones have filled
 * its memory. */
void NoteReceived(int file) {
  const int error = errno;
  if (Clock() && SetOption(file, TCP_QUICKACK, &(int){1}, sizeof(int)) == 0) {
    Drops* const known = &drops[file % kFiles];
    const int64_t now_ns = __atomic_load_n(&Clock()->now_ns, __ATOMIC_RELAXED);
    uint32_t memory[SK_MEMINFO_VARS] = {0};
    if ((known->file != file || now_ns - known->asked_ns >= kDropsEveryNs) &&
        GetOption(file, SOL_SOCKET, SO_MEMINFO, memory, sizeof memory)) {
      const uint32_t count = memory[SK_MEMINFO_DROPS];
      if (count > 0 && (known->file != file || count != known->count)) Watch(file, 0);
      *known = (Drops){file, count, now_ns};
    }
  }
  errno = error;
}

/* What a listener accepts has its options. */
int socket(int domain, int type, int protocol) {
  static const char kWithoutPacing[] = "reno";
  const int file = NEXT(socket)(domain, type, protocol);
  const int error = errno;
  if (file >= 0 && (domain == AF_INET || domain == AF_INET6) && Clock() &&
      SetOption(file, TCP_NODELAY, &(int){1}, sizeof(int)) == 0)
    SetOption(file, TCP_CONGESTION, kWithoutPacing, sizeof kWithoutPacing - 1);
  errno = error;
  return file;
}

static void NoteRealTimer(int level, int option, const void* value, socklen_t bytes) {
  const int stamps =
      level == SOL_SOCKET && (option == SO_TIMESTAMP || option == SO_TIMESTAMPNS || option == SO_TIMESTAMPING);
  const int is_real = stamps || (level == IPPROTO_TCP && option == TCP_USER_TIMEOUT);
  if (is_real && value && bytes >= sizeof(int) && *(const int*)value)
    __atomic_store_n(stamps ? &Clock()->has_timestamps : &Clock()->has_user_timeout, 1, __ATOMIC_RELAXED);
}

int setsockopt(int file, int level, int option, const void* value, socklen_t bytes) {
  if (!Clock()) return NEXT(setsockopt)(file, level, option, value, bytes);
  if (level == SOL_SOCKET && (option == SO_RCVTIMEO || option == SO_SNDTIMEO))
    __atomic_store_n(&Clock()->has_socket_timeouts, 1, __ATOMIC_RELAXED);
  NoteRealTimer(level, option, value, bytes);
  const int has_timer = option == TCP_NODELAY || option == TCP_CORK || option == TCP_DEFER_ACCEPT ||
                        option == TCP_CONGESTION || option == TCP_QUICKACK;
  return level == IPPROTO_TCP && has_timer && IsTcp(file) ? 0 : NEXT(setsockopt)(file, level, option, value, bytes);
}

typedef union Address {
  struct sockaddr any;
  struct sockaddr_in four;
  struct sockaddr_in6 six;
  struct sockaddr_un local;
} Address;

static Address OwnAddress(int file) {
  Address own = {.any = {0}};
  socklen_t bytes = sizeof own;
  KERNEL(SYS_getsockname, file, (long)&own, (long)&bytes);
  return own;
}

static uint16_t PortOf(const Address* address) {
  return ntohs(address->any.sa_family == AF_INET ? address->four.sin_port : address->six.sin6_port);
}

/* A client may connect as soon as the socket listens, so a known port is noted first. */
int listen(int file, int backlog) {
  if (!Clock()) return NEXT(listen)(file, backlog);
  csnake_set_bit(Clock()->listeners, (uint32_t)ProcessId() % CSNAKE_BITS);
  if (!IsTcp(file)) return NEXT(listen)(file, backlog);
  const Address before = OwnAddress(file);
  csnake_set_bit(Clock()->listening, PortOf(&before));
  if (NEXT(listen)(file, backlog) != 0) return -1;
  const Address after = OwnAddress(file);
  csnake_set_bit(Clock()->listening, PortOf(&after));
  return 0;
}

/* The kernel sends to an address of this machine from that very address, or from 127.0.0.1. */
static int IsThisMachine(const Address* own, const Address* to) {
  if (own->any.sa_family == AF_INET)
    return ntohl(own->four.sin_addr.s_addr) >> IN_CLASSA_NSHIFT == IN_LOOPBACKNET ||
           own->four.sin_addr.s_addr == to->four.sin_addr.s_addr;
  const struct in6_addr* const from = &own->six.sin6_addr;
  return IN6_IS_ADDR_LOOPBACK(from) || IN6_ARE_ADDR_EQUAL(from, &to->six.sin6_addr) ||
         (IN6_IS_ADDR_V4MAPPED(from) && from->s6_addr[12] == IN_LOOPBACKNET);
}

static void CheckInternetPeer(int file, const Address* to) {
  const Address own = OwnAddress(file);
  if (IsThisMachine(&own, to) && csnake_has_bit(Clock()->listening, PortOf(to))) return;
  char host[INET6_ADDRSTRLEN] = "";
  char text[sizeof Clock()->refusal_detail];
  const int family = to->any.sa_family;
  inet_ntop(family, family == AF_INET ? (const void*)&to->four.sin_addr : &to->six.sin6_addr, host, sizeof host);
  (void)snprintf(text, sizeof text, "port %d of %s", PortOf(to), host);
  RefusePeer(text, IsThisMachine(&own, to) ? PortOf(to) : 0, 0);
}

static void CheckLocalPeer(int file, const Address* to, socklen_t bytes) {
  int type = 0;
  struct ucred peer = {0, 0, 0};
  if (!GetOption(file, SOL_SOCKET, SO_TYPE, &type, sizeof type) || type == SOCK_DGRAM ||
      !GetOption(file, SOL_SOCKET, SO_PEERCRED, &peer, sizeof peer) ||
      csnake_has_bit(Clock()->listeners, (uint32_t)peer.pid % CSNAKE_BITS))
    return;
  char text[sizeof Clock()->refusal_detail];
  const int is_abstract = to->local.sun_path[0] == '\0';
  (void)snprintf(text, sizeof text, "the socket %.*s", (int)(bytes - offsetof(struct sockaddr_un, sun_path)) - is_abstract,
                 to->local.sun_path + is_abstract);
  RefusePeer(text, 0, peer.pid);
}

/* The relay lets a connect across a cut wait at another port, and ends that wait without a timer of the kernel. */
static int IsHeldByRelay(int file, const Address* to) {
  Address peer = {.any = {0}};
  return GetOption(file, SOL_SOCKET, SO_PEERNAME, &peer, sizeof peer.four) && PortOf(&peer) != PortOf(to);
}

/* On loopback the handshake is over when the call returns, unless the accept queue is full. */
int connect(int file, __CONST_SOCKADDR_ARG address, socklen_t bytes) {
  const Address* const to = (const Address*)address.__sockaddr__;
  if (!Clock() || !to || bytes <= sizeof(sa_family_t)) return NEXT(connect)(file, address, bytes);
  const int is_tcp = (to->any.sa_family == AF_INET || to->any.sa_family == AF_INET6) && IsTcp(file);
  uint64_t* const watched = is_tcp ? Watch(file, PortOf(to)) : NULL;
  uint64_t inode = watched ? __atomic_load_n(watched, __ATOMIC_RELAXED) : 0;
  const Wait wait = WaitToWrite(file, 0);
  const int late = is_tcp ? EINPROGRESS : EAGAIN;
  int result = NEXT(connect)(file, address, bytes);
  while (result != 0 && wait.deadline_ns && (errno == late || errno == EALREADY) && !IsDue(&wait))
    result = NEXT(connect)(file, address, bytes);
  const int error = result != 0 && (errno == EINTR || errno == EALREADY) && IsDue(&wait) ? late : errno;
  EndWait(&wait);
  const int state = is_tcp ? StateOf(file) : 0;
  if (watched && (state != TCP_SYN_SENT || IsHeldByRelay(file, to)))
    __atomic_compare_exchange_n(watched, &inode, 0, 0, __ATOMIC_SEQ_CST, __ATOMIC_RELAXED);
  if (is_tcp && state != TCP_CLOSE) CheckInternetPeer(file, to);
  if (result == 0 && to->any.sa_family == AF_UNIX) CheckLocalPeer(file, to, bytes);
  /* Closed connections keep their ports for a real minute. */
  if (is_tcp && result != 0 && error == EADDRNOTAVAIL && csnake_has_bit(Clock()->listening, PortOf(to)))
    Refuse(CSNAKE_LACKS_PORTS, NULL);
  errno = error;
  return result;
}
