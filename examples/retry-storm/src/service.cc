#include "service.h"

#include <stdexcept>
#include <utility>

namespace service {
namespace {

struct Timeout : std::runtime_error {
  using std::runtime_error::runtime_error;
};

// Simulated, so that the server has about the same capacity on every machine.
void WriteToDisk() { std::this_thread::sleep_for(std::chrono::milliseconds(1)); }

}  // namespace

Server::Server() : worker_([this] { Serve(); }) {}

Server::~Server() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  changed_.notify_one();
  worker_.join();
}

std::future<void> Server::Submit() {
  const std::lock_guard lock(mutex_);
  changed_.notify_one();
  return queue_.emplace_back().get_future();
}

void Server::Serve() {
  while (auto request = Next()) Handle(*request);
}

void Server::Handle(std::promise<void>& request) {
  WriteToDisk();
  request.set_value();
}

std::optional<std::promise<void>> Server::Next() {
  std::unique_lock lock(mutex_);
  changed_.wait(lock, [this] { return stopping_ || !queue_.empty(); });
  if (queue_.empty()) return std::nullopt;
  auto request = std::move(queue_.front());
  queue_.pop_front();
  return request;
}

void Client::Send(int attempt) {
  const std::lock_guard lock(mutex_);
  calls_.push_back({server_.Submit(), std::chrono::steady_clock::now() + timeout_, attempt});
}

void Client::Collect() {
  for (auto calls = TakeCalls(); !calls.empty(); calls = TakeCalls())
    for (const Call& call : calls) Finish(call);
}

std::deque<Client::Call> Client::TakeCalls() {
  const std::lock_guard lock(mutex_);
  return std::exchange(calls_, {});
}

void Client::Finish(const Call& call) {
  try {
    Await(call);
    ++answered_;
  } catch (const Timeout&) {
    if (call.attempt < attempts_) Send(call.attempt + 1);
  }
}

void Client::Await(const Call& call) {
  if (call.answer.wait_until(call.deadline) == std::future_status::timeout) throw Timeout("no answer in time");
}

}  // namespace service
