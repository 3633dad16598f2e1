#include "runner/intercept/keeper/go_threads.h"

#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <csignal>

#include "instrument/hooks/clocks/simulated.h"
#include "runner/intercept/keeper/packets.h"
#include "runner/process/listeners.h"

namespace csnake::runner {
namespace {

int64_t ReadingOf(const csnake_simulated& page, uint32_t slot) {
  return __atomic_load_n(&page.slot[slot].go_read_ns, __ATOMIC_SEQ_CST);
}

}  // namespace

bool IsGoProcess(const csnake_simulated& page, pid_t process) {
  const int slot = csnake_find_slot(&page, process);
  return slot >= 0 && ReadingOf(page, static_cast<uint32_t>(slot)) != 0;
}

bool WaitsInGo(const csnake_simulated& page, uint32_t slot) {
  return ReadingOf(page, slot) != 0 && __atomic_load_n(&page.slot[slot].waits, __ATOMIC_SEQ_CST) == 0;
}

// The bit goes first, because a thread that runs meanwhile sets it again. One that is stopped cannot tell its timeout, so it
// gets the signal at once, and reads the clock as soon as it goes on.
RawWait NoteGoWait(csnake_simulated& page, uint32_t slot, SystemThread& thread, Doing doing) {
  csnake_clear_bit(page.active, slot);
  int64_t before_ns = std::atomic_ref(page.deadline_ns[slot]).load();
  const GoWait wait = doing == Doing::kSleeps ? GoWaitOf(thread) : GoWait();
  const int64_t deadline_ns = wait.length_ns > 0 ? ReadingOf(page, slot) + wait.length_ns : 0;
  if (WaitsInGo(page, slot) &&
      std::atomic_ref(page.deadline_ns[slot]).compare_exchange_strong(before_ns, deadline_ns) && deadline_ns > 0 &&
      deadline_ns < std::atomic_ref(page.next_ns).load())
    std::atomic_ref(page.next_ns).store(deadline_ns);
  if (doing == Doing::kStands) tgkill(thread.process, thread.id, SIGURG);
  if (wait.is_unknown) WakeGoThread(page, slot, thread);
  return wait.other;
}

// A thread may sleep again without a look at the clock, and that sleep counts from now.
void WakeGoThread(csnake_simulated& page, uint32_t slot, const SystemThread& thread) {
  std::atomic_ref(page.slot[slot].go_read_ns).store(std::atomic_ref(page.now_ns).load());
  csnake_set_bit(page.active, slot);
  tgkill(thread.process, thread.id, SIGURG);
}

void ExcuseGoPeer(csnake_simulated& page, SystemThreads& threads) {
  if (std::atomic_ref(page.refusal).load() != CSNAKE_TALKS_TO_OUTSIDE) return;
  threads.Discover();
  bool is_excused = false;
  for (const auto& [id, thread] : threads.all()) {
    if (id != thread.process || !IsGoProcess(page, id)) continue;
    csnake_set_bit(page.listeners, static_cast<uint32_t>(id) % CSNAKE_BITS);
    const auto listening = ListeningPorts(id);
    for (const uint64_t socket : SocketsOf(id))
      if (listening.contains(socket)) csnake_set_bit(page.listening, static_cast<uint32_t>(listening.at(socket)));
    is_excused |= id == page.refused_process;
  }
  const uint32_t port = page.refused_port % CSNAKE_BITS;
  if (!is_excused && (port == 0 || csnake_has_bit(page.listening, port) == 0)) return;
  std::ranges::fill(page.refuser_program, 0);
  std::ranges::fill(page.refuser_part, 0);
  std::ranges::fill(page.refusal_detail, 0);
  page.refused_process = 0;
  std::atomic_ref(page.refusal).store(0);
  std::atomic_ref(page.refuser).store(0);
}

}  // namespace csnake::runner
