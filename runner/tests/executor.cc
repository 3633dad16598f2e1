#include "runner/tests/executor.h"

#include <atomic>
#include <chrono>
#include <thread>
#include <utility>
#include <vector>

#include "runner/process/process.h"

namespace csnake::runner {
namespace {

constexpr auto kTick = std::chrono::milliseconds(200);

class Threads final : public Executor {
 public:
  Threads(int count, const std::string& root, RunDirectories& directories) : root_(root), directories_(directories) {
    for (int i = 0; i < count; ++i) threads_.emplace_back([this](const std::stop_token& closed) { Work(closed); });
  }

  void Add(uint64_t id, const RunRequest& request) override {
    {
      const std::scoped_lock lock(waiting_mutex_);
      waiting_.emplace_back(id, request);
    }
    added_.notify_one();
  }

  void KillAll() override { stop_ = kStopNow; }

 private:
  void Work(const std::stop_token& closed) {
    std::unique_lock lock(waiting_mutex_);
    while (added_.wait(lock, closed, [this] { return !waiting_.empty(); })) {
      const auto [id, request] = waiting_.front();
      waiting_.pop_front();
      lock.unlock();
      Finish({id, ExecuteRun(request, root_, directories_, stop_)});
      lock.lock();
    }
  }

  const std::string& root_;
  RunDirectories& directories_;
  std::atomic<int> stop_ = 0;
  std::mutex waiting_mutex_;
  std::condition_variable_any added_;
  std::deque<std::pair<uint64_t, RunRequest>> waiting_;
  std::vector<std::jthread> threads_;  // Last: joined before the rest is destroyed.
};

}  // namespace

std::optional<Executor::Done> Executor::Take() {
  std::unique_lock lock(mutex_);
  if (!changed_.wait_for(lock, kTick, [this] { return !done_.empty(); })) return std::nullopt;
  Done done = std::move(done_.front());
  done_.pop_front();
  return done;
}

void Executor::Finish(Done done) {
  const std::scoped_lock lock(mutex_);
  done_.push_back(std::move(done));
  changed_.notify_one();
}

std::unique_ptr<Executor> LocalExecutor(int jobs, const std::string& root, RunDirectories& directories) {
  return std::make_unique<Threads>(jobs, root, directories);
}

}  // namespace csnake::runner
