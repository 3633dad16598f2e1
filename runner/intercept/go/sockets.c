/* runner/intercept/go/sockets.c — does for the sockets of a Go program what ../clocks/sockets.c does at each call.
 *
 * Go makes its calls by itself, so its descriptors are visited from time to time. Their pacing is turned off, whose timers
 * are real. Its listeners are noted, and a connection to a process outside the system is told to the keeper. */
#include <asm/socket.h>
#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>

#include "runner/intercept/go/vdso.h"

enum { kLongestGap = 32 }; /* Of closed descriptors. The kernel always gives out the lowest that is free. */
static const int64_t kLeastPauseNs = 500000000, kPauseEachNs = 2000000;

/* A port has the same place in the addresses of both families. The kernel refuses room for more than the address. */
static uint32_t PortOf(int file, int is_own) {
  struct sockaddr_in address;
  socklen_t bytes = sizeof address;
  address.sin_port = 0;
  if (is_own)
    Kernel(SYS_getsockname, file, (long)&address, (long)&bytes, 0, 0);
  else
    Kernel(SYS_getsockopt, file, SOL_SOCKET, SO_PEERNAME, (long)&address, (long)&bytes);
  return __builtin_bswap16(address.sin_port);
}

static void Visit(csnake_simulated* clock, int file, int state) {
  static const char kWithoutPacing[] = "reno";
  Kernel(SYS_setsockopt, file, IPPROTO_TCP, TCP_CONGESTION, (long)kWithoutPacing, sizeof kWithoutPacing - 1);
  const uint32_t port = PortOf(file, 1);
  if (state == TCP_LISTEN) csnake_set_bit(clock->listening, port);
  if (state != TCP_ESTABLISHED || csnake_has_bit(clock->listening, port)) return;
  const uint32_t peer = PortOf(file, 0);
  if (peer != 0 && !csnake_has_bit(clock->listening, peer)) RefuseInGo(clock, CSNAKE_TALKS_TO_OUTSIDE, peer);
}

/* Returns the number of descriptors that it has asked about. */
static int VisitAll(csnake_simulated* clock, int wanted_state) {
  int file = 0;
  for (int gap = 0; gap < kLongestGap; ++file) {
    uint8_t state = 0; /* It is the first byte of tcp_info. */
    socklen_t bytes = sizeof state;
    gap = Kernel(SYS_getsockopt, file, IPPROTO_TCP, TCP_INFO, (long)&state, (long)&bytes) == -EBADF ? gap + 1 : 0;
    if (state == wanted_state) Visit(clock, file, state);
  }
  return file;
}

/* Listeners go first, so that a connection which one has accepted is known by its port. */
int64_t LookAtSockets(csnake_simulated* clock) {
  VisitAll(clock, TCP_LISTEN);
  return kLeastPauseNs + (kPauseEachNs * VisitAll(clock, TCP_ESTABLISHED));
}
