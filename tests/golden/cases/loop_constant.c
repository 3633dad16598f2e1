// A counter that is declared before its loop has constant bounds like any other, unless the body moves it.
#include <stdio.h>

int main(void) {
  int i;
  for (i = 0; i < 3; i++) printf("slot %d\n", i);  // [!delay] constant bounds
  for (i = 0; i < 4; i++) {                        // [delay] // iterations 2
    printf("pair %d\n", i);
    i += 1;
  }
  return 0;
}
