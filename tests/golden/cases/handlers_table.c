#include <poll.h>
#include <stdio.h>
#include <string.h>

/* What a table or an event loop calls is work like a loop: its calls are counted, and it can be slow. */
struct client {
  int asked;
  const char *name;
};
typedef void command(struct client *c);

static void get(struct client *c) { /* [delay] */ /* iterations 3 */ /* inside 30 */
  if (c->asked == 7) return;
  printf("%s: get %d\n", c->name, ++c->asked);
}
static void sync_all(struct client *c) {  // [!delay] comes to a loop
  for (int i = 0; i < c->asked; ++i) puts("object");  // [delay] // iterations 2
}
static void flags(struct client *c) { c->asked &= 3; }  // [!delay] no input
static void direct(struct client *c) { printf("%s\n", c->name); }

static const struct {
  const char *name;
  command *handle;
} commands[] = {{"get", get}, {"sync", sync_all}, {"flags", &flags}};

static void writable(struct pollfd *entry) { printf("events %d\n", entry->revents & POLLIN); } /* [delay] */ /* iterations 1 */  /* role none none handler */

static void dispatch(struct client *c, const char *const *names) {
  for (; *names; ++names) /* [delay] */ /* iterations 5 */
    for (size_t i = 0; i < sizeof commands / sizeof *commands; ++i) /* [!delay] constant bounds */
      if (strcmp(commands[i].name, *names) == 0) commands[i].handle(c);
}

int main(void) {
  struct client c = {0, "a"};
  const char *const names[] = {"get", "flags", "get", "sync", "get", NULL};
  dispatch(&c, names);
  direct(&c);
  struct pollfd entry = {.fd = 0};
  void (*ready)(struct pollfd *) = writable;
  ready(&entry);
  return 0;
}
