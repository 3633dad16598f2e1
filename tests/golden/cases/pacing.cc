// A method that only sleeps and keeps its own account of time paces its caller. Its conditions are no time-outs.
#include <algorithm>
#include <chrono>
#include <thread>

using Clock = std::chrono::steady_clock;

static void Nap(Clock::time_point end) { std::this_thread::sleep_until(end); }

class Throttle {
 public:
  void Take(Clock::duration cost) {
    const Clock::time_point now = Clock::now();
    free_at_ = std::max(free_at_, now) + cost;
    if (free_at_ - now > kShortest) std::this_thread::sleep_until(free_at_);  // [detector=1] // role time waits loop
  }

  void TakeBytes(int bytes) {
    free_at_ += CostOf(bytes);
    if (free_at_ > Clock::now() + kShortest) Nap(free_at_);  // [detector=1] // role time waits loop
  }

 private:
  Clock::duration CostOf(int bytes) const { return per_byte_ * bytes; }

  static constexpr Clock::duration kShortest = std::chrono::milliseconds(1);
  Clock::duration per_byte_ = std::chrono::nanoseconds(1);
  Clock::time_point free_at_;
};

int main() {
  Throttle throttle;
  throttle.Take(std::chrono::microseconds(1));
  throttle.TakeBytes(1);
}
