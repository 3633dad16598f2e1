// Simulated time: each wait follows it, it never jumps over work, and it names who cannot follow.
// All times that these tests assert are simulated ones, which a busy machine does not change.
#include "runner/intercept/keeper/simulated_clock.h"

#include <gtest/gtest.h>
#include <netinet/in.h>
#include <sched.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmath>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <sstream>
#include <string>
#include <thread>
#include <vector>

#include "model/runs/activity.h"
#include "runner/intercept/keeper/mapped_code.h"
#include "runner/intercept/keeper/own_clocks.h"
#include "runner/intercept/keeper/packets.h"
#include "runner/intercept/keeper/threads.h"
#include "runner/process/descriptor.h"
#include "runner/system/soak.h"
#include "runner/system/wall_clocks.h"

namespace csnake::runner {
namespace {

namespace fs = std::filesystem;
using Words = std::vector<std::string>;

constexpr int64_t kSecond = 1'000'000'000;
constexpr int64_t kRealLimitNs = 50 * kSecond;  // A wait of a minute that stays real exceeds it.
constexpr double kBoundMs = kJumpErrorMaxNs / 1e6;

class Simulated : public testing::Test {
 protected:
  Simulated() : home_(fs::path(testing::TempDir()) / ("csnake-simulated-" + std::to_string(getpid()))) {
    fs::create_directories(home_);
    fs::create_symlink(TIMED_WAITS, home_ / "waits");
    fs::create_symlink(SIMULATED_CASES, home_ / "cases");
    fs::create_symlink(FAKE_SYSTEM, home_ / "fake");
    directories_ = std::move(RunDirectories::Make(home_.string()).value());
  }
  ~Simulated() override {
    system_.reset();
    directories_.reset();
    fs::remove_all(home_);
  }

  Command CommandOf(const Words& words, int64_t timeout_ns = 3600 * kSecond) {
    clock_ = SimulatedClock::Make(directories_->Add().value(), home_).value();
    Command command{words, TargetEnvironment(), home_, home_ / "output", timeout_ns};
    command.real_timeout_ns = kRealLimitNs;
    clock_->GiveTo(command);
    return command;
  }
  // What it prints, how it ends unless that is with 0, and who could not follow.
  std::string Run(const Words& words) {
    const Command command = CommandOf(words);
    const Exit exit = Execute(command, kNeverStop).value();
    return TailOf(command.output, 1 << 16) + (exit.ending == model::Ending::kPassed ? "" : "wrong: " + ToText(exit)) +
           clock_->Refusal();
  }
  std::vector<double> Numbers(const Words& words, size_t count) {
    const std::string output = Run(words);
    std::istringstream said(output);
    std::vector<double> numbers{std::istream_iterator<double>(said), {}};
    EXPECT_TRUE(numbers.size() == count && said.eof()) << output;
    numbers.resize(count, -1);
    return numbers;
  }
  double Number(const std::string& name) { return Numbers({"./cases", name}, 1)[0]; }
  std::string RefusalOf(const Words& words) {
    std::ignore = Execute(CommandOf(words, 10 * kSecond), kNeverStop);
    return clock_->Refusal();
  }

  model::Result<void> Start(const std::string& soak) {
    std::ofstream(home_ / "csnake.yml") << "version: 1\nsoaks:\n  - name: s" << soak;
    config::Sources sources;
    sources.directory = home_;
    config_ = config::Load(sources).value();
    auto started =
        StartSoak(config_, config_.soaks.at(0), {"s", {}}, *directories_, kNeverStop, model::Clock::kSimulated);
    if (!started) return std::unexpected(started.error());
    system_ = *std::move(started);
    state_ = system_->Now().value();
    return {};
  }
  void Watch(int64_t length_ns) {
    for (const int64_t end_ns = state_.at_ns + length_ns; state_.at_ns < end_ns;) {
      system_->RestUntil(state_.at_ns + kSecond / 5);
      state_ = system_->Now().value();
      remarks_.insert(remarks_.end(), state_.remarks.begin(), state_.remarks.end());
    }
  }
  const config::SoakEvent& Event(const std::string& name) const {
    return *std::ranges::find(config_.soaks.at(0).events, name, &config::SoakEvent::name);
  }

