#include "users.h"

#include <unistd.h>

#include <array>
#include <cstdio>
#include <thread>

namespace frontcache::soak {
namespace {

constexpr Millis kReportInterval{100};

// All requests of a second, so that those of each kind are spread evenly.
std::vector<char> KindsOf(const Load& load) {
  const std::array<std::pair<char, int>, 4> shares{
      {{'p', load.pages}, {'f', load.feeds}, {'r', load.reports}, {'c', load.commits}}};
  std::array<int, 4> owed{};
  std::vector<char> kinds;
  for (int i = 0; i < load.sum(); ++i) {
    for (size_t k = 0; k < shares.size(); ++k) owed[k] += shares[k].second;
    const auto next = static_cast<size_t>(std::ranges::max_element(owed) - owed.begin());
    owed[next] -= load.sum();
    kinds.push_back(shares[next].first);
  }
  return kinds;
}

}  // namespace

Users::Users(const Settings& settings)
    : settings_(settings),
      kinds_(KindsOf(settings.load)),
      state_{{}, {}, RetryBudget(settings.options.retry_burst)},
      pace_(settings.rate.value_or(settings.load.sum()) / settings.front_ends) {}

void Users::Run() {
  std::vector<std::jthread> threads;
  for (size_t i = 0; i < settings_.threads; ++i) threads.emplace_back(&Users::Serve, this, i);
  uint64_t served = 0;
  uint64_t failed = 0;
  for (;;) {
    std::this_thread::sleep_for(kReportInterval);
    const uint64_t served_before = std::exchange(served, served_.load());
    const uint64_t failed_before = std::exchange(failed, failed_ + pace_.missed());
    std::printf("%llu %llu (served in all: %llu)\n", static_cast<unsigned long long>(served - served_before),
                static_cast<unsigned long long>(failed - failed_before), static_cast<unsigned long long>(served));
    std::fflush(stdout);
  }
}

void Users::Serve(size_t thread) {
  std::minstd_rand random(static_cast<uint32_t>(::getpid()) * 64u + static_cast<uint32_t>(thread));
  const Endpoints endpoints{settings_.cache_port, settings_.database_port};
  for (;;) {
    RequestThread serving(thread, settings_.options, endpoints, state_);
    ServeWith(serving, random);
  }
}

void Users::ServeWith(RequestThread& thread, std::minstd_rand& random) {
  do {
    const uint64_t number = pace_.Next();
    const TimePoint begin = Clock::now();
    const bool served = thread.Serve([&](RequestThread& serving) { Ask(serving, number, random()); });
    const bool late = settings_.patience && Clock::now() - begin >= *settings_.patience;
    ++(served && !late ? served_ : failed_);
  } while (settings_.keep_sessions);
}

void Users::Ask(RequestThread& thread, uint64_t number, uint64_t which) {
  switch (kinds_[number % kinds_.size()]) {
    case 'p':
      thread.pages().View(which % kBundles);
      break;
    case 'f':
      thread.feeds().Read(which % 1000);
      break;
    case 'r':
      thread.reports().Read(which % 100);
      break;
    default:
      thread.writer().Commit({which % (kBundles * settings_.options.bundle_objects)}, "new");
      break;
  }
}

}  // namespace frontcache::soak
