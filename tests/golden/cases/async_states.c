// One deadline serves all states, and each state's time-out is a fault point of its own.
#include <stdio.h>
#include <time.h>

struct link {
  enum { BACKOFF, IDLE, CLOSED } state;
  time_t deadline;
};
static int connects, drops;

static void run(struct link *link) {
  if (time(NULL) >= link->deadline) {  // [detector=1] connects 2
    switch (link->state) {
      case BACKOFF:  // [detector=1] connects 2, drops 1 // occurs 1
        ++connects;
        break;
      case IDLE:  // [detector=1] connects 1, drops 2 // [held detector=1] connects 1, drops 0
        ++drops;
        break;
      case CLOSED:
        break;
    }
  }
}

int main(void) {
  struct link links[] = {{BACKOFF, 0}, {IDLE, 0}, {BACKOFF, time(NULL) + 3600}, {IDLE, time(NULL) + 3600}};
  run(links), run(links + 1), run(links + 2), run(links + 3);
  printf("connects %d, drops %d\n", connects, drops);
  return 0;
}
