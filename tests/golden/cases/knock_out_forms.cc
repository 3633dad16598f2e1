// A knocked-out error is not taken, and the program goes on as if its condition had been otherwise.
#include <cstdio>

struct Full {};

static int queued = 9;
static const int kQueuedMax = 8;
static bool closed = false;
static bool draining = true;

static int Plain() {
  if (queued >= kQueuedMax) return -1;  // [held error_return] plain 0 // role limit none loop
  return 0;
}

// Only the condition next to the error changes: the branch before it keeps its outcome.
static int Chain() {
  if (closed) {  // [!detector] guards an error
    std::puts("closed");
    return 0;
  } else if (draining) {  // [!detector] guards an error
    return -1;            // [held error_return] chain 0
  }
  return 0;
}

static int Nested() {
  if (draining) {
    if (queued > kQueuedMax) return -1;  // [held error_return] nested 2
    return 2;
  }
  return 3;
}

static void Otherwise() {
  if (queued < kQueuedMax)
    std::puts("room");
  else
    throw Full();  // [held throw] room
}

static int Behind() {
  if (!draining) return 4;  // [!detector] selects
  return -1;                // [held error_return] behind 4
}

static int Arm() { return draining ? -1 : 5; }  // [held error_return] arm 5

static int Jump() {
  if (draining) goto failed;  // [held error_return] jump 6
  return 6;
failed:
  return -1;
}

static int attempts = 0;
static int attempts_max = 2;

static int Retry() {
  for (int tries = 0; tries < attempts_max; ++tries)  // [delay]
    if (std::printf("try\n") > 0 && ++attempts == 4) return 7;
  return -1;  // [held error_return] retry 7
}

// The forms below have no other outcome that the program could go on with.
static int Search(const int* items, int count) {
  for (int i = 0; i < count; ++i)
    if (items[i] == 0) return i;
  return -1;  // [!held error_return]
}

static int Read(const int* item) {
  if (!item) return -1;  // [!held error_return] // role result none loop
  return *item;
}

static int Choose(int kind) {
  switch (kind) {
    case 1:
      return -1;  // [!held error_return]
    default:
      return 0;
  }
}

static int Catch() {
  try {
    Otherwise();
  } catch (const Full&) {
    return -1;  // [!held error_return]
  }
  return 0;
}

static void Count() {
  int refused = 0;
  for (int i = 0; i < queued; ++i)
    if (queued > kQueuedMax) ++refused;  // [detector=0] // [held detector=1] refused 0
  std::printf("refused %d\n", refused);
}

int main() {
  const int items[] = {1, 2};
  std::printf("plain %d chain %d nested %d\n", Plain(), Chain(), Nested());
  std::printf("behind %d arm %d jump %d retry %d\n", Behind(), Arm(), Jump(), Retry());
  std::printf("%d %d %d %d\n", Search(items, 2), Read(nullptr), Choose(1), Catch());
  Count();
}
