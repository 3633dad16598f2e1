/* load PORT: writes 10,000 keys of 100 bytes into Redis, 1,000 times a second, and prints its rate. Without a port it
 * only ticks: a soak needs one program with hooks. */
#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

enum { kRate = 1000, kKeys = 10000, kNsPerSecond = 1000000000 };

static int Write(int port) {
  const struct sockaddr_in address = {AF_INET, htons((uint16_t)port), {htonl(INADDR_LOOPBACK)}, {0}};
  const int file = socket(AF_INET, SOCK_STREAM, 0);
  if (file < 0 || connect(file, (const struct sockaddr*)&address, sizeof address) != 0) return 1;
  struct timespec due;
  clock_gettime(CLOCK_MONOTONIC, &due);
  time_t second = time(NULL);
  for (long key = 0, done = 0;; ++key, ++done) {
    char text[160];
    const int length = snprintf(text, sizeof text, "SET key%ld %0100ld\r\n", key % kKeys, key);
    if (write(file, text, (size_t)length) != length || read(file, text, sizeof text) <= 0) return 1;
    if (time(NULL) != second) {
      dprintf(STDOUT_FILENO, "ops/s: %ld\n", done);
      second = time(NULL);
      done = 0;
    }
    due.tv_nsec += kNsPerSecond / kRate;
    due.tv_sec += due.tv_nsec / kNsPerSecond;
    due.tv_nsec %= kNsPerSecond;
    clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &due, NULL);
  }
}

int main(int count, char** arguments) {
  if (count > 1) return Write((int)strtol(arguments[1], NULL, 10));
  for (long ticks = 0; ticks >= 0; ++ticks) usleep(100000);
  return 0;
}
