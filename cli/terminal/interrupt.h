// cli/terminal/interrupt.h — Ctrl-C once: start nothing more, let what runs finish. Twice, or SIGTERM: kill it.
#pragma once

#include <atomic>

namespace csnake::cli {

// From now on SIGINT and SIGTERM are counted instead of ending this process.
void CatchInterrupts();
// SIGCONT counts as SIGTERM too. After a suspension, the time-outs of tests and soaks say nothing.
void CatchSuspensions();
// How often: runner::kStopStarting, runner::kStopNow.
const std::atomic<int>& Interrupted();
// The exit code of an interrupted command: 130, or 143 after SIGTERM.
int InterruptedExit();

}  // namespace csnake::cli
