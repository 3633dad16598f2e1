// Only the check of a condition is forced. The first call of each function has no peer, which the code must never use.
#include <errno.h>
#include <stdio.h>
#include <time.h>

struct peer {
  const char *name;
  time_t deadline;
  int is_dropped;
  struct peer *next;
};

static void drop(struct peer *p) {
  p->is_dropped = 1;
  printf("dropped %s\n", p->name);
}

static void guard_before(struct peer *p) {
  if (p && time(NULL) > p->deadline) drop(p);  // [detector=1] dropped first // occurs 0
}

static void guard_behind(struct peer *p) {
  if (time(NULL) > p->deadline && p->next) drop(p->next);  // [detector=1] dropped second
}

static void guard_leaves(struct peer *p) {
  if (!p || time(NULL) < p->deadline) {  // [detector=0] dropped third
    printf("kept\n");
  } else {
    drop(p);
  }
}

static int guard_of_error(struct peer *p) {
  if (p && time(NULL) > p->deadline) {
    drop(p);
    return -ETIMEDOUT;  // [error_return] dropped fourth
  }
  return 0;
}

static void overdue(struct peer *p) {
  if (p && time(NULL) > p->deadline) drop(p);  // [held detector=1] overdue 0 // [detector=0] overdue 0
}

int main(void) {
  const time_t later = time(NULL) + 1000;
  struct peer first = {"first", later, 0, NULL}, second = {"second", later, 0, NULL};
  struct peer third = {"third", later, 0, NULL}, fourth = {"fourth", later, 0, &second}, late = {"late", 1, 0, NULL};
  guard_before(NULL);
  guard_before(&first);
  guard_behind(&first);
  guard_behind(&fourth);
  guard_leaves(NULL);
  guard_leaves(&third);
  printf("result %d\n", guard_of_error(NULL));
  printf("result %d\n", guard_of_error(&fourth));
  overdue(NULL);
  overdue(&late);
  printf("overdue %d\n", late.is_dropped);
  return 0;
}
