// A server with one queue, and a client that retries after a time-out.
//
// The design has a flaw: the server also handles requests whose client has given up. Once the queue is longer than the
// time-out, every request is sent several times, and the queue never drains.
#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <future>
#include <mutex>
#include <optional>
#include <thread>

namespace service {

// Handles one request at a time, each in about a millisecond.
class Server {
 public:
  Server();
  ~Server();

  std::future<void> Submit();

 private:
  void Serve();
  static void Handle(std::promise<void>& request);
  std::optional<std::promise<void>> Next();

  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<std::promise<void>> queue_;
  bool stopping_ = false;
  std::thread worker_;
};

// One thread may call Send while another calls Collect.
class Client {
 public:
  Client(Server& server, std::chrono::milliseconds timeout, int attempts)
      : server_(server), timeout_(timeout), attempts_(attempts) {}

  void Send(int attempt = 1);
  // Waits until every request is answered or has used up its attempts.
  void Collect();
  int answered() const { return answered_; }

 private:
  struct Call {
    std::future<void> answer;
    std::chrono::steady_clock::time_point deadline;
    int attempt = 1;
  };

  std::deque<Call> TakeCalls();
  void Finish(const Call& call);
  static void Await(const Call& call);

  Server& server_;
  const std::chrono::milliseconds timeout_;
  const int attempts_;
  std::mutex mutex_;
  std::deque<Call> calls_;
  std::atomic<int> answered_ = 0;
};

}  // namespace service
