// with parts/commands.c
// The table of commands stands in a unit of its own, which has nothing else.
#include <stdio.h>

typedef void command(int *asked);
extern command *const commands[];

void get(int *asked) { printf("get %d\n", ++*asked); }  // [delay] // iterations 2 // inside 15
void put(int *asked) { printf("put %d\n", ++*asked); }  // [delay] // iterations 1 // role none none handler
void reply(int *asked) { printf("reply %d\n", *asked); }  // [!delay] no table
void other_type(long asked) { printf("%ld\n", asked); }

int main(void) {
  int asked = 0;
  for (command *const *next = commands; *next; ++next) (*next)(&asked);  // [delay] // iterations 3
  reply(&asked);
  other_type(asked);
  return 0;
}
