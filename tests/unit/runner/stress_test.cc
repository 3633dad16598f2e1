// Each kind of stress on both clocks, measured by the rounds that a server prints. No server runs as root.
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <memory>
#include <string>

#include "config/soaks/find_event.h"
#include "model/runs/activity.h"
#include "runner/system/links.h"
#include "runner/system/soak.h"

namespace csnake::runner {
namespace {

namespace fs = std::filesystem;
using model::Activity;
using model::Clock;

constexpr int64_t kMs = 1'000'000;

class Stressed : public testing::TestWithParam<Clock> {
 protected:
  Stressed() : home_(fs::path(testing::TempDir()) / ("csnake-stress-" + std::to_string(getpid()))) {
    fs::create_directories(home_);
    fs::copy_file(STRESSED, home_ / "work");
    directories_ = std::move(RunDirectories::Make(home_.string()).value());
  }
  ~Stressed() override {
    system_.reset();
    directories_.reset();
    fs::remove_all(home_);
  }

  void Start(const std::string& a, const std::string& b, const Relaying& relaying = {}) {
    std::ofstream(home_ / "csnake.yml") << "version: 1\nsoaks:\n- name: s\n  run: [sleep, '9999']\n"
                                        << "  events: [{name: stall, stall_disk: b}]\n  servers:\n"
                                        << "  - {name: a, user: nobody, " << a << "}\n"
                                        << "  - {name: b, user: nobody, after: a, " << b << "}\n";
    config::Sources sources;
    sources.directory = home_;
    config_ = config::Load(sources).value();
    auto started = StartSoak(config_, config_.soaks.at(0), {"s", {}}, *directories_, kNeverStop, GetParam(), relaying);
    if (!started) ADD_FAILURE() << started.error().message;
    system_ = std::move(started).value();
    state_ = system_->Now().value();
    AwaitRounds("b", 2);
  }
  void StartTalk(bool has_relay) {
    Start("run: [./work, answer, '{port:a}'], ready: {port: a}", "run: [./work, ask, '{port:a}']", {has_relay});
  }
  uint64_t Count(Activity activity, std::string_view server) const {
    return store::CountOf(state_.counts, {0, model::FaultOf(activity, server).site, 0}).value_or(0);
  }
  uint64_t Rounds(const char* server) const { return Count(Activity::kLogLine, server); }
  void Await(const auto& holds) {
    for (const int64_t end_ns = state_.at_ns + 60'000 * kMs; !holds(); state_ = system_->Now().value()) {
      ASSERT_LT(state_.at_ns, end_ns) << system_->Output();
      system_->RestUntil(state_.at_ns + 50 * kMs);
    }
  }
  void AwaitRounds(const char* server, uint64_t more) {
    Await([&, goal = Rounds(server) + more] { return Rounds(server) >= goal; });
  }
  // A busy machine may make fewer rounds in real time, but never more.
  void ExpectRoundsOf(double each_ms, Activity activity, std::string_view server, int64_t cost_ns) {
    system_->SetCost(model::FaultOf(activity, server).site, cost_ns, 0);
    AwaitRounds("b", 1);
    const uint64_t before = Rounds("b");
    const int64_t begin_ns = state_.at_ns;
    AwaitRounds("b", GetParam() == Clock::kSimulated ? 30 : 4);
    const auto rounds = static_cast<double>(Rounds("b") - before);
    const double expected = static_cast<double>(state_.at_ns - begin_ns) / kMs / each_ms;
    EXPECT_LE(rounds, 1.1 * expected + 2);
    EXPECT_GE(rounds, GetParam() == Clock::kSimulated ? 0.8 * expected : 0);
    EXPECT_GT(system_->Paid(), 0);
  }
  // Server b stands until the end of the event, and server a goes on.
  void ExpectHeldBy(const char* name) {
    const config::SoakEvent& event = *config::FindEvent(config_.soaks.at(0), name);
    ASSERT_TRUE(system_->Begin(event));
    Await([&] { return system_->EffectOf(event).count > 0U; });
    AwaitRounds("a", 2);
    const uint64_t before = Rounds("b");
    AwaitRounds("a", 20);
    EXPECT_EQ(Rounds("b"), before);
    ASSERT_TRUE(system_->Finish(event));
    AwaitRounds("b", 1);
  }

