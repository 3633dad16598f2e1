// links -levent_core
// The loop is libevent's and has no hooks: what it calls counts in its place.
#include <event2/event.h>
#include <stdio.h>

static void on_ready(evutil_socket_t fd, short what, void *name) {  // [delay] // iterations 2
  printf("%s: %d %d\n", (const char *)name, fd, what);
}

int main(void) {
  struct event_base *base = event_base_new();  // [library_error] no base
  if (!base) return puts("no base") < 0;
  event_base_once(base, -1, EV_TIMEOUT, on_ready, "first", NULL);
  event_base_once(base, -1, EV_TIMEOUT, on_ready, "second", NULL);
  event_base_dispatch(base);
  event_base_free(base);
  return 0;
}
