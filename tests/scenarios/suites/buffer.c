// buffer RECORDS: a primary that buffers the writes of a steady load while its replica synchronises, and drops the replica
// when 256 MB are waiting. With THROTTLE, it refuses writes during a second attempt. SIGUSR1 begins a synchronisation.
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static volatile sig_atomic_t needs_sync;
static volatile sig_atomic_t is_syncing;
static volatile long waiting_bytes;
static long buffer_limit = 256L << 20;
static int attempts;
static int throttles;
static FILE* store;

static void apply(int record) { fprintf(store, "%d\n", record), fflush(store); }

static void load(int records) {
  for (int record = 0; record < records; ++record) apply(record);
}

static void drop_replica(void) {
  puts("the replica is dropped");
  fflush(stdout);
  is_syncing = 0;
  needs_sync = 1;
}

static void buffer_write(void) {
  waiting_bytes = is_syncing && !(throttles && attempts > 1) ? waiting_bytes + 1000 : 0;
  if (waiting_bytes > buffer_limit) drop_replica();
}

static void* write_steadily(void* unused) {
  for (;;) usleep(100000), buffer_write();
  return unused;
}

static void synchronise(int records) {
  needs_sync = 0;
  ++attempts;
  is_syncing = 1;
  load(records);
  is_syncing = 0;
  if (!needs_sync) puts("in sync"), fflush(stdout);
}

static void begin_sync(int signal_number) { needs_sync = signal_number != 0; }

int main(int count, char** words) {
  store = count == 2 ? fopen("/dev/null", "w") : NULL;
  pthread_t writer;
  throttles = getenv("THROTTLE") != NULL;
  signal(SIGUSR1, begin_sync);
  if (!store || pthread_create(&writer, NULL, write_steadily, NULL) != 0) return 2;
  for (;;) {
    usleep(100000);
    if (needs_sync) synchronise((int)strtol(words[1], NULL, 10));
  }
}
