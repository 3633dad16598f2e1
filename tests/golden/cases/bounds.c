// with parts/clock.c
// Each comparison with a clock or a limit that changes what the program does is a fault point.
#include <stdbool.h>
#include <stdio.h>
#include <unistd.h>

#include "parts/clock.h"

enum step { DIAL = 1, HANG_UP };

struct link {
  long long deadline;
  unsigned long backlog;
  unsigned long backlog_max;
  int term;
  int stale;
  bool open;
};

struct vote {
  int term;
};

static enum step next_step(const struct link* link) {
  if (time_msec() >= link->deadline) return HANG_UP;  // [detector=1] step 2
  return 0;
}

static void set_backlog_max(struct link* link, unsigned long most) { link->backlog_max = most; }

static void append(struct link* link, unsigned long bytes) {
  bool disconnect = false;
  link->backlog += bytes;
  if (link->backlog_max && link->backlog > link->backlog_max) {  // [detector=1] disconnect 1 // role limit handles loop
    disconnect = true;
    printf("too much\n");
  }
  if (link->backlog > 1000) printf("large\n");  // [!detector] which print // left out limit
  if (link->backlog > 2000) link->backlog = 2000;  // [!detector] smaller or larger // left out limit
  printf("disconnect %d\n", disconnect);
}

static bool is_open(const struct link* link) { return link->open; }

static void sweep(struct link* link) {
  const long long now = time_msec();
  link->stale = now > link->deadline;  // [detector=1] stale 1 // role time handles loop
  printf("stale %d %s\n", link->stale, now > link->deadline ? "late" : "early");  // [detector=1] late
  if (is_open(link) && now > link->deadline) link->open = false;  // [negation=0] // [detector=1] open 0 // role time handles loop
  printf("open %d\n", link->open);
}

// The error stands behind another condition, so it does not stand for the time-out.
static int expire(struct link* link) {
  if (time_msec() > link->deadline) {  // [detector=0] kept
    printf("expired\n");
    if (link->term == 9) return -1;  // [error_return]
    return 0;
  }
  printf("kept\n");
  return 0;
}

// A number of a message is no limit.
static void learn(struct link* link, const struct vote* vote) {
  if (vote->term > link->term) {  // [detector=1] // role count handles loop
    link->term++;
    link->stale = 0;
  }
}

// A function that only sleeps gives nothing up.
static void pace(const struct link* link) {
  if (time_msec() < link->deadline) return;  // [detector=0] // role time waits loop
  usleep(1);
}

int main(void) {
  struct link link = {.deadline = time_msec() + 50000, .open = true};
  const struct vote vote = {0};
  set_backlog_max(&link, 100);
  printf("step %d\n", next_step(&link));
  append(&link, 10);
  sweep(&link);
  pace(&link);
  learn(&link, &vote);
  link.deadline = 0;
  return expire(&link);
}
