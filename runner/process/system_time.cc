#include "runner/process/system_time.h"

#include <fcntl.h>
#include <linux/futex.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "instrument/hooks/clocks/simulated.h"
#include "runner/process/descriptor.h"

namespace csnake::runner::system_time {
namespace {

csnake_simulated* page = nullptr;

int OwnSlot() {
  const int slot = csnake_find_slot(page, getpid());
  return slot >= 0 ? slot : csnake_take_slot(page, getpid());
}

}  // namespace

int Follow(const char* file) {
  if (file == nullptr) return EINVAL;
  const Descriptor opened(open(file, O_RDWR | O_CLOEXEC));
  void* const memory =
      opened ? mmap(nullptr, sizeof *page, PROT_READ | PROT_WRITE, MAP_SHARED, *opened, 0) : MAP_FAILED;
  if (memory == MAP_FAILED) return errno;
  page = static_cast<csnake_simulated*>(memory);
  return 0;
}

bool Leave() { return std::exchange(page, nullptr) != nullptr; }

int64_t Now() { return page != nullptr ? __atomic_load_n(&page->now_ns, __ATOMIC_RELAXED) : descendants::Now(); }

// All signals are blocked, so the keeper's one is never lost. One that comes late ends the next wait early.
std::optional<descendants::Signal> AwaitSignal(std::initializer_list<int> numbers, int64_t end_ns,
                                               int64_t most_real_ns) {
  const int slot = page != nullptr && end_ns > Now() ? OwnSlot() : -1;
  if (slot < 0) return descendants::AwaitSignal(numbers, std::min(end_ns - Now(), most_real_ns));
  csnake_set_deadline(page, slot, end_ns);
  if (csnake_go_idle(page, slot) != 0) syscall(SYS_futex, &page->keeper_sleeps, FUTEX_WAKE, 1);
  const auto got = descendants::AwaitSignal(numbers, most_real_ns, CSNAKE_WAKE_SIGNAL);
  csnake_set_deadline(page, slot, 0);
  return got;
}

}  // namespace csnake::runner::system_time
