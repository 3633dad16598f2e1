/* flags -std=gnu89 -pedantic */
/* A receive waits beyond the time-out of its socket. Its peer hangs up late, and only in a run with a knock-out. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

static int asked(void) {
  const struct timeval limit = {0, 1000};
  const char* held = getenv("GOLDEN_HELD");
  int ends[2];
  if (socketpair(AF_UNIX, SOCK_STREAM, 0, ends) < 0) exit(0);                          /* [library_error] */
  if (setsockopt(ends[0], SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit) < 0) exit(0); /* [library_error] */
  if (fork() == 0) _exit(usleep(held ? 200000 : 0));                                   /* [library_error] */
  close(held ? ends[1] : dup(ends[1]));                                                /* [library_error] */ /* [library_error] */
  return ends[0];
}

static int receive(int fd) {
  char byte;
  const long n = recv(fd, &byte, 1, 0); /* [library_error] */ /* [delay] */
  if (n < 0 && (errno == EAGAIN || errno == EWOULDBLOCK)) return -ETIMEDOUT; /* [held error_return] call 1 */ /* role wait none loop */
  return 0;
}

static int call(void) {
  if (receive(asked()) < 0) return -1; /* [held error_return] call 1 */
  return 1;
}

static int peek(int fd) {
  char byte;
  const long n = recv(fd, &byte, 1, MSG_DONTWAIT); /* [library_error] */
  if (n < 0 && errno == EAGAIN) return -EAGAIN;    /* [!held error_return] */
  return 0;
}

int main(void) {
  printf("call %d peek %d\n", call(), peek(asked()));
  return 0;
}
