// Tests of a log level only decide whether a message is written. A limit that also writes one stays a fault point.
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>

enum level { WARN = 2, INFO, DEBUG };

struct module {
  int level;
};

struct budget {
  int spent;
};

static struct module self = {INFO};
static struct budget budget;

static bool shows(const struct module *module, enum level level) { return module->level >= (int)level; }

static void say(int level, struct budget *from, const char *format, ...) {
  va_list arguments;
  from->spent += level;
  va_start(arguments, format);
  vprintf(format, arguments);
  va_end(arguments);
}

#define SAY(LEVEL, ...) \
  do { \
    int wanted = LEVEL; \
    if (self.level >= wanted) say(wanted, &budget, __VA_ARGS__); \
  } while (0)

struct link {
  int queued, most, closed;
};

static void close_link(struct link *link) { link->closed = 1; }

static void serve(struct link *link) {
  SAY(INFO, "serving\n");  // [!detector] log level
  if (shows(&self, DEBUG)) {  // [!negation] log level
    char text[16];
    snprintf(text, sizeof text, "%d", link->queued);
    say(DEBUG, &budget, "queued %s\n", text);
  }
  if (link->queued > link->most) {  // [detector=1] closed 1
    say(WARN, &budget, "too much is queued\n");
    close_link(link);
  }
}

int main(void) {
  struct link link = {1, 5, 0};
  serve(&link);
  printf("closed %d\n", link.closed);
  return 0;
}
