// The processes of a run are found and signalled, also where the kernel has no pidfds.
#include "runner/process/process_tree.h"

#include <gtest/gtest.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/syscall.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstddef>
#include <thread>

#include "runner/process/process.h"
#include "tests/support/scratch.h"

namespace csnake::runner {
namespace {

// For the calling thread and the processes that it starts.
bool DenyPidfds() {
  std::array<sock_filter, 4> rules = {{BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, nr)),
                                       BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_pidfd_open, 0, 1),
                                       BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS),
                                       BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)}};
  const sock_fprog program{rules.size(), rules.data()};
  return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 && prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) == 0;
}

void FindAndKillASleeper() {
  const support::Scratch scratch;
  auto process = Process::Start({{"sleep", "100"}, TargetEnvironment(), "/", scratch.Path("output"), kNoTimeout});
  ASSERT_TRUE(process && process->AwaitStart());
  ProcessTree tree;
  tree.AddSupervisor(process->supervisor());
  const auto found = tree.Find();
  ASSERT_EQ(found.size(), 1U);
  const auto held = tree.Hold(found[0]);
  if (!held) FAIL() << "the process cannot be held";
  EXPECT_FALSE(held->AwaitEnd(10));
  EXPECT_TRUE(held->Signal(SIGKILL));
  EXPECT_TRUE(held->AwaitEnd(20'000));
}

TEST(ProcessTreeTest, TheSupervisorIsNoProcessOfTheRun) { FindAndKillASleeper(); }

TEST(ProcessTreeTest, ItWorksWithoutPidfds) {
  std::jthread([] {
    ASSERT_TRUE(DenyPidfds());
    FindAndKillASleeper();
  }).join();
}

}  // namespace
}  // namespace csnake::runner
