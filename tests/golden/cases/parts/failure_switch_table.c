#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

static const char *marks[8];
static int used;

// Only tests call it.
void mark(const char *name) { marks[used++] = name; }

bool marked(const char *name) {
  for (int i = 0; i < used; ++i)  // [!delay] failure switches
    if (!strcmp(marks[i], name) && !getenv("GOLDEN_UNSET")) return true;
  return false;
}

// The program sets this one, so the crash is no drill.
int overloaded;

void overload(void) {
  if (overloaded) abort();
  overloaded = 1;
}
