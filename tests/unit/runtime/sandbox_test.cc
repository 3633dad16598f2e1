// Under a seccomp filter the runtime makes only calls that the filter allows, and counts what it cannot record.
#include <gtest/gtest.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstddef>
#include <cstdlib>
#include <random>
#include <vector>

#include "scenario.h"
#include "store/spool/live_counts.h"

extern "C" {
#include "instrument/hooks/system.h"
}

namespace csnake::runtime {
namespace {

using Filter = std::vector<sock_filter>;

sock_filter Op(int code, uint32_t k, uint8_t yes = 0, uint8_t no = 0) {
  return {static_cast<uint16_t>(code), yes, no, k};
}

void Install(Filter code) {
  const sock_fprog filter{static_cast<uint16_t>(code.size()), code.data()};
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 || prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) != 0)
    _exit(98);
}

// The one call gets `action`, and all others `otherwise`.
Filter For(uint32_t call, uint32_t action, uint32_t otherwise) {
  return {Op(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, nr)), Op(BPF_JMP | BPF_JEQ, call, 0, 1),
          Op(BPF_RET, action), Op(BPF_RET, otherwise)};
}

constexpr uint64_t kSites = 20'000;

Trace RecordManySites(const std::function<void()>& restrict) {
  return Record([&] {
    static std::array<csnake_site, kSites> many;
    for (uint64_t i = 0; i < kSites; ++i) many[i] = {1'000 + i, 1, 0, 0, 0, 0};
    csnake_announce(many.data(), many.data() + kSites);
    restrict();
    csnake_path path = {kMain, 0, 0};
    for (csnake_site& site : many) csnake_occur(&path, nullptr, &site);
  });
}

// A sanitizer makes calls of its own, and takes the program's prctl.
class Sandbox : public testing::Test {
 protected:
  void SetUp() override {
#if __has_feature(address_sanitizer) || __has_feature(thread_sanitizer)
    GTEST_SKIP() << "a sanitizer does not run under these filters";
#endif
  }
};

TEST_F(Sandbox, WhatDoesNotFitIntoTheReserveIsCounted) {
  const Trace trace =
      RecordManySites([] { Install(For(SYS_exit_group, SECCOMP_RET_ALLOW, SECCOMP_RET_KILL_PROCESS)); });
  ASSERT_EQ(trace.status, 0) << trace.errors;
  EXPECT_GT(trace.run.observations.size(), 3'000U);
  EXPECT_EQ(trace.run.losses,
            (std::map<std::string, uint64_t>{{"restricted", kSites - trace.run.observations.size()}}));
}

TEST_F(Sandbox, SoIsWhatAProcessWithoutDescriptorsLoses) {
  const Trace trace = RecordManySites([] {
    const rlimit none{0, 0};
    closefrom(STDERR_FILENO + 1);
    setrlimit(RLIMIT_NOFILE, &none);
  });
  EXPECT_EQ(trace.status, 0);
  EXPECT_EQ(trace.errors, "");
  EXPECT_EQ(trace.run.losses,
            (std::map<std::string, uint64_t>{{"restricted", kSites - trace.run.observations.size()}}));
}

TEST_F(Sandbox, ASmallProgramLivesUnderAFilterThatWasNotSeen) {
  const Trace trace = Record(
      [] {
        Begin();
        Filter code = For(SYS_exit_group, SECCOMP_RET_ALLOW, SECCOMP_RET_KILL_PROCESS);
        const sock_fprog filter{static_cast<uint16_t>(code.size()), code.data()};
        const std::array<long, CSNAKE_ARGUMENTS> call{SECCOMP_SET_MODE_FILTER, 0, reinterpret_cast<long>(&filter)};
        if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 || csnake_kernel(SYS_seccomp, call.data()) != 0) _exit(98);
        Work(10, [](int) { Check(1); });
      },
      {{"CSNAKE_FAULT", Fault(kThrow, 0, 1, 1)}});
  EXPECT_EQ(trace.status, 0);
  EXPECT_EQ(trace.Count(kLoop), 10U);
  EXPECT_EQ(trace.run.injection.fired, 1U);
}

TEST_F(Sandbox, TheFaultOfAForkWithoutASpoolIsKnown) {
  const Trace trace = Record(
      [] {
        Begin();
        Install(For(SYS_openat, SECCOMP_RET_KILL_PROCESS, SECCOMP_RET_ALLOW));
        int status = 0;
        const pid_t child = fork();
        if (child == 0) _exit(Check(1) ? 0 : 1);
        _exit(waitpid(child, &status, 0) == child && status == 0 ? 0 : 1);
      },
      {{"CSNAKE_FAULT", Fault(kThrow, 0, 1, 1)}});
  EXPECT_EQ(trace.status, 0);
  EXPECT_EQ(trace.run.injection.fired, 1U);
  EXPECT_EQ(trace.run.losses, (std::map<std::string, uint64_t>{{"not_recorded", 1}}));
}

TEST_F(Sandbox, AFilterThatLeavesAWayLosesNothing) {
  for (const uint32_t call : {uint32_t{SYS_ptrace}, uint32_t{SYS_fallocate}, uint32_t{SYS_rt_sigprocmask}}) {
    const Trace trace = RecordManySites([call] { Install(For(call, SECCOMP_RET_KILL_PROCESS, SECCOMP_RET_ALLOW)); });
    ASSERT_EQ(trace.status, 0) << call;
    EXPECT_EQ(trace.run.observations.size(), kSites) << call;
    EXPECT_TRUE(trace.run.losses.empty()) << call;
  }
}

TEST_F(Sandbox, AFilterThatTheKernelRefusesChangesNothing) {
  const Trace trace = Record([] {
    Begin();
    sock_filter endless = Op(BPF_LD | BPF_W | BPF_ABS, 0);
    const sock_fprog filter{1, &endless};
    if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 || prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) != -1 ||
        errno != EINVAL)
      _exit(1);
    const std::array<long, CSNAKE_ARGUMENTS> none{};
    _exit(csnake_system(SYS_getpid, none.data()) == getpid() ? 0 : 2);
  });
  EXPECT_EQ(trace.status, 0);
}

