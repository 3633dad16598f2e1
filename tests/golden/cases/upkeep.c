// A check that only logs or resizes a buffer is no timeout: it has the role of a check that paces.
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

struct client {
  time_t heard;
  char *input;
  int is_closed;
};

static time_t logged;

static void drop(struct client *c, const char *format, ...) {
  va_list values;
  va_start(values, format);
  vprintf(format, values);
  va_end(values);
  c->is_closed = 1;
}

static void tend(struct client *c) {
  const time_t now = time(NULL);
  if (now - c->heard > 100) printf("a client is slow\n");  // [detector=1] is slow // role time waits loop
  if (now - logged > 100) {                                // [detector=1] still here // role time waits loop
    printf("we are still here\n");
    logged = now;
  }
  // NOLINTNEXTLINE(bugprone-suspicious-realloc-usage): servers resize their buffers like this.
  if (now - c->heard > 200) c->input = realloc(c->input, 1);    // [detector=1] // role time waits loop
  if (now - c->heard > 300) drop(c, "no answer from %d\n", 1);  // [detector=1] no answer // role time handles loop
}

int main(void) {
  struct client c = {time(NULL), NULL, 0};
  logged = time(NULL);
  tend(&c);
  free(c.input);
  return 0;
}
