// Faster clocks: the library in single programs, who gets it in a soak, and who is found to keep real time.
#include "runner/system/soak_clocks.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <functional>
#include <iterator>
#include <map>
#include <memory>
#include <sstream>
#include <string>
#include <thread>
#include <vector>

#include "runner/process/process.h"
#include "runner/process/process_tree.h"
#include "runner/system/soak.h"

namespace csnake::runner {
namespace {

namespace fs = std::filesystem;
using std::chrono::steady_clock;
using std::chrono::system_clock;
using std::chrono_literals::operator""ms;
using std::chrono_literals::operator""s;
using std::chrono_literals::operator""h;

constexpr int64_t kHalfAMinuteNs = 30'000'000'000;  // A wait of a minute that stays real exceeds it.
constexpr int64_t kFastMinuteNs = 60'000'000;       // In real time, at factor 1,000.

int64_t NowNs() { return std::chrono::nanoseconds(steady_clock::now().time_since_epoch()).count(); }

// The project's folder has the programs `fake` and `waits`.
class Clocks : public testing::Test {
 protected:
  Clocks() : home_(fs::path(testing::TempDir()) / ("csnake-clocks-" + std::to_string(getpid()))) {
    fs::create_directories(home_);
    fs::copy_file(FAKE_SYSTEM, home_ / "fake");
    fs::create_symlink(TIMED_WAITS, home_ / "waits");
    directories_ = std::move(RunDirectories::Make(home_.string()).value());
  }
  ~Clocks() override {
    system_.reset();
    directories_.reset();
    fs::remove_all(home_);
  }

  Command CommandOf(const std::vector<std::string>& words) const {
    return {words, TargetEnvironment(), home_, home_ / "output", kHalfAMinuteNs};
  }
  // What it prints, and how it ends unless that is with 0.
  std::string RunFast(const std::vector<std::string>& words) const {
    Command command = CommandOf(words);
    FastClocks::Make(1000, home_).value().GiveTo(command);
    const Exit exit = Execute(command, kNeverStop).value();
    return TailOf(command.output, 1 << 16) + (exit.ending == model::Ending::kPassed ? "" : "wrong: " + ToText(exit));
  }
  testing::AssertionResult Start(int factor, const std::string& soak) {
    std::ofstream(home_ / "csnake.yml") << "version: 1\nsoaks:\n  - name: s" << soak;
    config::Sources sources;
    sources.directory = home_;
    const auto loaded = config::Load(sources);
    if (!loaded) return testing::AssertionFailure() << loaded.error().message;
    config_ = *loaded;
    model::SoakSetup setup = SetupsOf(config_.soaks.at(0)).at(0);
    setup.condition.clock_factor = factor;
    auto started = StartSoak(config_, config_.soaks.at(0), setup, *directories_);
    if (!started) return testing::AssertionFailure() << started.error().message;
    system_ = *std::move(started);
    return testing::AssertionSuccess();
  }
  bool Await(const std::function<bool()>& holds) {
    for (const auto end = steady_clock::now() + 30s; steady_clock::now() < end; std::this_thread::sleep_for(10ms)) {
      state_ = system_->Now().value();
      if (holds()) return true;
    }
    return false;
  }
  bool Prints(const std::string& text) {
    return Await([&] { return system_->Output().contains(text); });
  }
  std::string WhoKeepsRealTime() {
    Await([&] { return !state_.keeps_real_time.empty(); });
    return state_.keeps_real_time;
  }
  bool Make(const std::string& name) {
    const auto event = std::ranges::find(config_.soaks.at(0).events, name, &config::SoakEvent::name);
    return system_->Begin(*event) && system_->Finish(*event);
  }
  // The file `said` has lines of a name and a number.
  std::multimap<std::string, double> Said() const {
    std::multimap<std::string, double> said;
    std::ifstream in(home_ / "said");
    std::string name;
    for (double number = 0; in >> name >> number;) said.emplace(name, number);
    return said;
  }

