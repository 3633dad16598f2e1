// with parts/clock.c
// A flag has the role of the comparison that sets it, and an error that is left out does not stand for a detector.
#include <stdio.h>

#include "parts/clock.h"

struct queue {
  unsigned long bytes;
  long long deadline;
  int kind;
  int round;
  int rounds_seen;
};

struct quota {
  unsigned long most;
};

static struct quota quotas[2] = {{100}, {200}};
static unsigned long least_quota = 150;

static unsigned long weight_of(const struct queue* queue) { return queue->bytes + 8; }

static int is_full(const struct queue* queue) {
  int full = 0;
  const int kind = queue->kind;
  const unsigned long weight = weight_of(queue);
  unsigned long most = quotas[kind].most;
  if (kind == 1) most = least_quota;
  if (weight >= most) full = 1;  // [detector=1] full // role limit handles loop
  return full;
}

static int is_late(const struct queue* queue) {
  int late = 0;
  if (time_msec() > queue->deadline) late = 1;  // [detector=1] late // role time handles loop
  return late;
}

static int is_urgent(const struct queue* queue) {
  int urgent = 0;
  if (queue->kind == 1) urgent = 1;
  return urgent;
}

enum step { DIAL = 1, HANG_UP };

static enum step next_step(struct queue* queue) {
  if (queue->round > queue->rounds_seen) {  // [detector=1] step 2 // role count gives_up loop
    queue->rounds_seen++;
    queue->round--;
    return HANG_UP;  // [!error_return] nothing in the enumeration
  }
  return 0;
}

int main(void) {
  struct queue queue = {.bytes = 1, .deadline = time_msec() + 50000};
  if (is_full(&queue)) puts("full");      // [negation=1] full // role limit none loop
  if (is_late(&queue)) puts("late");      // [negation=1] late // role time none loop
  if (is_urgent(&queue)) puts("urgent");  // [negation=1] urgent // role state none loop
  printf("step %d\n", next_step(&queue));
  return 0;
}
