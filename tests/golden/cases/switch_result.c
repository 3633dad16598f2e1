// A switch over a result: the case of its failure that is handled there.
#include <stdio.h>

enum rc { RC_OK, RC_LATE, RC_DOWN };

static int down;

static enum rc call(int n) {
  return n > 5 ? RC_LATE : RC_OK;  // [error_return]
}

static int transfer(int n) { return n; }

static int compare(int a, int b) { return a < b ? -1 : a > b ? 1 : 0; }

static int ask(int n) {
  switch (call(n)) {
    case RC_OK:
      printf("answered\n");
      break;
    case RC_LATE:  // [detector=1] late
      printf("late\n");
      down++;
      break;
    case RC_DOWN:
      return -7;  // [error_return] ask -7
  }
  return 0;
}

int main(void) {
  const int asked = ask(1);
  printf("ask %d\n", asked);
  for (int i = asked; i < asked + 2; ++i) {  // [delay]
    switch (transfer(i)) {
      case -1:  // [detector=1] again // role result handles loop
        printf("again\n");
        break;
      default:
        printf("sent\n");
    }
  }
  switch (compare(1, asked)) {
    case -1: printf("less\n"); break;
    case 0: printf("equal\n"); break;
    case 1: printf("more\n"); break;
  }
  return 0;
}
