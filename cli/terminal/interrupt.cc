#include "cli/terminal/interrupt.h"

#include <csignal>

#include "cli/command.h"
#include "runner/process/process.h"

namespace csnake::cli {
namespace {

std::atomic<int> g_stop{0};
static_assert(std::atomic<int>::is_always_lock_free);

std::atomic<bool> g_terminated{false};

// Whoever sends SIGTERM sends no second one, and SIGKILL soon after: a test that hangs must not be waited for.
void OnInterrupt(int number) {
  if (number != SIGINT) g_terminated = true;
  g_stop.fetch_add(number != SIGINT ? runner::kStopNow : runner::kStopStarting);
}

}  // namespace

void CatchInterrupts() {
  struct sigaction action = {};
  action.sa_handler = OnInterrupt;
  sigaction(SIGINT, &action, nullptr);
  sigaction(SIGTERM, &action, nullptr);
}

void CatchSuspensions() {
  struct sigaction action = {};
  action.sa_handler = OnInterrupt;
  sigaction(SIGCONT, &action, nullptr);
}

const std::atomic<int>& Interrupted() { return g_stop; }

int InterruptedExit() { return g_terminated ? kTerminatedExit : kInterruptedExit; }

}  // namespace csnake::cli
