// runner/intercept/keeper/clock_page.h — atomic access to the page of a simulated clock, which all processes of a system write.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <type_traits>

#include "instrument/hooks/clocks/simulated.h"

namespace csnake::runner::clock_page {

template <typename T>
T Load(const T& field) {
  return std::atomic_ref(const_cast<T&>(field)).load();
}

template <typename T>
void Store(T& field, std::type_identity_t<T> value) {
  std::atomic_ref(field).store(value);
}

// A process of the system may have written anything, so the counts are bounded.
inline uint32_t SlotsUsed(const csnake_simulated& page) {
  return std::min<uint32_t>(Load(page.slots_used), CSNAKE_SLOTS);
}
inline uint32_t WatchedUsed(const csnake_simulated& page) {
  return std::min<uint32_t>(Load(page.watched_used), CSNAKE_WATCHED_SOCKETS);
}

}  // namespace csnake::runner::clock_page
