#include "registry.h"

#include <poll.h>
#include <time.h>

long NowMs() {
  timespec now{};
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1000;
}

bool Registry::IsDead(long now) const { return now - heard > dead_after; }

bool Registry::HasRoom() const { return count < count_max; }

bool Registry::IsLeader() const { return leader; }

bool Registry::IsReadable(int ms) const {
  pollfd request{fd, POLLIN, 0};
  return poll(&request, 1, ms) > 0;  // [library_error]
}

void Registry::Add() { ++count; }
