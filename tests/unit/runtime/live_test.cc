// Faults that are armed while the program runs: every process follows the page that csnake writes.
#include <gtest/gtest.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <thread>

#include "instrument/hooks/page.h"
#include "runner/run_page.h"
#include "scenario.h"

namespace csnake::runtime {
namespace {

using runner::Armed;
using runner::Made;
using runner::RunPage;

constexpr int64_t kMs = 1'000'000;

int64_t Now() { return std::chrono::steady_clock::now().time_since_epoch().count(); }

Armed Error(uint64_t site, int64_t hits = 1) { return {.fault = {model::SiteId{site}}, .dose = {.hits = hits}}; }
Armed Delay(uint64_t site, int64_t delay_ns, int64_t total_ns) {
  return {.fault = {model::SiteId{site}, model::Kind::kDelay}, .dose = {.delay_ns = delay_ns, .total_ns = total_ns}};
}

// Said by the child of Record() on its stderr, which has to stay empty.
void Want(bool condition, const char* what) {
  if (!condition) std::fprintf(stderr, "%s\n", what);
}

// The page of this scenario. csnake makes it before the first process starts.
RunPage MakePage(bool body_hooks = false) { return std::move(*RunPage::Make(std::getenv("CSNAKE_SPOOL"), body_hooks)); }

int StatusOf(pid_t child) {
  int status = 0;
  while (waitpid(child, &status, 0) < 0 && errno == EINTR) {
  }
  return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

TEST(Live, AnErrorIsArmedAfterItsSiteWasSettled) {
  const Trace trace = Record([] {
    RunPage page = MakePage();
    Begin();
    for (int i = 0; i < 1'000; ++i) Want(!Check(1), "failed before it was armed");
    const int number = page.Arm(Error(kThrow, 2)).value();
    Want(Check(1) && Check(1) && !Check(1), "did not fail twice");
    const Made made = page.Look(number);
    Want(made.process == 1 && made.reached == 3 && made.fired == 2, "the page does not say what was made");
    Want(made.program == std::filesystem::read_symlink("/proc/self/exe"), "the page does not say where");
    page.Disarm(number);
    Want(!Check(1), "failed after it was disarmed");
    page.Disarm(page.Arm(Error(kThrow)).value());
    Want(!Check(1), "failed after a window without a hit");
    std::ignore = page.Arm(Error(kThrow));
    Want(Check(1), "did not fail when it was armed again");
  });
  EXPECT_EQ(trace.errors, "");
  EXPECT_EQ(trace.Count(kThrow), 0u);
}

// The clock of a hot loop is read every few thousand iterations.
TEST(Live, ALoopIsDelayedFromItsNextIterationOn) {
  const Trace trace = Record([] {
    RunPage page = MakePage();
    Begin();
    int number = -1;
    Work(3'000'010, [&](int i) {
      if (i == 3'000'000) number = page.Arm(Delay(kLoop, kMs / 100, 1'000 * kMs)).value();
      if (i > 3'000'000)
        Want(page.Look(number).fired == static_cast<uint64_t>(i - 3'000'000), "an iteration was not delayed");
    });
  });
  EXPECT_EQ(trace.errors, "");
  EXPECT_EQ(trace.Count(kLoop), 3'000'010u);
}

TEST(Live, AnswersKeptInCellsDoNotHideAFault) {
  const Trace trace = Record([] {
    RunPage page = MakePage();
    Begin();
    int number = -1;
    AskAgain(10'000, 1, [&](int i) {
      Armed armed = Error(kQuestion, 1'000'000);
      armed.fault.value = 1;
      if (i == 5'000) number = page.Arm(armed).value();
      if (i == 9'000) page.Disarm(number);
      return false;
    });
  });
  EXPECT_EQ(trace.Count(kQuestion, 0), 6'000u);
}

TEST(Live, OneProcessMakesTheFaultAndNoOtherDoesAfterIt) {
  const Trace trace = Record([] {
    RunPage page = MakePage();
    Begin();
    const int number = page.Arm(Error(kThrow, 100)).value();
    const pid_t owner = fork();
    if (owner == 0) {
      Want(Check(1), "the first did not fail");
      kill(getpid(), SIGKILL);
    }
    StatusOf(owner);
    Want(!Check(1), "a second process failed, too");
    if (const pid_t restarted = fork(); restarted == 0)
      _exit(Check(1));
    else
      Want(StatusOf(restarted) == 0, "a restarted process failed, too");
    const Made made = page.Look(number);
    Want(made.process == 2 && made.reached == 1 && made.fired == 1, "the page names another owner");
  });
  EXPECT_EQ(trace.errors, "");
  EXPECT_EQ(trace.run.injection.fired, 1u);
  EXPECT_EQ(trace.run.injection.hits, 1u);
}

TEST(Live, AFaultMayBeMeantForOneProcess) {
  const Trace trace = Record([] {
    RunPage page = MakePage();
    Begin();
    Armed armed = Error(kThrow);
    armed.process = 3;
    std::ignore = page.Arm(armed);
    Want(!Check(1), "the first process failed");
    for (const int expected : {0, 1, 0}) {
      const pid_t child = fork();
      if (child == 0) _exit(Check(1));
      Want(StatusOf(child) == expected, "another process than the third failed");
    }
  });
  EXPECT_EQ(trace.errors, "");
}

// The server of the next test: no body hook ever runs in it.
TEST(Live, DISABLED_Server) {
  Begin();
  const int64_t begin = Now();
  while (Now() - begin < 20'000 * kMs)
    if (Check(1)) _exit(42);
  _exit(1);
}

TEST(Live, AServerThatWasStartedByExecIsArmedWhileTheTestsBodyRuns) {
  const Trace trace = Record([] {
    RunPage page = MakePage(true);
    Begin();
    const int number = page.Arm(Error(kThrow)).value();
    const pid_t server = fork();
    if (server == 0)
      execl("/proc/self/exe", "server", "--gtest_also_run_disabled_tests", "--gtest_filter=Live.DISABLED_Server",
            "--gtest_brief=1", nullptr);
    usleep(300'000);
    Want(page.Look(number).process == 0, "made before the body began");
    csnake_body_begin();
    Want(StatusOf(server) == 42, "the server did not fail");
    csnake_body_end();
    Want(page.Look(number).process == 3, "not made by the third process: test, its child, the server");
  });
  EXPECT_EQ(trace.errors, "");
}

TEST(Live, TheBodyGoesOnWhenAChildOfItsProcessLeavesIt) {
  const Trace trace = Record([] {
    RunPage page = MakePage(true);
    Begin();
    csnake_body_begin();
    if (const pid_t child = fork(); child == 0)
      csnake_body_end(), _exit(0);
    else
      StatusOf(child);
    std::ignore = page.Arm(Error(kThrow));
    Want(Check(1), "not armed any more");
    csnake_body_end();
    std::ignore = page.Arm(Error(kThrow));
    Want(!Check(1), "armed after the body");
  });
  EXPECT_EQ(trace.errors, "");
}

TEST(Live, WindowsBeginAndEnd) {
  const Trace trace = Record([] {
    RunPage page = MakePage();
    Begin();
    Armed armed = Error(kThrow, 1'000'000'000);
    armed.begin_ns = Now() + 50 * kMs;
    armed.end_ns = armed.begin_ns + 300 * kMs;
    std::ignore = page.Arm(armed);
    Want(!Check(1) || Now() >= armed.begin_ns, "made before the window");
    while (!Check(1)) {
    }
    Want(Now() >= armed.begin_ns, "made before the window");
    int64_t asked = Now(), made = asked;
    for (; Check(1); asked = Now()) made = asked;
    Want(Now() >= armed.end_ns && made < armed.end_ns, "made after the window");
  });
  EXPECT_EQ(trace.errors, "");
}

TEST(Live, ALongSleepEndsWithItsWindow) {
  const Trace trace = Record([] {
    RunPage page = MakePage();
    Begin();
    Armed armed = Delay(kLoop, 50'000 * kMs, 50'000 * kMs);
    armed.end_ns = Now() + 100 * kMs;
    const int number = page.Arm(armed).value();
    Work(5);
    Want(Now() >= armed.end_ns, "did not sleep");
    Want(page.Look(number).fired == 1 && page.Look(number).slept_ns <= 100 * kMs, "slept on");
  });
  EXPECT_EQ(trace.errors, "");
  EXPECT_EQ(trace.status, 0) << "an alarm ends what sleeps too long";
}

TEST(Live, DisarmingEndsALongSleep) {
  const Trace trace = Record([] {
    RunPage page = MakePage();
    Begin();
    const int number = page.Arm(Delay(kLoop, 50'000 * kMs, 50'000 * kMs)).value();
    std::thread loop([] { Work(5); });
    while (page.Look(number).slept_ns == 0) usleep(1'000);
    page.Disarm(number);
    loop.join();
    Want(page.Look(number).slept_ns < 40'000 * kMs, "slept on");
  });
  EXPECT_EQ(trace.errors, "");
  EXPECT_EQ(trace.status, 0) << "an alarm ends what sleeps too long";
}

TEST(Live, EightFaultsAtOnce) {
  const Trace trace = Record([] {
    RunPage page = MakePage();
    static csnake_site many[CSNAKE_PAGE_FAULTS + 1];
    for (uint64_t i = 0; i < std::size(many); ++i) many[i] = {1'000 + i, 1, 0, 0, 0, 0};
    csnake_announce(std::begin(many), std::end(many));
    csnake_path path = {kMain, 0, 0};
    const auto fails = [&](int i) { return csnake_inject(&path, nullptr, &many[i]) != 0; };
    for (unsigned i = 0; i < CSNAKE_PAGE_FAULTS; ++i) std::ignore = page.Arm(Error(1'000 + i, i + 1));
    for (unsigned i = 0; i < CSNAKE_PAGE_FAULTS; ++i)
      for (unsigned hit = 0; hit < CSNAKE_PAGE_FAULTS; ++hit)
        Want(fails(static_cast<int>(i)) == (hit <= i), "a fault took another's dose");
    Want(!fails(CSNAKE_PAGE_FAULTS), "failed though not armed");
  });
  EXPECT_EQ(trace.errors, "");
  EXPECT_EQ(trace.run.injection.fired, 1u) << "the spool tells of the first alone";
}

// The image that the next test becomes with an empty environment.
TEST(Live, DISABLED_Lost) {
  Begin();
  _exit(Check(1) ? 42 : 1);
}

TEST(Live, AnEmptiedEnvironmentIsThatOfTheNearestAncestorWithOne) {
  const Trace trace = Record([] {
    RunPage page = MakePage();
    std::ignore = page.Arm(Error(kThrow));
    const std::string program = std::filesystem::read_symlink("/proc/self/exe").string();
    const std::string command =
        "env -i " + program +
        " --gtest_also_run_disabled_tests --gtest_filter=Live.DISABLED_Lost --gtest_brief=1; exit $?";
    const pid_t shell = fork();
    if (shell == 0) execl("/bin/sh", "sh", "-c", command.c_str(), nullptr);
    Want(StatusOf(shell) == 42, "did not follow");
  });
  EXPECT_EQ(trace.errors, "");
  EXPECT_EQ(trace.run.processes, 1);
}

// What a person types to repeat an experiment: no csnake is there to make the page.
TEST(Live, ProcessesWithoutCsnakeShareTheFaultOfTheirEnvironment) {
  const Trace trace = Record(
      [] {
        int failed = 0;
        for (int i = 0; i < 4; ++i) {
          const pid_t child = fork();
          if (child == 0) Begin(), _exit(Check(1));
          failed += StatusOf(child);
        }
        Want(failed == 1, "not one of four failed");
      },
      {{"CSNAKE_FAULT", Fault(kThrow, 0, 1, 1)}});
  EXPECT_EQ(trace.errors, "");
}

TEST(Live, ManyProcessesMayStartAtOnceWithoutCsnake) {
  const Trace trace = Record(
      [] {
        pid_t children[16];
        for (pid_t& child : children)
          if (child = fork(); child == 0) Begin(), _exit(Check(1));
        int failed = 0;
        for (const pid_t child : children) failed += StatusOf(child);
        Want(failed == 1, "not one of sixteen failed");
      },
      {{"CSNAKE_FAULT", Fault(kThrow, 0, 1, 1)}});
  EXPECT_EQ(trace.errors, "");
  EXPECT_EQ(trace.run.processes, 16);
}

}  // namespace
}  // namespace csnake::runtime
