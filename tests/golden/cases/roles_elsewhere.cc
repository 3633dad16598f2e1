// with parts/registry.cc
// A negation and an error have the role of what their predicate compares, also when another unit has its body.
#include <sys/timerfd.h>

#include <cstdio>
#include <cstdlib>

#include "parts/registry.h"

static int Admit(const Registry& registry) {
  if (!registry.HasRoom())  // [negation=0] admit -1 // role limit none loop
    return -1;              // [error_return] admit -1 // role limit none loop
  return 0;
}

static int Receive(const Registry& registry) {
  if (!registry.IsReadable(1))  // [negation=1] receive 0 // [held negation=0] ready 1 // role wait none loop
    return -1;                  // [held error_return] ready 1 // role wait none loop
  itimerspec left{};
  timerfd_gettime(registry.fd, &left);
  std::printf("ready %d\n", left.it_value.tv_nsec == 0);
  return 0;
}

int main() {
  Registry registry;
  registry.heard = NowMs();
  registry.fd = timerfd_create(CLOCK_MONOTONIC, 0);  // [library_error]
  const itimerspec late{{0, 0}, {0, std::getenv("GOLDEN_HELD") ? 15'000'000 : 0}};
  timerfd_settime(registry.fd, 0, &late, nullptr);  // [library_error]
  std::printf("admit %d receive %d\n", Admit(registry), Receive(registry));
  if (registry.IsDead(NowMs())) std::puts("dead");  // [negation=1] dead // role time none loop
  if (registry.IsLeader()) std::puts("leads");      // [negation=0] // role state none loop
  else std::puts("follows");
  if (registry.IsLeader()) return 0;  // [negation=0] // [held negation=1] stays
  std::puts("stays");
}