  fs::path home_;
  config::Config config_;
  std::unique_ptr<RunDirectories> directories_;
  std::unique_ptr<Soak> system_;
  SoakState state_;
};

TEST_F(Clocks, EachWaitOfAMinuteEndsSoonAndIsAMinuteForTheProgram) {
  const std::string output = RunFast({"./waits", "waits"});
  EXPECT_TRUE(output.contains("good: futex\n") && !output.contains("wrong")) << output;
}

TEST_F(Clocks, ClocksAndTimesThatAreLeftAreTheProgramsOwn) { EXPECT_EQ(RunFast({"./waits", "rest"}), ""); }

TEST_F(Clocks, AProcessThatStartsLaterHasTheSameEpoch) {
  std::istringstream said(RunFast({"sh", "-c", "date +%s; sleep 60; date +%s"}));
  const std::vector<int64_t> seconds{std::istream_iterator<int64_t>(said), {}};
  ASSERT_EQ(seconds.size(), 2U);
  EXPECT_GE(seconds[1] - seconds[0], 60);
}

TEST_F(Clocks, TheUsersPreloadedLibrariesComeFirst) {
  Command command{.arguments = {}, .environment = {"LD_PRELOAD=a.so b.so"}, .directory = "", .output = ""};
  FastClocks::Make(1, home_).value().GiveTo(command);
  EXPECT_EQ(command.environment, std::vector<std::string>{"LD_PRELOAD=a.so b.so"});
  FastClocks::Make(3, home_).value().GiveTo(command);
  EXPECT_TRUE(command.environment.at(0).starts_with("LD_PRELOAD=a.so b.so:/")) << command.environment.at(0);
}

TEST_F(Clocks, BadFactorsAreRefused) {
  for (const int factor : {-1, 0, 1001})
    EXPECT_EQ(FastClocks::Make(factor, home_).error().code, model::Code::kInvalidArgument);
  for (const std::string value : {"", "30", "30:", "0:5", "30:5x", "99999999999999999999:5"})
    EXPECT_TRUE(RunFast({"env", "CSNAKE_CLOCKS=" + value, "true"}).ends_with("this process ends.\nwrong: exit 70"))
        << value;
}

TEST_F(Clocks, ServersAndEventsAreFastAndTheRestIsReal) {
  std::ofstream(home_ / "say") << "echo $1 $(date +%s) >>said";
  ASSERT_TRUE(Start(1000, R"(
    servers:
      - name: a
        setup: [sh, -c, "sleep 60; sh say fast"]
        run: [sh, -c, "sh say fast; touch {dir}/up; exec ./waits hooks"]
        ready: {run: [sh, -c, "test -e {dir}/up && sh say real"]}
    setup: [sh, say, real]
    health: {run: [sh, -c, "sh say real; echo 1"]}
    events: [{name: command, run: [sh, say, fast]}]
    run: [sh, -c, "sh say real; exec ./fake"])"));
  ASSERT_TRUE(Await([&] { return state_.processes.size() == 2 && state_.health; }));
  ASSERT_TRUE(Make("command") && Make("restart a"));
  ASSERT_TRUE(Await(
      [&] { return state_.processes.size() == 3 && state_.starting_servers.empty() && Said().count("fast") == 4; }));
  EXPECT_EQ(state_.keeps_real_time, "");
  EXPECT_EQ(state_.processes.back().clock_factor, 1000);
  const auto said = Said();
  const auto now = static_cast<double>(system_clock::to_time_t(system_clock::now()));
  EXPECT_GE(said.count("real"), 5U);
  for (const auto& [kind, seconds] : said) EXPECT_EQ(kind, seconds > now ? "fast" : "real");
}

TEST_F(Clocks, AProgramThatAnEventRestartsStaysFast) {
  ASSERT_TRUE(Start(3, R"(
    events: [{name: again, restart: fake}]
    run: [sh, -c, "./fake; sleep 999"])"));
  ASSERT_TRUE(Await([&] { return state_.processes.size() == 1; }) && Make("again"));
  ASSERT_TRUE(Await([&] { return state_.processes.size() == 2; }));
  EXPECT_EQ(state_.processes[1].clock_factor, 3);
}

TEST_F(Clocks, AStallIsReal) {
  ASSERT_TRUE(Start(1000, "\n    run: [./waits, hooks]"));
  const int64_t begin_ns = NowNs();
  const model::Dose dose{.delay_ns = kFastMinuteNs, .total_ns = kFastMinuteNs};
  const int number = system_->Arm({.fault = {model::SiteId{1}}, .dose = dose}).value();
  ASSERT_TRUE(system_->Arm({.fault = {model::SiteId{2}}, .dose = dose}));
  EXPECT_TRUE(Prints("the loop took a minute") && Prints("the coroutine owes a minute")) << system_->Output();
  EXPECT_GE(system_->MadeOf(number).first_ns, begin_ns);
  EXPECT_LE(system_->MadeOf(number).first_ns, NowNs());
}

TEST_F(Clocks, ACostIsRealAndAKnockOutLastsUntilItsRealEnd) {
  ASSERT_TRUE(Start(1000, "\n    run: [./waits, hooks]"));
  system_->SetCost(model::SiteId{1}, kFastMinuteNs, 0);
  const std::vector<model::Fault> held{{model::SiteId{3}}};
  ASSERT_TRUE(system_->Hold(held, NowNs() + std::chrono::nanoseconds(1h).count()));
  EXPECT_TRUE(Prints("the loop took a minute") && Prints("the wait is 900 hours longer")) << system_->Output();
}

// A busy machine can only lower the rate of the counter, which is 100 a real second.
TEST_F(Clocks, HealthIsPerSecondOfTheLoadsClock) {
  ASSERT_TRUE(Start(100, R"(
    health: {counter: "done: {number}"}
    run: [sh, -c, "i=0; while sleep 5; do i=$((i+5)); echo done: $i; done"])"));
  ASSERT_TRUE(Await([&] { return state_.health.has_value(); }));
  EXPECT_TRUE(*state_.health > 0 && *state_.health < 5) << *state_.health;
  system_.reset();
  ASSERT_TRUE(Start(100, R"(
    health: "ops/s: {number}"
    run: [sh, -c, "while sleep 5; do echo ops/s: 7; done"])"));
  ASSERT_TRUE(Await([&] { return state_.health.has_value(); }));
  EXPECT_EQ(state_.health, 7);
}

TEST_F(Clocks, AnEmptiedEnvironmentIsFound) {
  ASSERT_TRUE(Start(3, "\n    run: [env, -i, ./fake]"));
  EXPECT_EQ(WhoKeepsRealTime(),
            "fake keeps real time, because LD_PRELOAD or CSNAKE_CLOCKS was taken out of its environment");
}

TEST_F(Clocks, AServerWithoutHooksIsFoundToo) {
  ASSERT_TRUE(Start(3, R"(
    servers: [{name: a, run: [env, -u, LD_PRELOAD, sleep, "999"]}]
    run: [tail, -f, /dev/null])"));
  EXPECT_TRUE(WhoKeepsRealTime().contains("/sleep keeps real time, because LD_PRELOAD")) << state_.keeps_real_time;
}

#ifdef FAKE_STATIC_SYSTEM
TEST_F(Clocks, AStaticProgramIsFound) {
  ASSERT_TRUE(Start(3, "\n    run: [" FAKE_STATIC_SYSTEM "]"));
  EXPECT_EQ(WhoKeepsRealTime(), FAKE_STATIC_SYSTEM " keeps real time, because it is linked statically");
}
#endif

TEST_F(Clocks, IoUringIsFound) {
  ASSERT_TRUE(Start(3, "\n    run: [./waits, ring]"));
  Await([&] { return !state_.running || !state_.keeps_real_time.empty(); });
  if (!state_.running) GTEST_SKIP() << "this machine permits no io_uring";
  EXPECT_TRUE(state_.keeps_real_time.contains("timed_waits keeps real time, because it uses io_uring"));
}

TEST_F(Clocks, OldRuntimesAndSetUidProgramsAreNamed) {
  Process process = Process::Start(CommandOf({"sleep", "999"})).value();
  ASSERT_TRUE(process.AwaitStart());
  ProcessTree tree;
  tree.AddSupervisor(process.supervisor());
  const auto judge = [&](int factor_in_spool) {
    SoakState state;
    state.processes.push_back(
        {.pid = tree.Find().at(0), .order = 1, .program = home_ / "fake", .clock_factor = factor_in_spool});
    ClockWatch(3, home_, tree, [](pid_t) { return false; }).Look(state, true);
    return state.keeps_real_time;
  };
  fs::permissions(home_ / "fake", fs::perms::set_uid, fs::perm_options::add);
  EXPECT_EQ(judge(3), "");
  EXPECT_TRUE(judge(0).contains("built by an older csnake-cc")) << judge(0);
  EXPECT_TRUE(judge(1).contains("it is set-uid")) << judge(1);
}

TEST_F(Clocks, TheAddressSanitizerIsToldToBearTheLibraryAndKeepsItsOptions) {
  Command command = CommandOf({"true"});
  SetVariable(command.environment, "ASAN_OPTIONS=detect_leaks=0");
  FastClocks::Make(3, home_).value().GiveTo(command);
  EXPECT_EQ(std::ranges::count(command.environment, "ASAN_OPTIONS=verify_asan_link_order=0:detect_leaks=0"), 1);
}

}  // namespace
}  // namespace csnake::runner
