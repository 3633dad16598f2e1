#include "runner/process/suspensions.h"

#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>

namespace csnake::runner {
namespace {

// Ends with 0 if a stop of this process is noticed as soon as it is over.
[[noreturn]] void StandStill() {
  const int64_t before_ns = SuspendedNs();
  const pid_t self = getpid(), waker = fork();
  if (waker == 0) _exit(kill(self, SIGSTOP) + usleep(800'000) + kill(self, SIGCONT));
  _exit(waitpid(waker, nullptr, 0) == waker && SuspendedNs() > before_ns ? 0 : 1);
}

// A shell would take the tests for suspended, so another process stands still.
TEST(Suspensions, ASignalThatCannotBeCaughtIsNoticed) {
  GTEST_FLAG_SET(death_test_style, "threadsafe");
  EXPECT_EXIT(StandStill(), testing::ExitedWithCode(0), "");
}

}  // namespace
}  // namespace csnake::runner
