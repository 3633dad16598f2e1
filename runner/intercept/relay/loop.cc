#include "runner/intercept/relay/loop.h"

#include <sys/prctl.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <ctime>

namespace csnake::relay {
namespace {

int64_t Now() {
  timespec now{};
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * kSecond + now.tv_nsec;
}

}  // namespace

int Must(int result, const char* task) {
  if (result >= 0) return result;
  const int error = errno;
  fprintf(stderr, "it cannot %s: %s%s", task, strerror(error),
          error == EMFILE ? "; it needs two files for each connection, so raise `ulimit -Hn`" : "");
  _exit(1);
}

Loop::Loop() : file_(Must(epoll_create1(0), "wait")) {
  prctl(PR_SET_TIMERSLACK, 1);  // The usual 50 us would lengthen each delay.
}

void Loop::Watch(int file, Source source, uint64_t key, uint32_t flags) {
  epoll_event wanted{flags, {.u64 = key << kSourceBits | source}};
  Must(epoll_ctl(*file_, EPOLL_CTL_ADD, file, &wanted), "watch a socket");
}

int Loop::Wait(int64_t end_ns) {
  const int64_t rest_ns = end_ns == kNever ? 0 : end_ns - Now();
  const timespec rest = rest_ns > 0 ? timespec{rest_ns / kSecond, rest_ns % kSecond} : timespec{};
  int count = epoll_pwait2(*file_, events_, kEventsMax, end_ns == kNever ? nullptr : &rest, nullptr);
  count = count < 0 && errno == EINTR ? 0 : Must(count, "wait");
  now_ns_ = Now();
  return count;
}

Loop::Event Loop::event(int number) const {
  const uint64_t data = events_[number].data.u64;
  return {static_cast<Source>(static_cast<uint8_t>(data)), data >> kSourceBits, events_[number].events};
}

}  // namespace csnake::relay
