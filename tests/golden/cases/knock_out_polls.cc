// A predicate that polls until a deadline: only a knock-out of that check waits for the answer. Without a pause, the
// predicate's calls stand for its checks.
#include <unistd.h>

#include <atomic>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <thread>

using Clock = std::chrono::steady_clock;

static std::atomic<bool> has_come = false;

static void Send(int) { has_come = true; }

struct Reply {
  bool Await(Clock::time_point deadline) const {
    while (!has_come) {  // [delay]
      if (Clock::now() >= deadline) return false;  // [detector=0] // [held detector=1] it has come // role time gives_up loop
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
    return true;
  }
  bool IsFresh() const {
    if (Clock::now() >= asked) return false;  // [!detector] selects the value
    return true;
  }
  Clock::time_point asked = Clock::now();
};

int main() {
  Reply reply;
  std::signal(SIGALRM, Send);
  if (std::getenv("GOLDEN_HELD")) ualarm(15'000, 0);
  if (reply.Await(reply.asked)) std::puts(has_come ? "it has come" : "it is missing");  // [negation=1] it is missing
  if (reply.IsFresh()) std::puts("fresh");  // [negation=1] fresh
}
