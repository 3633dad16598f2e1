// A mailer that sends all letters again when one is late, which makes more of them late: a cycle that tests can stitch.
//
//   mailer        a test: sends ten letters
//   mailer idle   a soak without any cycle: ticks until it is ended
#include <time.h>
#include <unistd.h>

constexpr int kLetters = 10, kLettersMax = 60, kPatienceMs = 150;

static long NowMs() {
  timespec now{};
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static int Deliver(long posted_ms) {
  if (NowMs() - posted_ms > kPatienceMs) return -1;
  return 0;
}

static void SendAll() {
  const long posted_ms = NowMs();
  int letters = kLetters;
  for (int sent = 0; sent < letters; ++sent)
    if (Deliver(posted_ms) != 0 && letters < kLettersMax) letters += kLetters;
}

static void Idle(bool wanted) {
  while (wanted) wanted = usleep(2000) == 0;
}

int main(int argc, char**) {
  Idle(argc > 1);
  SendAll();
  return 0;
}