  fs::path home_;
  std::unique_ptr<RunDirectories> directories_;
  std::shared_ptr<SimulatedClock> clock_;
  config::Config config_;
  std::unique_ptr<Soak> system_;
  SoakState state_;
  Words remarks_;
};

TEST_F(Simulated, EachWaitOfAMinuteIsJumpedOverAndIsAMinuteForTheProgram) {
#if __has_feature(thread_sanitizer)
  GTEST_SKIP() << "ThreadSanitizer adds a thread that sleeps by a raw system call";
#endif
  const std::string output = Run({"./waits", "waits"});
  EXPECT_TRUE(output.contains("good: futex\n") && !output.contains("wrong") && !output.contains("real")) << output;
  EXPECT_LT(clock_->Use().simulated_ns, 250 * kSecond);  // The longest case waits twice for two minutes.
}

TEST_F(Simulated, EachWaitIsAMinuteOnAWallClockThatIsBehind) {
#if __has_feature(thread_sanitizer)
  GTEST_SKIP() << "ThreadSanitizer adds a thread that sleeps by a raw system call";
#endif
  config::Soak soak;
  soak.servers.emplace_back().name = "late";
  const WallClocks clocks = WallClocks::Make(soak, home_).value();
  clocks.Shift("late", -3600 * kSecond);
  for (const char* part : {"rest", "waits"}) {
    Command command = CommandOf({"./waits", part});
    clocks.GiveTo("late", command);
    const Exit exit = Execute(command, kNeverStop).value();
    const std::string output = TailOf(command.output, 1 << 16);
    EXPECT_TRUE(exit.ending == model::Ending::kPassed && !output.contains("wrong")) << output;
    EXPECT_EQ(clock_->Refusal(), "");
  }
  EXPECT_GT(clocks.WrongReadings("late"), 0U);
  EXPECT_LT(clock_->Use().simulated_ns, 250 * kSecond);
}

TEST_F(Simulated, ClocksAndTimesThatAreLeftAreTheProgramsOwn) {
#if __has_feature(thread_sanitizer)
  GTEST_SKIP() << "ThreadSanitizer adds a thread that sleeps by a raw system call";
#endif
  EXPECT_EQ(Run({"./waits", "rest"}), "");
}

// The work lets the kernel's clock for files move on. `date -r` calls stat, and `stat` calls statx.
TEST_F(Simulated, AFileHasTheTimeOfItsChangeAndKeepsIt) {
  const auto seconds = Numbers({"sh", "-c", R"(
    rest() { head -c 50M /dev/zero | md5sum >/dev/null; sleep $1; }
    sleep 600; rest 1; date +%s; touch beat; touch -d @$(($(date +%s) + 5000)) lease; rest 600
    date -r beat +%s; rest 600; stat -c %Z beat; date -r lease +%s)"},
                               4);
  EXPECT_NEAR(seconds[1], seconds[0], 100);
  EXPECT_EQ(seconds[2], seconds[1]);
  EXPECT_NEAR(seconds[3], seconds[0] + 5000, 100);
}

TEST_F(Simulated, ItHoldsAcrossForkExecAndStop) {
  const auto seconds =
      Numbers({"sh", "-c",
               "date +%s; timeout 60 sleep 600; date +%s; sleep 30 & sleep 1; kill -STOP $!; sleep 99; "
               "kill -CONT $!; wait; date +%s"},
              3);
  EXPECT_NEAR(seconds[1] - seconds[0], 60, 2);
  EXPECT_NEAR(seconds[2] - seconds[1], 100, 2);
}

TEST_F(Simulated, TheProgramsSignalsAndMasksDoNotStopIt) {
  EXPECT_NEAR(Number("masks"), 180'000, 100);
  EXPECT_NEAR(Number("handler"), 60'000, 100);
}

// An answer may also take what the crowd works meanwhile, and rarely what the machine's host takes from a running thread.
TEST_F(Simulated, ItJumpsOverNoThreadThatCanRunByMoreThanItsBound) {
  for (const std::string name : {"session", "signal", "threads", "nagle"}) {
    const auto times = Numbers({"./cases", name}, 2);
    EXPECT_LE(times[0], kBoundMs + 2) << name;
    EXPECT_LE(times[1], 20 * kBoundMs) << name;
  }
}

// The kernel shares a core among sessions. Beside busy ones a yield often passes over a thread, and must lose its trust.
TEST_F(Simulated, ItKeepsItsBoundBesideBusySessions) {
  std::vector<pid_t> busy(std::min(4U, std::thread::hardware_concurrency()));
  for (pid_t& one : busy) {
    one = fork();
    if (one != 0) continue;
    alarm(kRealLimitNs / kSecond);  // In case that this test is killed.
    for (setsid();;) getppid();
  }
  int beyond = 0;  // On a crowded core a single run may reach the tenfold bound of kJumpErrorMaxNs.
  for (int i = 0; i < 3; ++i) {
    const double late_ms = Numbers({"./cases", "session"}, 2)[0];
    EXPECT_LE(late_ms, 10 * kBoundMs);
    beyond += late_ms > kBoundMs + 2 ? 1 : 0;
  }
  EXPECT_LE(beyond, 1);
  for (const pid_t one : busy) EXPECT_TRUE(one > 0 && kill(one, SIGKILL) == 0 && waitpid(one, nullptr, 0) == one);
}

TEST_F(Simulated, WorkCostsItsProcessorTimeBesideBusyLoopsToo) {
  std::vector<std::jthread> others(2 * size_t{std::min(4U, std::thread::hardware_concurrency())});
  for (std::jthread& other : others)
    other = std::jthread([](const std::stop_token& stop) {
      while (!stop.stop_requested()) {
      }
    });
  EXPECT_NEAR(Number("compute"), 100, 50);
  const auto times = Numbers({"./cases", "spin"}, 2);
  EXPECT_NEAR(times[0], 200, 50);
  EXPECT_NEAR(times[1], 200, 50);
}

TEST_F(Simulated, WorkIsNotChargedForTheWakeUpsBeforeIt) { EXPECT_LT(Number("rested"), 0.02); }

TEST_F(Simulated, ItGoesOnWhileWokenThreadsWaitForTheirMutex) { EXPECT_NEAR(Number("mutex"), 60'000, 100); }

TEST_F(Simulated, AWaitForTheDiskHoldsIt) { EXPECT_LT(Number("sync"), kRealLimitNs / 1e6); }

TEST_F(Simulated, ItDoesNotJumpWhileTheKernelOwesASyn) {
  EXPECT_LT(Number("queue"), 10'000);
  EXPECT_GT(clock_->Use().network_ns, 0);
}

TEST_F(Simulated, BackPressureStaysAndEndsWhenTheReaderComes) {
  const auto said = Numbers({"./cases", "window"}, 2);
  EXPECT_LT(said[0], 0.9);
  EXPECT_LT(said[1], 10'000);
}

TEST_F(Simulated, AProgramSeesTheProcessorsThatItWouldHaveInRealTime) {
  cpu_set_t allowed{};
  sched_getaffinity(0, sizeof allowed, &allowed);
  EXPECT_EQ(Number("processors"), CPU_COUNT(&allowed));
  cpu_set_t afterwards{};
  sched_getaffinity(0, sizeof afterwards, &afterwards);
  EXPECT_TRUE(CPU_EQUAL(&allowed, &afterwards));
}

TEST_F(Simulated, TheTimeLimitIsOnItAndItEndsWithTheLastProcess) {
  const Exit late = Execute(CommandOf({"sleep", "600"}, 300 * kSecond), kNeverStop).value();
  EXPECT_EQ(late.ending, model::Ending::kTimedOut);
  EXPECT_NEAR(static_cast<double>(late.wall_ns), 300e9, 1e9);
  EXPECT_EQ(Run({"sleep", "100"}), "");
  EXPECT_LT(clock_->Use().simulated_ns, 101 * kSecond);
}

TEST_F(Simulated, TheUsersPreloadedLibrariesComeFirstAndTheAddressSanitizerKeepsItsOptions) {
  Command command = CommandOf({"true"});
  command.environment = {"LD_PRELOAD=a.so b.so", "ASAN_OPTIONS=detect_leaks=0"};
  clock_->GiveTo(command);
  EXPECT_EQ(std::ranges::count_if(command.environment,
                                  [](const std::string& one) { return one.starts_with("LD_PRELOAD=a.so b.so:/"); }),
            1);
  EXPECT_EQ(std::ranges::count(command.environment, "ASAN_OPTIONS=verify_asan_link_order=0:detect_leaks=0"), 1);
}

TEST_F(Simulated, WhoCannotFollowIsNamedWithTheReason) {
  EXPECT_TRUE(
      RefusalOf({"env", "-i", "/bin/sleep", "1"})
          .ends_with("sleep keeps real time, because LD_PRELOAD or CSNAKE_SIMULATED was taken out of its environment"));
  EXPECT_TRUE(RefusalOf({"./cases", "own"}).contains("by a system call of its own")) << clock_->Refusal();
#ifdef FAKE_STATIC_SYSTEM
  EXPECT_TRUE(RefusalOf({"sh", "-c", "sleep 2; exec " FAKE_STATIC_SYSTEM}).ends_with("it is linked statically"));
#endif
  const Exit ring = Execute(CommandOf({"./waits", "ring"}, kSecond), kNeverStop).value();
  EXPECT_EQ(clock_->Refusal().contains("io_uring"), ring.ending == model::Ending::kTimedOut);  // Or it is forbidden.
}

TEST_F(Simulated, EachTimeoutThatBypassesTheLibraryIsNamed) {
  for (const char* call : {"futex", "deadline", "epoll", "select", "signal", "stdio"})
    for (const char* thread : {"known", "unknown"})
      EXPECT_TRUE(RefusalOf({"./cases", "raw", call, thread}).contains("by a system call of its own"))
          << call << thread;
}

TEST_F(Simulated, AWaitThatBypassesTheLibraryAndMeansNoTimeIsHarmless) {
  for (const char* call : {"endless", "centuries", "zero", "aio"})
    EXPECT_EQ(RefusalOf({"./cases", "raw", call, "known"}), "") << call;
}

TEST_F(Simulated, ATimerCountsThePeriodsThatAPauseHasCost) { EXPECT_NEAR(Number("overruns"), 59, 1); }

TEST_F(Simulated, AReadyLineIsSeenAtOnceBehindAnyAmountOfOutput) {
  ASSERT_TRUE(Start(R"(
    servers:
      - name: a
        run: [sh, -c, "test -e {dir}/was && head -c 34M /dev/zero >&2; touch {dir}/was; echo up; exec sleep 600"]
        ready: {log: up}
    run: [sleep, "600"]
)"));
  ASSERT_TRUE(system_->Begin(Event("restart a")) && system_->Finish(Event("restart a")));
  Watch(2 * kSecond);
  EXPECT_EQ(state_.starting_servers, Words());
  EXPECT_EQ(state_.spoiled, "");
}

// The keeper seldom asks the threads of a large system that has long been quiet.
TEST_F(Simulated, WhoCannotFollowIsNamedInAQuietCrowdToo) {
  const std::string refusal =
      RefusalOf({"sh", "-c", "for i in $(seq 40); do sleep 99 & done; sleep 8; exec env -i /bin/sleep 9"});
  EXPECT_TRUE(refusal.ends_with("was taken out of its environment")) << refusal;
}

TEST_F(Simulated, AProcessThatTalksToTheOutsideIsNamed) {
  const Descriptor listener(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  sockaddr_in address{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
  auto* const any = reinterpret_cast<sockaddr*>(&address);
  socklen_t bytes = sizeof address;
  ASSERT_TRUE(listener && bind(*listener, any, bytes) == 0 && getsockname(*listener, any, &bytes) == 0);
  const std::string port = std::to_string(ntohs(address.sin_port));
  EXPECT_EQ(RefusalOf({"./cases", "connect", port}), "");  // Nobody answers yet.
  ASSERT_EQ(listen(*listener, 1), 0);
  EXPECT_TRUE(RefusalOf({"./cases", "connect", port}).contains("it talks to port " + port + " of 127.0.0.1"));
}

TEST_F(Simulated, AllCommandsOfASoakAndItsLimitsHaveTheOneClock) {
  const auto started = Start(R"(
    servers:
      - name: a
        setup: [sleep, "100"]
        run: [sh, -c, "trap '' TERM; sleep 20; touch {dir}/up; exec sleep 100000"]
        ready: {run: [test, -e, "{dir}/up"]}
    setup: [sleep, "100"]
    run: [sh, -c, "n=0; while sleep 1; do n=$((n + 50)); echo done $n; done"]
    health: {counter: "done {number}"}
    timeouts: {stop: 60s}
)");
  ASSERT_TRUE(started) << started.error().message;
  EXPECT_NEAR(static_cast<double>(state_.clock.simulated_ns), 220e9, 2e9);
  Watch(10 * kSecond);
  EXPECT_NEAR(state_.health.value_or(0), 50, 2);

  ASSERT_TRUE(system_->Begin(Event("pause a")));
  Watch(120 * kSecond);
  ASSERT_TRUE(system_->Finish(Event("pause a")));
  Watch(10 * kSecond);
  EXPECT_EQ(state_.server_failure, "");

  ASSERT_TRUE(system_->Begin(Event("restart a")));
  Watch(58 * kSecond);
  EXPECT_EQ(remarks_, Words());
  Watch(4 * kSecond);
  EXPECT_EQ(remarks_, Words{"server a did not end within 1m (the soak's timeouts.stop) of SIGTERM, so it was killed"});
  EXPECT_EQ(state_.keeps_real_time, "");
}

// The load sleeps at once after each line, so the keeper has one chance to note the line before it jumps.
TEST_F(Simulated, ATotalIsTimedWhenItIsPrintedAndNotWhenItIsRead) {
  const auto started = Start(R"yaml(
    run: [perl, -e, 'for ($n = 0;; $n += 107) { print "done $n\n"; select(undef, undef, undef, 1.07) }']
    health: {counter: "done {number}"}
)yaml");
  ASSERT_TRUE(started) << started.error().message;
  Watch(5 * kSecond);
  int mistimed = 0;  // A line that is timed by a look is off by up to a fifth of its interval.
  for (int second = 0; second < 40; ++second) {
    Watch(kSecond);
    mistimed += std::abs(state_.health.value_or(0) - 100) > 3 ? 1 : 0;
  }
  EXPECT_LE(mistimed, 4);
}

TEST_F(Simulated, TheRuntimesStallsAndCostsAreOnIt) {
  ASSERT_TRUE(Start("\n    run: [./waits, hooks]\n"));
  ASSERT_TRUE(system_->Arm(
      {.fault = {{1}, model::Kind::kDelay}, .dose = {.delay_ns = 61 * kSecond, .total_ns = 61 * kSecond}}));
  Watch(55 * kSecond);
  EXPECT_EQ(system_->Output(), "");
  Watch(15 * kSecond);
  EXPECT_EQ(system_->Output(), "the loop took a minute\n");
  system_->SetCost({1}, 61 * kSecond, 0);
  Watch(70 * kSecond);
  EXPECT_EQ(system_->Output(), "the loop took a minute\nthe loop took a minute\n");
  EXPECT_EQ(state_.keeps_real_time, "");
}

TEST_F(Simulated, ADeadlineInDecadesKeepsItsClock) { EXPECT_EQ(Number("decades"), 0); }

TEST_F(Simulated, ASocketTimesOutInAStreamAndInSplice) { EXPECT_NEAR(Number("stream"), 120'000, 100); }

TEST_F(Simulated, ASignalfdDoesNotShowTheKeepersSignal) { EXPECT_EQ(Number("signalfd"), 0); }

TEST_F(Simulated, TheFullQueueOfAPausedServerHoldsItOnlyAfterThePause) {
  EXPECT_LT(Number("paused"), 30'000);
  EXPECT_LT(clock_->Use().network_ns, 30 * kSecond);
}

TEST_F(Simulated, EachWayToWaitForTheDiskIsOneSync) {
  ASSERT_TRUE(Start("\n    servers: [{name: a, run: [./cases, syncs]}]\n    run: [sleep, '99']\n"));
  Watch(30 * kSecond);
  EXPECT_EQ(store::CountOf(state_.counts, {0, model::FaultOf(model::Activity::kSync, "a").site, 0}), 5);
}

TEST_F(Simulated, WhatTheKernelCopiesArrivesAtTheSpeedOfASlowDisk) {
  ASSERT_TRUE(Start(R"(
    servers: [{name: a, run: [sh, -c, "exec ./cases copies >said"]}]
    run: [sleep, "99"]
)"));
  system_->SetCost(model::FaultOf(model::Activity::kRead, "a").site, kSecond / 20, 0);
  Watch(40 * kSecond);
  std::ifstream said(home_ / "said");
  const std::vector<double> times{std::istream_iterator<double>(said), {}};
  EXPECT_EQ(times.size(), 3U);
  for (const double ms : times) EXPECT_NEAR(ms, 10'000, 300);
}

TEST_F(Simulated, TheProgramBehindAScriptIsNotedAndItsOwnClocksAreNamed) {
  TakeMappedCode();
  ASSERT_TRUE(Start(R"(
    servers: [{name: a, run: [sh, -c, "./cases clocks"]}]
    run: [sh, -c, "cp /bin/sleep $TMPDIR/unpacked; $TMPDIR/unpacked 99"]
)"));
  Watch(3 * kSecond);
  EXPECT_EQ(state_.keeps_real_time, "");
  ASSERT_EQ(state_.remarks.size(), 2U);
  EXPECT_TRUE(state_.remarks[1].contains("TCP_USER_TIMEOUT") &&
              state_.remarks[1].ends_with("one trial in both clocks"));
  EXPECT_EQ(state_.own_clocks.suspects.size(), 2U);
  EXPECT_TRUE(state_.remarks[0].starts_with("simulated_cases may read the clock of the vDSO")) << state_.remarks[0];
#ifdef __x86_64__
  EXPECT_TRUE(state_.remarks[0].contains("rdtsc"));
#if !__has_feature(address_sanitizer)
  EXPECT_TRUE(state_.remarks[0].contains("by a system call of its own"));
#endif
#endif
  const std::set<std::string> code = TakeMappedCode();
  EXPECT_TRUE(code.contains(fs::canonical(SIMULATED_CASES)));
  for (const std::string& path : code) EXPECT_FALSE(path.contains("libcsnake_") || path.ends_with("unpacked")) << path;
}

TEST_F(Simulated, ASetupThatCannotFollowIsNotTakenForItsServer) {
  const auto started = Start(R"(
    servers: [{name: a, setup: [./cases, own], run: [./cases, clocks]}]
    run: [sleep, "99"]
)");
  ASSERT_FALSE(started);
  EXPECT_TRUE(started.error().message.contains(" in the setup of server a keeps real time")) << started.error().message;
}

#ifdef FAKE_STATIC_SYSTEM
TEST_F(Simulated, AStaticServerIsNoOutsider) {
  const auto started =
      Start("\n    servers: [{name: a, run: [sh, -c, 'sleep 1; exec " FAKE_STATIC_SYSTEM R"( --listen {port:a}']}]
    run: [sh, -c, "sleep 2; ./cases connect {port:a}; sleep 99"]
)");
  ASSERT_TRUE(started) << started.error().message;
  Watch(3 * kSecond);
  EXPECT_TRUE(state_.keeps_real_time.ends_with("it is linked statically")) << state_.keeps_real_time;
}
#endif

TEST(TablePacer, SlowReadingsTakeLittleOfALongWaitAndAtMostDoubleAShortOne) {
  constexpr int64_t kReadingNs = kSecond / 10, kStepNs = kSecond / 1000;
  TablePacer pacer;
  int64_t reading_ns = 0;
  for (int64_t now_ns = 0; now_ns < 60 * kSecond; now_ns += kStepNs) {
    if (!pacer.IsDue(now_ns)) continue;
    pacer.NoteOwed(now_ns, now_ns + kReadingNs);
    now_ns += kReadingNs;
    reading_ns += kReadingNs;
    EXPECT_TRUE(pacer.IsDue(2 * now_ns));
  }
  EXPECT_LT(reading_ns, 6 * kSecond);
}

TEST(AwaitingResend, AWatchedSocketAwaitsItsOwnTimerOrThatOfItsPeer) {
  constexpr std::string_view kTable =
      R"(  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
   0: 0100007F:A001 0100007F:1F90 02 00000001:00000000 01:00000064 00000000     0        0 11 2
   1: 0100007F:A002 0100007F:1F90 01 00000500:00000000 01:00000014 00000001     0        0 12 2
   2: 0100007F:A003 0100007F:1F90 01 00000500:00000000 04:00000014 00000000     0        0 13 2
   0: 0000000000000000FFFF00000100007F:1F90 0000000000000000FFFF00000100007F:A002 01 00000000:00000000 00:00000000 00000000 0 0 22 1
   1: 0000000000000000FFFF00000100007F:1F90 0000000000000000FFFF00000100007F:A003 01 00000000:00000500 02:00000100 00000000 0 0 23 1
)";
  EXPECT_EQ(AwaitingResend(kTable, {11, 22, 23, 99}), (std::set<uint64_t>{11, 22}));
}

TEST(SystemThreads, ThreadsThatHaveEndedAreForgottenThoughTheSystemIsNeverIdle) {
  SystemThreads threads = SystemThreads::Make().value();
  threads.AddSupervisor(getpid());
  for (int started = 0; started < 200; ++started)
    std::thread([&] {
      threads.Discover();
      EXPECT_NE(threads.Find(gettid()), nullptr);
    }).join();
  EXPECT_LT(threads.all().size(), 50U);
}

}  // namespace
}  // namespace csnake::runner
