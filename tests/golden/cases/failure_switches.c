// A project's own failure switches are no fault points. No variable's name tells what they are: only a command, the
// environment or a test turns them on, and what they guard does harm. States of the same form stay fault points.
// with parts/failure_switch_table.c
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

bool marked(const char *name);
void overload(void);
extern int overloaded;

enum drill { NONE, DIE_EARLY, DIE_LATE, MUTE, MUTE_SOON };
static enum drill drill;

enum phase { IDLE, BUSY, LOST };
static enum phase phase;

static int sent, loss, shots, read_only, refusals;

void command(const char *word) {
  if (!strcmp(word, "die")) drill = DIE_EARLY;
  if (!strcmp(word, "mute")) drill = MUTE_SOON;
  if (!strcmp(word, "read-only")) read_only = 1;
  if (!strcmp(word, "refused")) refusals = 1;  // As a peer may reply.
}

void set_loss(int percent) { loss = percent; }
void set_shots(int count) { shots = count; }

static void send_one(const char *peer) {
  if (drill == DIE_EARLY) abort();         // [!detector] failure switches
  if (drill == MUTE_SOON) drill = MUTE;    // [!detector] failure switches
  if (peer && drill != MUTE) sent++;       // [!detector] failure switches
  if (phase == BUSY && drill != MUTE) {    // [detector=1] busy
    puts("busy");
    phase = LOST;
  }
}

static int store(void) {
  if (drill == DIE_LATE) return -1;        // [!error_return] failure switches
  if (rand() % 100 < loss) return -2;      // [!error_return] failure switches
  if (shots && --shots == 0) return -3;    // [!error_return] failure switches
  if (getenv("GOLDEN_FAULT")) return -4;   // [!error_return] failure switches
  if (getenv("GOLDEN_UNSET")) return -8;   // [error_return] stored -8
  if (marked("store")) return -5;          // [!error_return] failure switches // [!negation] failure switches
  if (read_only) return -6;                // [error_return] stored -6
  if (refusals && --refusals == 0) return -9;  // [error_return] stored -9
  if (overloaded) return -7;               // [error_return] stored -7
  sent++;
  return 0;
}

int main(int count, char **words) {
  if (count > 5) command(words[1]), overload();
  send_one("peer");
  printf("stored %d\n", store());
  return 0;
}
