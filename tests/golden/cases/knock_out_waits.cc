// A knocked-out time-out makes its wait long. The answer comes late, and only in a run with a knock-out.
#include <chrono>
#include <condition_variable>
#include <cstdio>
#include <cstdlib>
#include <mutex>
#include <optional>
#include <thread>

using std::chrono::milliseconds;

struct Late {};

template <typename T>
class Reply {
 public:
  Reply() : sender_([this] { Send(); }) {}

  bool Wait(milliseconds limit) {
    std::unique_lock lock(mutex_);
    return changed_.wait_for(lock, limit, [this] { return value_.has_value(); });
  }
  T Take() {
    std::unique_lock lock(mutex_);
    return *value_;
  }
  void Send() {
    if (!std::getenv("GOLDEN_HELD")) return;
    std::this_thread::sleep_for(milliseconds(15));
    std::unique_lock lock(mutex_);
    value_ = 7;
    changed_.notify_all();
  }

  std::mutex mutex_;
  std::condition_variable changed_;
  std::optional<T> value_;
  std::jthread sender_;
};

static int Direct() {
  Reply<int> reply;
  std::unique_lock lock(reply.mutex_);
  const auto deadline = std::chrono::steady_clock::now() + milliseconds(1);
  const bool came = reply.changed_.wait_until(lock, deadline, [&] { return reply.value_.has_value(); });
  if (!came) return -1;  // [held error_return] direct 7 // role wait none loop
  return *reply.value_;
}

static int AskedAgain() {
  Reply<int> reply;
  std::unique_lock lock(reply.mutex_);
  reply.changed_.wait_for(lock, std::chrono::microseconds(500), [&] { return reply.value_.has_value(); });
  if (!reply.value_.has_value()) return -1;  // [held error_return] again 7 // role wait none loop
  return *reply.value_;
}

static int Wrapped() {
  Reply<int> reply;
  if (!reply.Wait(milliseconds(1))) return -1;  // [held error_return] wrapped 7 // role wait none loop
  return reply.Take();
}

static std::optional<int> Call() {
  Reply<int> reply;
  if (!reply.Wait(milliseconds(1))) return std::nullopt;  // [held error_return] relayed 7
  return reply.Take();
}

static int Relayed() {
  const std::optional<int> answer = Call();
  if (!answer) return -1;  // [held error_return] relayed 7 // role wait none loop
  return *answer;
}

static int Counted() {
  Reply<int> reply;
  int missed = 0;
  if (!reply.Wait(milliseconds(1))) ++missed;  // [detector=0] missed 0 // role wait handles loop
  return missed;
}

static std::timed_mutex guarded;

static int Locked() {
  const std::unique_lock lock(guarded, milliseconds(1));
  if (!lock.owns_lock()) return -1;  // [error_return] locked -1 // role wait none loop
  return 0;
}

int main() {
  std::printf("direct %d again %d wrapped %d\n", Direct(), AskedAgain(), Wrapped());
  std::printf("relayed %d missed %d locked %d\n", Relayed(), Counted(), Locked());
}
