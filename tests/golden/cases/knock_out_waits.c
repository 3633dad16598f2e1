/* flags -std=gnu89 -pedantic */
/* Timed waits of C become long, too. The answer comes late, and only in a run with a knock-out. */
#include <errno.h>
#include <poll.h>
#include <semaphore.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/select.h>
#include <sys/timerfd.h>
#include <time.h>

static int answer(void) {
  struct itimerspec late = {{0, 0}, {0, 15000000}};
  const int fd = timerfd_create(CLOCK_MONOTONIC, 0); /* [library_error] */
  if (!getenv("GOLDEN_HELD")) late.it_value.tv_nsec = 0;
  timerfd_settime(fd, 0, &late, NULL); /* [library_error] */
  return fd;
}

static int wait_readable(int fd, int ms) {
  struct pollfd request = {0, POLLIN, 0};
  int n;
  request.fd = fd;
  n = poll(&request, 1, ms);     /* [library_error] */
  if (n < 0) return -errno;      /* [!held error_return] */
  if (n == 0) return -ETIMEDOUT; /* [held error_return] call 1 */ /* role wait none loop */
  return 0;
}

static int call(void) {
  if (wait_readable(answer(), 1) < 0) return -1; /* [held error_return] call 1 */
  return 1;
}

static int selected(void) {
  struct timeval limit = {0, 500};
  const int fd = answer();
  int silent = 0;
  fd_set wanted;
  FD_ZERO(&wanted);
  FD_SET(fd, &wanted);
  if (select(fd + 1, &wanted, NULL, NULL, &limit) == 0) silent = 1; /* [library_error] */ /* [detector=0] */ /* [held detector=1] silent 0 */
  return silent;
}

static int taken(sem_t* tokens) {
  const struct timespec past = {0, 0};
  if (sem_timedwait(tokens, &past) < 0) return -1; /* [error_return] taken -1 */ /* role wait none loop */
  return 0;
}

int main(void) {
  sem_t tokens;
  sem_init(&tokens, 0, 1);
  printf("call %d silent %d taken %d\n", call(), selected(), taken(&tokens));
  return 0;
}
