// A delay awaits what csnake.yml names, so that the thread goes on with other coroutines.
// config faults: {sleep: kv::Sleep}
#include <chrono>
#include <coroutine>
#include <cstdio>

struct Task {
  struct promise_type {
    Task get_return_object() { return {}; }
    std::suspend_never initial_suspend() noexcept { return {}; }
    std::suspend_never final_suspend() noexcept { return {}; }
    std::suspend_never yield_value(int) { return {}; }
    void return_void() {}
    void unhandled_exception() {}
  };
};

// The name is not known here yet: the thread sleeps.
static Task Early(int n) {
  while (n-- > 0) {  // [delay] // iterations 2 // role none none stalling_coroutine
    co_await std::suspend_never();
    std::puts("early");
  }
}

static std::coroutine_handle<> sleeper;

namespace kv {
struct Sleep {
  explicit Sleep(std::chrono::microseconds t) : time(t) {}
  bool await_ready() { return false; }
  void await_suspend(std::coroutine_handle<> handle) {
    sleeper = handle;
    std::printf("sleeps %ld us, ", static_cast<long>(time.count()));
  }
  void await_resume() {}
  std::chrono::microseconds time;
};
}  // namespace kv

static Task Serve(int n) {
  while (n-- > 0) {  // [delay] sleeps 1000 us, others go on, served // iterations 1 // role none none awaiting_coroutine
    co_await std::suspend_never();
    std::puts("served");
  }
}

// A generator may not await.
static Task Count(int n) {
  while (n-- > 0) co_yield std::puts("counted");  // [delay] // iterations 2
}

int main() {
  Early(2);
  Count(2);
  Serve(1);
  std::printf("others go on, ");
  if (sleeper) sleeper.resume();
}
