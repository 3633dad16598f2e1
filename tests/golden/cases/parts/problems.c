// The errors of error_object.c. No caller of `reserve` is in view here.
#include <stdarg.h>
#include <stdio.h>

struct problem {
  char text[80];
};

static struct problem last;

struct problem *problem_new(const char *format, ...) {
  va_list arguments;
  va_start(arguments, format);
  vsnprintf(last.text, sizeof last.text, format, arguments);
  va_end(arguments);
  return &last;
}

struct problem *problem_wrap(struct problem *inner, const char *format, ...) {
  printf("%s: ", format);
  return inner;
}

const char *problem_text(const struct problem *problem) { return problem->text; }

struct problem *reserve(int bytes) {
  if (bytes > 50) return problem_new("no space left");  // [error_return] no space left
  return NULL;  // [!error_return] success
}
