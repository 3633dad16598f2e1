// Numbers that only sort an object into kinds are no errors, and a function that fills its further arguments is no
// predicate. The same numbers are errors when the function acts.
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>

struct peer {
  int flags, sent;
};

static int kind_of(struct peer *peer) {
  if (peer->flags & 1) return 2;  // [!error_return] numbered kinds
  if (peer->flags & 2) return 1;  // [!error_return] numbered kinds
  return 0;
}

static int send_to(struct peer *peer) {
  if (peer->flags & 1) return 2;  // [error_return] sent 2
  if (peer->flags & 2) return 1;  // [error_return] sent 1
  peer->sent++;
  return 0;
}

bool scan(const char *text, ...) {
  if (*text == 0) return false;
  va_list arguments;
  va_start(arguments, text);
  *va_arg(arguments, int *) = *text - '0';
  va_end(arguments);
  return true;
}

int main(void) {
  struct peer peer = {0, 0};
  if (!scan("4", &peer.flags)) puts("no number");  // [!negation] acts
  printf("kind %d\n", kind_of(&peer));
  printf("sent %d\n", send_to(&peer));
  return 0;
}
