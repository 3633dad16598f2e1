// with parts/problems.c
// A function that returns a pointer to an error succeeds with null, and fails where it makes an error.
#include <stdio.h>
#include <stdlib.h>

struct problem;
struct problem *problem_new(const char *format, ...);
struct problem *problem_wrap(struct problem *inner, const char *format, ...);
struct problem *reserve(int bytes);
const char *problem_text(const struct problem *problem);

struct row {
  int key;
};

static struct row rows[1] = {{7}};

static struct problem *check(int size) {
  if (size > 100) return problem_new("size %d is too big", size);  // [error_return] is too big
  if (size == 0) return NULL;  // [!error_return] success
  return NULL;  // [!error_return] success
}

static struct problem *store(int size) {
  struct problem *found = check(size);
  if (found) return problem_wrap(found, "cannot store");
  if (size == 13) {
    found = problem_new("unlucky size");
    goto out;  // [error_return] unlucky size
  }
  if (size == 14) goto out;
  return reserve(size);
out:
  return found;
}

static struct problem *flush(int size) {
  struct problem *found = NULL;
  if (size < 0) found = problem_new("nothing to flush");  // [error_return] nothing to flush
  return found;
}

// The caller leaves with what it gets here, too; but this function returns an object that it has found.
static struct row *cached(int key) {
  if (key == rows[0].key) return &rows[0];
  return NULL;  // [error_return] no row
}

static struct row *fetch(int key) {
  struct row *row = cached(key);
  if (row) return row;
  printf("no row\n");
  return rows;
}

static const char *validate(int port) {
  if (port > 65535) return "the port is too high";  // [error_return] too high
  return NULL;  // [!error_return] success
}

// Its caller needs the text, so null is its failure.
static const char *greeting(int hour) {
  if (hour < 12) return "good morning";
  return NULL;  // [error_return] no greeting
}

static int greet(int hour) {
  const char *text = greeting(hour);
  if (!text) return printf("no greeting\n");
  return printf("%s\n", text);
}

int main(void) {
  struct problem *found = store(5);
  if (!found) found = flush(5);
  if (found) {
    printf("%s\n", problem_text(found));
    return 0;
  }
  const char *wrong = validate(80);
  if (wrong) printf("%s\n", wrong);
  greet(9);
  printf("row %d\n", fetch(7)->key);
  return 0;
}
