/* flags -std=c89 -pedantic -D_POSIX_C_SOURCE=200809L */
/* Each form of comparison tells its distance from firing, and each operand is evaluated once. */
#include <limits.h>
#include <poll.h>
#include <semaphore.h>
#include <stdio.h>
#include <time.h>
#include <unistd.h>

struct link {
  time_t heard;
  time_t deadline;
  unsigned queued : 12;
  int tries;
  double load;
  int closed;
};

static time_t start;
static int reads;
static int timeout = 60;
static int queued_max = 100;
static int tries_max = 5;
static int unlimited = INT_MAX;
static double load_max = 2.5;

static time_t now(void) {
  ++reads;
  return start = start ? start : time(NULL);
}

static int check(const struct link* link) {
  if (now() - link->heard > timeout) return -1; /* [error_return] */ /* margin=1 10 57 */
  return 0;
}

/* The test whether a deadline is set has no distance. */
static int in_time(const struct link* link) {
  if (!link->deadline || !(now() >= link->deadline)) return 0; /* [detector=0] */ /* margin=0 30 30 */
  return -1; /* [error_return] */ /* margin=1 30 30 */
}

static void add(struct link* link) {
  link->queued++;
  if (link->queued >= queued_max || ++link->tries == tries_max) link->closed = 1; /* [detector=1] */ /* margin=1 97 99 */ /* margin=1 2 4 */
  link->load += 0.5;
  if (link->load > load_max) link->closed = 1; /* [detector=1] */ /* margin=1 1 2 */
  if (link->tries > unlimited) link->closed = 1; /* [detector=1] */ /* no margin */
}

/* It fires in the second call. */
static void expire(struct link* link) {
  const int late = now() - link->heard > timeout; /* [detector=1] */ /* margin=1 0 10 */
  link->closed = late;
}

static int readable(int fd) {
  struct pollfd request = {0, POLLOUT, 0};
  request.fd = fd;
  return poll(&request, 1, 7000); /* [library_error] */
}

static int send_one(int fd) {
  if (readable(fd) == 0) return -1; /* [error_return] */ /* waits 7 */
  return 0;
}

static int take(sem_t* tokens) {
  struct timespec until;
  clock_gettime(CLOCK_REALTIME, &until);
  until.tv_sec += 20;
  if (sem_timedwait(tokens, &until) < 0) return -1; /* [error_return] */ /* waits 20 */
  return 0;
}

int main(void) {
  struct link link = {0, 0, 0, 0, 0, 0};
  sem_t tokens;
  int sum = in_time(&link);
  link.heard = now() - 3;
  sum += check(&link);
  link.heard = now() - 50;
  link.deadline = now() + 30;
  sum += check(&link) + in_time(&link);
  add(&link), add(&link), add(&link);
  expire(&link);
  link.heard -= 50;
  expire(&link);
  sem_init(&tokens, 0, 1);
  sum += send_one(STDOUT_FILENO) + take(&tokens);
  printf("sum %d reads %d tries %d closed %d\n", sum, reads, link.tries, link.closed);
  return 0;
}
