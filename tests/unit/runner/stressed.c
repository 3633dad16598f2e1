/* A server that repeats one piece of work, and prints a line after each.
 *   stressed compute      10 ms of processor time
 *   stressed sync FILE    a write and a sync
 *   stressed ask PORT     10 KiB to the next one, and a byte back
 *   stressed answer PORT */
#include <arpa/inet.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

static char data[10 << 10];

static int Said(void) { return write(STDOUT_FILENO, ".\n", 2) == 2; }
static int Rested(void) { return usleep(10000), Said(); }

int main(int count, char** words) {
  while (count == 2 && Said())
    for (const clock_t end = clock() + CLOCKS_PER_SEC / 100; clock() < end;) continue;
  if (count != 3) return 2;
  if (strcmp(words[1], "sync") == 0) {
    const int file = open(words[2], O_WRONLY | O_CREAT, 0600);
    if (file < 0) return 1;
    while (pwrite(file, data, 1, 0) == 1 && fdatasync(file) == 0 && Rested()) continue;
    return 1;
  }
  const struct sockaddr_in place = {
      .sin_family = AF_INET, .sin_port = htons((uint16_t)strtol(words[2], NULL, 10)), .sin_addr = {htonl(INADDR_LOOPBACK)}};
  const int own = socket(AF_INET, SOCK_STREAM, 0);
  if (own < 0) return 1;
  if (strcmp(words[1], "ask") == 0) {
    if (connect(own, (const struct sockaddr*)&place, sizeof place) != 0) return 1;
    while (write(own, data, sizeof data) > 0 && read(own, data, 1) == 1 && Rested()) continue;
    return 1;
  }
  setsockopt(own, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
  if (bind(own, (const struct sockaddr*)&place, sizeof place) != 0 || listen(own, 1) != 0) return 1;
  const int peer = accept(own, NULL, NULL);
  while (peer >= 0 && recv(peer, data, sizeof data, MSG_WAITALL) > 0 && write(peer, data, 1) == 1) continue;
  return 1;
}
