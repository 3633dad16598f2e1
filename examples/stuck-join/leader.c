/* The leader sends its state to a replica that joins, chunk by chunk, and then sends heartbeats. */
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "wire.h"

enum { kChunks = 3 };

static int replica = -1;
static bool is_sending_state;
static bool has_joined;
static int next_chunk;

static void DropReplica(void) {
  close(replica);
  replica = -1;
  has_joined = false;
}

static void SendChunk(void) {
  if (next_chunk++ < kChunks) {
    Send(replica, "chunk");
    return;
  }
  is_sending_state = false;
  has_joined = true;
  Send(replica, "welcome");
}

static void HandleJoin(void) {
  if (is_sending_state) {
    fputs("refused a join: another one is in progress\n", stderr);
    Send(replica, "busy");
    return;
  }
  is_sending_state = true;
  next_chunk = 0;
  SendChunk();
}

static void HandleMessage(void) {
  Message message;
  if (!Receive(replica, message))
    DropReplica();
  else if (strcmp(message, "join") == 0)
    HandleJoin();
  else if (strcmp(message, "next") == 0)
    SendChunk();
}

int main(int argc, char** argv) {
  const int listener = argc == 2 ? Listen(argv[1]) : -1;
  if (listener < 0) return 1;
  for (;;) {
    if (replica < 0)
      replica = accept(listener, NULL, NULL);
    else if (AwaitMessage(replica, kHeartbeatMs))
      HandleMessage();
    else if (has_joined)
      Send(replica, "heartbeat");
  }
}
