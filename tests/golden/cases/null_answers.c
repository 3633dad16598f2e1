// Null for null, and null for a field that an object lacks, are answers. Null for no room is an error.
#include <stdio.h>

struct message {
  int has_vote, vote;
};

static struct message kept[2] = {{1, 7}, {0, 0}};

static const int *vote_of(const struct message *message) {
  if (!message->has_vote) return NULL;  // [!error_return] optional field
  return &message->vote;
}

static struct message *keep(const struct message *message) {
  if (!message) return NULL;             // [!error_return] that the function was given
  if (kept[1].has_vote) return NULL;     // [error_return] full
  kept[1] = *message;
  return &kept[1];
}

int main(void) {
  if (!keep(&kept[0])) puts("full");
  printf("vote %d\n", *vote_of(&kept[0]));
  return 0;
}
