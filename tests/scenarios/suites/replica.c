// replica RECORDS: loads its records at its start, and again in a synchronisation. That starts over if it takes a minute.
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

struct transfer {
  time_t begun;
  int records;
};

static int timeout_s = 60;
static int needs_sync = 1;

static void apply(FILE* store, int record) { fprintf(store, "%d\n", record), fflush(store); }

static void load(FILE* store, int records) {
  for (int record = 0; record < records; ++record) apply(store, record);
}

static void give_up(struct transfer* transfer) {
  printf("a transfer of %d records has timed out\n", transfer->records);
  needs_sync = 1;
}

static void check(struct transfer* transfer) {
  if (transfer && time(NULL) - transfer->begun > timeout_s) give_up(transfer);
}

int main(int count, char** words) {
  FILE* store = count == 2 ? fopen("/dev/null", "w") : NULL;
  if (!store) return 2;
  struct transfer transfer = {0, (int)strtol(words[1], NULL, 10)};
  load(store, transfer.records);
  for (int ticks = transfer.records > 0 ? 20 : 0; ticks > 0; --ticks) {
    usleep(10000);
    check(NULL);
    if (!needs_sync || ticks > 15) continue;
    needs_sync = 0;
    transfer.begun = time(NULL);
    load(store, transfer.records);
    check(&transfer);
  }
  return fclose(store) != 0;
}
