/* The replica joins the leader, and tries again after a second whenever that fails. */
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "wire.h"

/* Returns whether the connection is still of use. */
static bool Handle(int leader, const char* message) {
  if (strcmp(message, "busy") == 0) return false;
  if (strcmp(message, "chunk") == 0) Send(leader, "next");
  if (strcmp(message, "welcome") == 0) {
    puts("joined");
    fflush(stdout);
  }
  return true;
}

static void Follow(int leader) {
  Send(leader, "join");
  Message message;
  while (AwaitMessage(leader, 3 * kHeartbeatMs) && Receive(leader, message) && Handle(leader, message)) {
  }
  close(leader);
}

int main(int argc, char** argv) {
  if (argc != 2) return 1;
  for (;; sleep(1)) {
    const int leader = Connect(argv[1]);
    if (leader >= 0) Follow(leader);
  }
}
