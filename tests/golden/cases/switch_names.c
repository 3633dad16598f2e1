// A switch that only gives a value its name handles no failure.
#include <stdio.h>

enum outcome { OUTCOME_OK, OUTCOME_LATE, OUTCOME_LOST };

static int losses;

static const char *describe(enum outcome outcome) {
  switch (outcome) {
    case OUTCOME_OK: return "all is well";
    case OUTCOME_LATE: return "it came late";  // [!detector] into text
    case OUTCOME_LOST: return "it was lost";  // [!detector] into text
    default: return NULL;  // [!error_return] into text
  }
}

static void show(enum outcome outcome) {
  switch (outcome) {
    case OUTCOME_OK: puts("ok"); break;
    case OUTCOME_LATE: puts("late"); break;  // [!detector] into text
    default: break;
  }
}

static const char *count(enum outcome outcome) {
  switch (outcome) {
    case OUTCOME_OK: return "kept";
    case OUTCOME_LOST: losses++; return "dropped";  // [detector=1] dropped
    default: return "unknown";
  }
}

int main(void) {
  show(OUTCOME_OK);
  printf("%s, %s\n", describe(OUTCOME_OK), count(OUTCOME_OK));
  return 0;
}
