// with parts/clock.c
// Times as plain numbers that another unit makes: through a return, a field, a parameter, a pointer.
#include <stdio.h>

#include "parts/clock.h"

struct peer {
  long long heard;
  long long deadline;
  int lost;
};

static void check(struct peer *p, long long now) {
  if (now - p->heard > server.timeout) {  // [detector=1] silent
    p->lost = 1;
    printf("silent\n");
  }
  if (now >= p->deadline) {  // [detector=1] expired
    p->lost = 1;
    printf("expired\n");
  }
  long long left = p->deadline - now;
  if (left <= 0) printf("nothing left\n");  // [detector=1] nothing left
}

static void wait_for(struct peer *p) {
  long long timer;
  start_timer(&timer);
  if (server.now - timer > 100000) p->lost = 1;  // [detector=1] lost 1 // role time handles loop
  printf("lost %d\n", p->lost);
}

// The same numbers, and none of them a time.
static void choose(long long a, long long b) {
  if (a > b) {  // [!detector] checks an argument
    server.timeout = a;
    printf("chosen\n");
  }
}

int main(void) {
  server.timeout = 50000;
  tick();
  struct peer p = {.heard = time_msec(), .deadline = time_msec() + 50000, .lost = 0};
  check(&p, time_msec());
  wait_for(&p);
  choose(3, 4);
  return 0;
}