  const std::string syncs_ = "run: [./work, sync, '{dir}/file']";
  fs::path home_;
  config::Config config_;
  std::unique_ptr<RunDirectories> directories_;
  std::unique_ptr<Soak> system_;
  SoakState state_;
};

TEST_P(Stressed, ByANarrowLink) {
  if (!WhyNoRelay().empty()) GTEST_SKIP() << WhyNoRelay();
  StartTalk(true);
  ExpectRoundsOf(110, Activity::kBandwidth, "a", 10 * kMs);
}

TEST_P(Stressed, ByAJointStressThroughItsParts) {
  if (!WhyNoRelay().empty()) GTEST_SKIP() << WhyNoRelay();
  StartTalk(true);
  ExpectRoundsOf(110, Activity::kTransfer, "a", 10 * kMs);
}

TEST_P(Stressed, ByADelayOfAllLinks) {
  if (!WhyNoRelay().empty()) GTEST_SKIP() << WhyNoRelay();
  StartTalk(true);
  ExpectRoundsOf(110, Activity::kDelay, model::kAllServers, 50 * kMs);
}

TEST_P(Stressed, WithoutARelayLinksAreCountedAndNothingIsPaid) {
  StartTalk(false);
  system_->SetCost(model::FaultOf(Activity::kBandwidth, "a").site, 1000 * kMs, 0);
  AwaitRounds("b", 5);
  Await([&, least = 10 * Rounds("b")] { return Count(Activity::kBandwidth, "a") >= least; });
  EXPECT_GE(Count(Activity::kBandwidth, model::kAllServers), Count(Activity::kBandwidth, "a"));
  EXPECT_EQ(system_->Paid(), 0);
}

TEST_P(Stressed, ByASlowProcessorWhichEndsNoPause) {
  Start("run: [sh, -c, 'while sleep 0.01; do echo .; done']", "run: [./work, compute]");
  ExpectRoundsOf(80, Activity::kProcessor, "b", 7 * kMs);
  ExpectHeldBy("pause b");
}

TEST_P(Stressed, ByASlowProcessorInNewProcessesToo) {
  // In real time on a busy machine, a process of three rounds may end before it is stopped.
  const std::string rounds = GetParam() == Clock::kReal ? "15" : "3";
  Start("run: [sleep, 600]", "run: [sh, -c, 'while :; do ./work compute | head -n " + rounds + "; done']");
  system_->SetCost(model::FaultOf(Activity::kProcessor, "b").site, 19 * kMs, 0);
  const uint64_t before = Rounds("b");
  const int64_t begin_ns = state_.at_ns;
  AwaitRounds("b", 60);  // At least half of the rounds are slowed. A busy machine lets a few processes in a row escape.
  EXPECT_LE(Rounds("b") - before, 30 + ((state_.at_ns - begin_ns) / (150 * kMs)));
}

TEST_P(Stressed, BySlowSyncsOfAll) {
  Start(syncs_, syncs_);
  const int64_t cost_ms = GetParam() == Clock::kSimulated ? 500 : 80;  // The true disk takes its time too.
  ExpectRoundsOf(static_cast<double>(cost_ms), Activity::kSync, model::kAllServers, cost_ms * kMs);
}

TEST_P(Stressed, ByTheDiskOfTheRelayWhereTheLibraryIsMissing) {
  if (!WhyNoRelay().empty()) GTEST_SKIP() << WhyNoRelay();
  Start(syncs_, syncs_ + ", env: {CSNAKE_ACTIVITY: ''}", {.disks = {"b"}});
  ExpectHeldBy("stall");
  const int64_t cost_ms = GetParam() == Clock::kSimulated ? 500 : 80;
  ExpectRoundsOf(static_cast<double>(cost_ms), Activity::kSync, "b", cost_ms * kMs);
  EXPECT_GT(Count(Activity::kSync, "b"), 0);
}

INSTANTIATE_TEST_SUITE_P(Clocks, Stressed, testing::Values(Clock::kReal, Clock::kSimulated),
                         [](const auto& one) { return std::string(model::ToName(one.param)); });

}  // namespace
}  // namespace csnake::runner