TEST_F(Sandbox, WithoutPidfdsAProcessIsReadUntilItEnds) {
  const Trace trace = Record([] {
    Install(For(SYS_pidfd_open, SECCOMP_RET_ERRNO | ENOSYS, SECCOMP_RET_ALLOW));
    const pid_t child = fork();
    if (child == 0) {
      Begin();
      raise(SIGSTOP);
      _exit(0);
    }
    siginfo_t info{};
    const char* const spools = std::getenv("CSNAKE_SPOOL");
    store::LiveCounts counts(spools != nullptr ? spools : "");
    const auto lives = [&] { return counts.Read() && counts.processes().at(0).alive; };
    waitid(P_PID, static_cast<id_t>(child), &info, WSTOPPED);
    const bool before = counts.Read() && lives();  // It must outlive the first look.
    kill(child, SIGKILL);
    waitid(P_PID, static_cast<id_t>(child), &info, WEXITED | WNOWAIT);
    _exit(!before ? 1 : lives() ? 2 : 0);
  });
  EXPECT_EQ(trace.status, 0);
}

// Random code over the arguments of getpriority, which ends with a verdict on one bit of its result.
Filter RandomFilter(std::mt19937& random) {
  const auto below = [&](size_t end) { return static_cast<uint32_t>(random() % end); };
  constexpr std::array kOperations = {BPF_ADD, BPF_SUB, BPF_MUL, BPF_DIV, BPF_AND, BPF_OR, BPF_XOR, BPF_LSH, BPF_RSH};
  constexpr std::array kTests = {BPF_JEQ, BPF_JGT, BPF_JGE, BPF_JSET};
  Filter code = For(SYS_getpriority, 0, SECCOMP_RET_ALLOW);
  code[2] = Op(BPF_JMP | BPF_JA, 1);
  code.insert(code.end(), {Op(BPF_ST, 0), Op(BPF_LDX | BPF_IMM, 3)});
  for (int i = 0; i < 30; ++i) {
    const int operation = kOperations[below(kOperations.size())];
    const int source = operation == BPF_DIV || below(2) == 0 ? BPF_K : BPF_X;
    const std::array choices = {
        Op(BPF_LD | BPF_W | BPF_ABS, static_cast<uint32_t>(offsetof(seccomp_data, args)) + 4 * below(12)),
        Op(BPF_ALU | operation | source, 1 + below(31)),
        Op(BPF_ALU | operation | source, 1 + below(31)),
        Op(BPF_ALU | BPF_NEG, 0),
        Op(BPF_JMP | kTests[below(kTests.size())] | source, below(64), below(2) == 0, below(2) == 0),
        Op(below(2) == 0 ? BPF_ST : BPF_STX, 0),
        Op((below(2) == 0 ? BPF_LD : BPF_LDX) | (below(4) == 0 ? BPF_LEN : BPF_MEM), 0),
        Op(BPF_MISC | (below(2) == 0 ? BPF_TAX : BPF_TXA), 0)};
    code.push_back(choices[below(choices.size())]);
  }
  code.insert(code.end(), {Op(BPF_ALU | BPF_ADD | BPF_X, 0), Op(BPF_JMP | BPF_JSET, 1U << below(4), 0, 1),
                           Op(BPF_RET, SECCOMP_RET_ALLOW), Op(BPF_RET, SECCOMP_RET_ERRNO | EDOM)});
  return code;
}

TEST_F(Sandbox, FiltersAreJudgedAsTheKernelJudgesThem) {
  for (unsigned seed = 1; seed <= 50; ++seed) {
    const Trace trace = Record([seed] {
      std::mt19937 random(seed);
      Install(RandomFilter(random));
      for (int i = 0; i < 100; ++i) {
        std::array<long, CSNAKE_ARGUMENTS> arguments{};
        for (long& argument : arguments) argument = static_cast<long>((random() % 64) << 32 | (random() % 64));
        arguments[0] |= 8;  // No kind of process: the call itself fails with EINVAL.
        const bool allowed = csnake_kernel(SYS_getpriority, arguments.data()) == -1 && errno == EINVAL;
        if ((csnake_allows(SYS_getpriority, arguments.data()) != 0) != allowed) _exit(1);
      }
    });
    EXPECT_EQ(trace.status, 0) << "seed " << seed;
  }
}

}  // namespace
}  // namespace csnake::runtime
