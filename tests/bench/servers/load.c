/* load PORT: writes 10,000 keys of 100 bytes into Redis, 1,000 a second in batches of 100, and prints its rate. Without a
 * port it only makes its batches: a soak needs one program with hooks. */
#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

enum { kBatch = 100, kBatchesEachSecond = 10, kKeys = 10000, kCommandMax = 128, kNsPerSecond = 1000000000 };

static char text[kBatch * kCommandMax];

static size_t MakeBatch(long first) {
  size_t length = 0;
  for (long key = first; key < first + kBatch; ++key)
    length += (size_t)snprintf(text + length, kCommandMax, "SET key%ld %0100ld\r\n", key % kKeys, key);
  return length;
}

static int Write(int port) {
  const struct sockaddr_in address = {AF_INET, htons((uint16_t)port), {htonl(INADDR_LOOPBACK)}, {0}};
  const int file = socket(AF_INET, SOCK_STREAM, 0);
  if (file < 0 || connect(file, (const struct sockaddr*)&address, sizeof address) != 0) return 1;
  struct timespec due;
  clock_gettime(CLOCK_MONOTONIC, &due);
  time_t second = time(NULL);
  for (long key = 0, done = 0;; key += kBatch, done += kBatch) {
    const size_t length = MakeBatch(key), answers = kBatch * (sizeof "+OK\r\n" - 1);
    if (write(file, text, length) != (ssize_t)length || recv(file, text, answers, MSG_WAITALL) <= 0) return 1;
    if (time(NULL) != second) {
      dprintf(STDOUT_FILENO, "ops/s: %ld\n", done);
      second = time(NULL);
      done = 0;
    }
    due.tv_nsec += kNsPerSecond / kBatchesEachSecond;
    due.tv_sec += due.tv_nsec / kNsPerSecond;
    due.tv_nsec %= kNsPerSecond;
    clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &due, NULL);
  }
}

int main(int count, char** arguments) {
  if (count > 1) return Write((int)strtol(arguments[1], NULL, 10));
  while (MakeBatch(0) > 0) sleep(1);
  return 0;
}
