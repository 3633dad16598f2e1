// Errors that a handler is given, and timers that the project has made itself.
#include <chrono>
#include <cstdio>
#include <functional>
#include <system_error>

using Clock = std::chrono::steady_clock;

static void OnRead(const std::error_code& error) {  // [detector=1] read 104 // occurs 0
  if (error) std::printf("read %d\n", error.value());
}

static int resets;
static void OnWritten(std::error_code error) {  // [detector=1] resets 2 // [held detector=1] resets 0 // occurs 1
  if (error) ++resets;
}

struct Watch {
  bool Expired() {
    asked = true;
    return Clock::now() > end;
  }
  Clock::time_point end = Clock::time_point::max();
  bool asked = false;
};

struct Message {
  bool accepted() const { return is_accepted; }
  void Accept() { is_accepted = true; }
  bool is_accepted = false;
};

struct Follower {
  void ResetLeaseTimer() { ticks = 0; }
  void OnLeaseTimeout() { std::puts("election"); }  // [detector=1] election // occurs 0
  void Tick() {
    if (++ticks == 3) OnLeaseTimeout();
  }
  void Look(const Message& message) {
    if (snapshot.Expired()) std::puts("snapshot");  // [negation=1] snapshot // asks snapshot // role time none loop
    if (transfer.Expired()) std::puts("transfer");  // [negation=1] transfer // asks transfer
    if (message.accepted()) std::puts("accepted");  // [negation=1] accepted // asks nothing
  }
  Watch snapshot, transfer;
  int ticks = 0;
};

static void RunAfter(std::chrono::seconds delay, const std::function<void()>& task) {
  std::printf("waits %d\n", static_cast<int>(delay.count()));
  task();
}

// Neither is a timer: one changes its caller's time, and the other calls at once.
static void Schedule(std::chrono::seconds& back_off, const std::function<void()>& task) { back_off *= 2, task(); }
static void Visit(Clock::time_point, const std::function<void()>& visit) { visit(); }

int main() {
  std::chrono::seconds back_off(1);
  Schedule(back_off, [] { std::puts("again"); });
  Visit(Clock::time_point(), [&] { std::printf("back-off %d\n", static_cast<int>(back_off.count())); });
  OnRead({});
  OnWritten({});
  OnWritten(std::make_error_code(std::errc::broken_pipe));
  std::printf("resets %d\n", resets);
  Follower follower;
  for (int beat = 0; beat < 5; ++beat) follower.ResetLeaseTimer(), follower.Tick();  // [!delay] constant bounds
  follower.Look({});
  RunAfter(std::chrono::seconds(5), [] { std::puts("task"); });  // [detector=1] waits 0 // occurs 1
}
