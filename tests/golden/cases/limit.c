// A number against a limit that somebody else keeps: in a field, a global, behind a function. Nothing here changes them.
#include <stdio.h>

struct limits {
  unsigned long hard;
  unsigned long soft;
};

struct buffer {
  char text[16];
  int length;
};

struct client {
  unsigned long reply_bytes;
  int closed;
  int slow;
};

static struct limits limits = {100, 50};
static long clients = 3;
static long clients_max = 10;
static long refused;
static unsigned long long total;

static unsigned long memory_of(const struct client *c) { return c->reply_bytes + 8; }
static unsigned long soft_limit(void) { return limits.soft; }

static void check(struct client *c) {
  unsigned long used = memory_of(c);
  if (used >= limits.hard) {  // [detector=1] closed
    c->closed = 1;
    printf("closed\n");
  }
  if (used >= soft_limit()) c->slow = 1;  // [detector=1] slow 1
  printf("slow %d\n", c->slow);
}

static void free_later(struct client *c) { c->closed = 2; }
static void describe(const struct client *c) { printf("holds %lu\n", c->reply_bytes); }

static void check_soft(struct client *c) {
  unsigned long used = memory_of(c);
  if (used >= limits.soft) free_later(c);  // [detector=1] freed 2
  if (used >= limits.soft) describe(c);    // [detector=1] holds
  printf("freed %d\n", c->closed);
}

static void arrive(void) {
  if (clients >= clients_max) {  // [detector=1] refused 1 // role limit gives_up loop
    refused++;
    return;
  }
  printf("accepted\n");
  if (++total >= 18446744073709551614ULL) refused = 7;  // [detector=1] refused 7
}

static void put(struct buffer *b, int at, char c) {
  if (at >= b->length) {  // [!detector] no time, size, count or limit
    refused = 0;
    return;
  }
  b->text[at] = c;
}

int main(void) {
  struct client c = {20, 0, 0};
  struct buffer b = {"ab", 2};
  check(&c);
  check_soft(&c);
  arrive();
  put(&b, 1, 'c');
  printf("%s refused %ld\n", b.text, refused);
  return 0;
}
