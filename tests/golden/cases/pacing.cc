// A method that only sleeps and keeps its own account of time paces its caller. Its conditions are no time-outs.
// In any other function, a condition that guards nothing but a sleep paces too.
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

class Reader {
 public:
  void Step() {
    const size_t count = Fetch();
    if (count < batch_max_) std::this_thread::sleep_for(Rest());  // [detector=1] // role limit waits loop
    if (count < batch_max_) {  // [detector=1] // role limit waits loop
      Nap(Clock::now() + kRest);
    }
    if (count < batch_max_) {  // [detector=1] // role limit handles loop
      ++idle_;
      std::this_thread::sleep_for(kRest);
    }
  }

 private:
  size_t Fetch() { return batch_max_ + fetched_++; }
  static Clock::duration Rest() { return kRest; }

  static constexpr Clock::duration kRest = std::chrono::microseconds(1);
  size_t batch_max_ = 8;
  size_t fetched_ = 0;
  int idle_ = 0;
};

int main() {
  Reader().Step();
  Throttle throttle;
  throttle.Take(std::chrono::microseconds(1));
  throttle.TakeBytes(1);
}
