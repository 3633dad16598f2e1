// fca/all_cores.h — pieces of work that do not depend on each other, on all cores.
#pragma once

#include <algorithm>
#include <atomic>
#include <thread>
#include <vector>

#include "config/processors.h"

namespace csnake::fca {

// Calls `work(i)` for i in 0..count-1, on as many threads as there are cores. It may not throw.
template <class Work>
void OnAllCores(size_t count, const Work& work) {
  std::atomic<size_t> next = 0;
  const auto take_turns = [&] {
    for (size_t index = next++; index < count; index = next++) work(index);
  };
  std::vector<std::jthread> threads;
  for (size_t i = 1; i < std::min(count, static_cast<size_t>(config::UsableProcessors().Threads())); ++i)
    threads.emplace_back(take_turns);
  take_turns();
}

}  // namespace csnake::fca
