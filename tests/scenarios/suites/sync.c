// A replica whose synchronisation starts over when it takes a minute. With BACK_OFF, each attempt gets twice the time.
//   sync serve RECORDS   a server; SIGUSR1 begins a synchronisation
//   sync test RECORDS    the same in a thread, beside a test body
//   sync inline RECORDS  a test body that synchronises by itself
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

static volatile sig_atomic_t needs_sync;
static volatile sig_atomic_t is_in_sync;
static int records;
static int backs_off;
static int timeout_s = 60;
static FILE* store;

static void apply(int record) { fprintf(store, "%d\n", record), fflush(store); }

static void load(void) {
  for (int record = 0; record < records; ++record) apply(record);
}

static void give_up(void) {
  puts("the transfer has timed out");
  fflush(stdout);
  timeout_s <<= backs_off;
  needs_sync = 1;
}

static void check(time_t begun) {
  if (time(NULL) - begun > timeout_s) give_up();
}

static void tick(void) {
  usleep(100000);
  if (!needs_sync) return;
  needs_sync = 0;
  const time_t begun = time(NULL);
  load();
  check(begun);
  is_in_sync = !needs_sync;
  if (is_in_sync) puts("in sync"), fflush(stdout);
}

static void* serve(void* unused) {
  for (;;) tick();
  return unused;
}

static void begin_sync(int signal_number) { needs_sync = signal_number != 0; }

int main(int count, char** words) {
  store = count == 3 ? fopen("/dev/null", "w") : NULL;
  if (!store) return 2;
  records = (int)strtol(words[2], NULL, 10);
  backs_off = getenv("BACK_OFF") != NULL;
  signal(SIGUSR1, begin_sync);
  if (strcmp(words[1], "serve") == 0) serve(NULL);
  if (strcmp(words[1], "inline") == 0) {
    needs_sync = 1;
    tick(), tick(), tick();
    return 0;
  }
  pthread_t server;
  if (pthread_create(&server, NULL, serve, NULL) != 0) return 2;
  usleep(300000);
  needs_sync = 1;
  while (!is_in_sync) usleep(100000);
  return 0;
}
