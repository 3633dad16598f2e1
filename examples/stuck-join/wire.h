/* Messages of a fixed size over a Unix socket. */
#ifndef STUCK_JOIN_WIRE_H_
#define STUCK_JOIN_WIRE_H_

#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

enum { kHeartbeatMs = 1000, kMessageBytes = 16 };
typedef char Message[kMessageBytes];

static inline struct sockaddr_un AddressOf(const char* path) {
  struct sockaddr_un address = {.sun_family = AF_UNIX, .sun_path = ""};
  snprintf(address.sun_path, sizeof address.sun_path, "%s", path);
  return address;
}

static inline int Listen(const char* path) {
  const struct sockaddr_un address = AddressOf(path);
  const int listener = socket(AF_UNIX, SOCK_STREAM, 0);
  if (listener < 0) return -1;
  unlink(path);
  return bind(listener, (const struct sockaddr*)&address, sizeof address) == 0 && listen(listener, 1) == 0 ? listener
                                                                                                           : -1;
}

static inline int Connect(const char* path) {
  const struct sockaddr_un address = AddressOf(path);
  const int peer = socket(AF_UNIX, SOCK_STREAM, 0);
  if (peer < 0) return -1;
  if (connect(peer, (const struct sockaddr*)&address, sizeof address) == 0) return peer;
  close(peer);
  return -1;
}

/* A failure shows in the next Receive(). */
static inline void Send(int peer, const char* text) {
  Message message = "";
  snprintf(message, sizeof message, "%s", text);
  send(peer, message, sizeof message, MSG_NOSIGNAL);
}

static inline bool AwaitMessage(int peer, int timeout_ms) {
  struct pollfd wanted = {.fd = peer, .events = POLLIN, .revents = 0};
  return poll(&wanted, 1, timeout_ms) > 0;
}

static inline bool Receive(int peer, Message message) {
  return recv(peer, message, kMessageBytes, MSG_WAITALL) == kMessageBytes;
}

#endif
