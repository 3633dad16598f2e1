/* A primary and a mirror without hooks. The mirror loads its file after each connect, and then says that it is alive
 * twice a second. The primary drops a mirror that is silent for PATIENCE seconds, so a slow disk makes it load for ever.
 *
 *   mirror primary PORT PATIENCE        mirror follow PORT FILE        mirror load */
#include <arpa/inet.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

enum { kBeatUs = 500000, kMsPerSecond = 1000, kBlock = 100 };

static int Serve(const struct sockaddr_in* address, int patience_s) {
  const int listener = socket(AF_INET, SOCK_STREAM, 0), yes = 1;
  if (listener < 0) return 1;
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  if (bind(listener, (const struct sockaddr*)address, sizeof *address) != 0 || listen(listener, 1) != 0) return 1;
  for (;;) {
    struct pollfd mirror = {accept(listener, NULL, NULL), POLLIN, 0};
    char beats[kBlock];
    while (poll(&mirror, 1, patience_s * kMsPerSecond) > 0 && read(mirror.fd, beats, sizeof beats) > 0) {
    }
    close(mirror.fd);
  }
}

static int Follow(const struct sockaddr_in* address, const char* path) {
  for (;; usleep(kBeatUs)) {
    const int primary = socket(AF_INET, SOCK_STREAM, 0);
    if (primary < 0) return 1;
    FILE* const file =
        connect(primary, (const struct sockaddr*)address, sizeof *address) == 0 ? fopen(path, "re") : NULL;
    if (file) {
      char block[kBlock];
      while (fread(block, 1, sizeof block, file) == sizeof block) {
      }
      fclose(file);
      while (send(primary, "!", 1, MSG_NOSIGNAL) == 1) usleep(kBeatUs);
    }
    close(primary);
  }
}

int main(int count, char** words) {
  while (count < 4 && puts("ops/s: 100") >= 0) sleep(1);
  if (count < 4) return 1;
  const struct sockaddr_in address = {
      AF_INET, htons((uint16_t)strtol(words[2], NULL, 0)), {htonl(INADDR_LOOPBACK)}, {0}};
  return strcmp(words[1], "primary") == 0 ? Serve(&address, (int)strtol(words[3], NULL, 0))
                                          : Follow(&address, words[3]);
}
