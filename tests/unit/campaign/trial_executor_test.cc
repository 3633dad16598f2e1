// Trials in a simulated system: what is survived, what stays, what is damage, and what only looks like one of these.
#include "campaign/trial_executor.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "campaign/tuning.h"
#include "simulated_system.h"

namespace csnake::campaign {
namespace {

using model::Outcome;

const std::atomic<int> kGoOn{0};

class Trials {
 public:
  explicit Trials(SimulatedOptions options, uint64_t seed = 1)
      : world_(options, seed), executor_(config_, catalogue_, world_.World(), rates_, kGoOn) {}

  model::Trial Slow(double seconds, bool fresh = false) {
    return Make(
        {.fault = model::Fault{kServeLoop, model::Kind::kDelay}, .length_ns = static_cast<int64_t>(seconds * 1e9)},
        fresh);
  }
  model::Trial Nothing(double seconds = 0.6) { return Make({.length_ns = static_cast<int64_t>(seconds * 1e9)}, false); }
  model::Trial Make(const model::Trigger& trigger, bool fresh) {
    auto trial = executor_.Execute({.setup = {"steady", {}}, .trigger = trigger, .fresh = fresh});
    EXPECT_TRUE(trial) << (trial ? "" : trial.error().message);
    return trial ? *trial : model::Trial{};
  }
  std::vector<std::string> Notes() { return executor_.Learn({"steady", {}}).value().notes; }
  std::vector<std::string> TrialNotes() { return executor_.TakeNotes(); }
  int started() const { return world_.started(); }
  int64_t now_ns() const { return world_.now_ns(); }

 private:
  static config::Config Configured() {
    config::Config config;
    config.soaks.push_back({.name = "steady", .run = {"soak"}, .warmup_ns = kSecond});
    return config;
  }
  const config::Config config_ = Configured();
  const model::Catalogue catalogue_ = SimulatedCatalogue();
  SimulatedWorld world_;
  KnownRates rates_;
  SoakExecutor executor_;
};

// Three attempts, and the server also serves who gave up: overloaded once, it stays so.
constexpr SimulatedOptions kVulnerable{.requests = 500, .served = 900, .attempts = 3};

TEST(TrialExecutorTest, ASystemThatIsUnhealthyFromTheStartIsTold) {
  EXPECT_TRUE(Trials(kVulnerable).Notes().empty());
  const auto notes = Trials({.requests = 2000}).Notes();
  ASSERT_EQ(notes.size(), 1U);
  EXPECT_TRUE(notes.front().contains("unhealthy from the start"));
}

TEST(RateLogTest, ASoakThatFallsSilentHasNoHealth) {
  const model::Catalogue catalogue;
  RateLog log(catalogue);
  for (int64_t s = 1; s <= 8; ++s)
    log.Add({.at_ns = s * kSecond, .health = 50, .health_at_ns = std::min<int64_t>(s, 3) * kSecond});
  EXPECT_EQ(log.HealthAt(4), 50);
  EXPECT_EQ(log.HealthAt(7), 0);
}

TEST(TrialExecutorTest, TheLoopThatTakesMoreTimeComesBeforeOneThatGrewByMore) {
  std::vector<model::SiteId> loops;
  for (const model::Fault& fault : Trials(kVulnerable).Slow(2).persists)
    if (fault.kind == model::Kind::kDelay) loops.push_back(fault.site);
  EXPECT_EQ(loops, (std::vector{kServeLoop, kAskLoop})) << "asking triples, serving not even doubles";
}

TEST(TrialExecutorTest, ASystemThatTipsOverWhileItStartsIsStartedAgain) {
  SimulatedOptions options = kVulnerable;
  options.bad_start = 2;
  Trials trials(options);
  EXPECT_EQ(trials.Slow(2, true).outcome, Outcome::kStayed);
  EXPECT_EQ(trials.Slow(2, true).outcome, Outcome::kStayed) << "its outage was taken for its health";
  EXPECT_EQ(trials.started(), 3);
}

TEST(TrialExecutorTest, ASystemThatRanBeforeAndDoesNotStartIsStartedAgain) {
  Trials trials({.failed_start = 2});
  trials.Slow(0.6, true);
  EXPECT_EQ(trials.Slow(0.6, true).outcome, Outcome::kRecovered);
  EXPECT_EQ(trials.started(), 3);
}

TEST(TrialExecutorTest, AWatchEndsBeforeItsBeginningIsForgotten) {
  const model::Trial trial = Trials({.locks_out = true}).Slow(8, true);
  EXPECT_EQ(trial.outcome, Outcome::kDown);
  EXPECT_LT(trial.watched_ns + 8 * kSecond, static_cast<int64_t>(kLooksKept) * kLookNs);
}

TEST(JobsTest, RunJobsBoundsTheSystemsAndForcesNone) {
  const auto allowed = [](double cores, int most) {
    Jobs jobs(cores, most);
    jobs.Add({.cpu_ns = kSecond, .wall_ns = kSecond});
    return jobs.Allowed();
  };
  EXPECT_GT(allowed(64, 0), 2);
  EXPECT_EQ(allowed(64, 2), 2);
  EXPECT_EQ(allowed(0.5, 16), 1);
}

TEST(JobsTest, FewerSystemsRunWhileOutagesTakeTheProcessors) {
  Jobs jobs(8);
  EXPECT_EQ(jobs.Allowed(), 1);
  jobs.Add({.cpu_ns = 5 * kSecond, .wall_ns = 10 * kSecond});
  EXPECT_EQ(jobs.Allowed(), 9);
  for (int i = 0; i < 20; ++i) jobs.Add({.cpu_ns = 20 * kSecond, .wall_ns = 10 * kSecond});
  EXPECT_EQ(jobs.Allowed(), 2);
  for (int i = 0; i < 40; ++i) jobs.Add({.cpu_ns = 5 * kSecond, .wall_ns = 10 * kSecond});
  EXPECT_EQ(jobs.Allowed(), 9);
}

TEST(TrialExecutorTest, AControlIsWatchedAsLongAsTheSystemThatStayed) {
  Trials trials(kVulnerable);
  const model::Trial stayed = trials.Slow(1, true), control = trials.Make({.length_ns = kSecond}, true);
  EXPECT_EQ(control.outcome, Outcome::kRecovered);
  EXPECT_GE(10 * control.watched_ns, 9 * stayed.watched_ns);
}

TEST(TrialExecutorTest, ASystemWithoutRetriesRecovers) {
  Trials trials({.requests = 500, .served = 900});
  for (const double seconds : {0.1, 0.6, 2.0}) {
    const model::Trial trial = trials.Slow(seconds);
    EXPECT_EQ(trial.outcome, Outcome::kRecovered) << seconds << " " << trial.note;
    EXPECT_LT(trial.recovery_ns, static_cast<int64_t>(2.5 * seconds * 1e9));
  }
  EXPECT_EQ(trials.started(), 1) << "what recovers goes on running";
}

TEST(TrialExecutorTest, RetriesKeepALongSlowDownAliveAndSurviveAShortOne) {
  Trials trials(kVulnerable);
  EXPECT_EQ(trials.Slow(0.05).outcome, Outcome::kRecovered);
  const model::Trial stayed = trials.Slow(1);
  ASSERT_EQ(stayed.outcome, Outcome::kStayed) << stayed.note;
  ASSERT_FALSE(stayed.persists.empty());
  EXPECT_EQ(stayed.persists.front().site, kTimeoutError) << "errors come first";
  EXPECT_GE(stayed.course.rates.size(), 2U);
  EXPECT_EQ(trials.Slow(0.05).outcome, Outcome::kRecovered) << "in a new system";
  EXPECT_EQ(trials.started(), 2);
}

TEST(TrialExecutorTest, AConditionThatOnlyFailingSystemsReachTellsTheOutageWhenItIsHandled) {
  Trials trials(kVulnerable);
  const model::Trial trial = trials.Slow(2.0);
  ASSERT_EQ(trial.outcome, Outcome::kStayed) << trial.note;
  const auto persists = [&](model::SiteId site) {
    return std::ranges::count(trial.persists, site, &model::Fault::site);
  };
  EXPECT_EQ(persists(kAttemptsLimit), 1);
  EXPECT_EQ(persists(kRetryBranch), 0) << "it only leaves early";
}

TEST(TrialExecutorTest, RatesOfOneSystemAreKnownInTheNext) {
  Trials trials({.requests = 500, .served = 900});
  const int64_t begin = trials.now_ns();
  EXPECT_EQ(trials.Slow(0.1, true).outcome, Outcome::kRecovered);
  const int64_t first = trials.now_ns() - begin;
  EXPECT_EQ(trials.Slow(0.1, true).outcome, Outcome::kRecovered);
  EXPECT_EQ(trials.started(), 2);
  EXPECT_LT(trials.now_ns() - begin - first, first - kSecond) << "in virtual time";
}

TEST(TrialExecutorTest, ABacklogThatTakesItsTimeIsNoCascade) {
  // 2 s of requests wait, and only a tenth more can be served than comes: 20 s.
  Trials trials({.requests = 500, .served = 550, .timeout_s = 0.2});
  EXPECT_NE(trials.Slow(2, true).outcome, Outcome::kStayed);
}

TEST(TrialExecutorTest, ADeadlockIsDamageAndNoCascade) {
  Trials trials({.requests = 500, .served = 900, .breaks = true});
  const model::Trial trial = trials.Slow(0.6);
  EXPECT_EQ(trial.outcome, Outcome::kDown) << trial.note;
}

// A storm after a stall from look 60 to 66, in a loop that then turns until `last_turn`.
std::optional<Outcome> StormInWhichTheSlowedLoopStops(size_t last_turn) {
  const model::Catalogue catalogue = SimulatedCatalogue();
  RateLog log(catalogue);
  runner::SoakState state;
  for (size_t look = 0; look <= 200; ++look) {
    const auto add = [&](model::SiteId site, uint64_t count) { state.counts[{.process = 1, .site = site}] += count; };
    add(kJobLoop, look <= 60 || (look > 66 && look <= last_turn) ? 10 : 0);
    add(kTickLoop, 10);
    add(kAskLoop, look <= 60 ? 50 : 150);
    add(kTimeoutError, look <= 60 ? 0 : 100);
    state.at_ns += kLookNs;
    log.Add(state);
  }
  const Span quiet{0, 60};
  const auto slowed = std::ranges::find(log.faults(), kJobLoop, &model::Fault::site) - log.faults().begin();
  return Judge(log, Bands(log, std::span(&quiet, 1), 1),
               {.trigger_begin = 60, .trigger_end = 66, .now = 200, .slowed = static_cast<size_t>(slowed)})
      .outcome;
}

TEST(JudgeTest, ALoopThatTheOutageLeavesWithoutWorkIsNoLostWorker) {
  EXPECT_EQ(StormInWhichTheSlowedLoopStops(66), Outcome::kDown);
  EXPECT_EQ(StormInWhichTheSlowedLoopStops(80), Outcome::kStayed);
}

// Writers whose lease ended while the system was slow are refused for ever. Nobody has more to do for it.
TEST(TrialExecutorTest, ErrorsThatMakeNoWorkAreDamageAndNoCascade) {
  Trials trials({.requests = 500, .served = 900, .locks_out = true});
  const model::Trial trial = trials.Slow(0.6);
  EXPECT_EQ(trial.outcome, Outcome::kDown) << trial.note;
  EXPECT_NE(trial.note.find("more to do"), std::string::npos) << trial.note;
}

TEST(TrialExecutorTest, ASaturatedServerBelongsToItsOutage) {
  const model::Trial trial = Trials({.requests = 700, .served = 900, .attempts = 3}).Slow(2);
  EXPECT_EQ(std::ranges::count(trial.persists, kServeLoop, &model::Fault::site), 1);
}

TEST(TrialExecutorTest, ABufferThatHasFilledIsNoDamage) {
  const model::Trial trial = Trials({.trims = true}).Slow(0.6);
  EXPECT_EQ(trial.outcome, Outcome::kUndecided) << trial.note;
}

TEST(TrialExecutorTest, AServerThatDiesIsDamageAndNoCascade) {
  Trials trials({.requests = 500, .served = 900, .dies = true});
  const model::Trial trial = trials.Slow(0.6);
  EXPECT_EQ(trial.outcome, Outcome::kDown);
  EXPECT_NE(trial.note.find("server"), std::string::npos) << trial.note;
}

TEST(TrialExecutorTest, AnOutageWithPausesIsNoRecovery) {
  Trials trials({.requests = 300, .served = 900, .storm_period_s = 3});
  const model::Trial trial = trials.Slow(2.1, true);
  EXPECT_EQ(trial.outcome, Outcome::kStayed) << trial.note;
}

TEST(TrialExecutorTest, AFreshSystemWithoutATriggerIsWatchedAsLongAsOneThatStaysDown) {
  EXPECT_GE(Trials({}).Make({.length_ns = kSecond}, true).watched_ns, kFreshStayNs);
}

TEST(TrialExecutorTest, ASystemThatStandsStillIsToldAndTheTrialIsMadeInANewOne) {
  Trials trials({.freezes = true});
  trials.Notes();
  EXPECT_EQ(trials.Slow(0.6).outcome, Outcome::kRecovered);
  EXPECT_EQ(trials.started(), 2);
  const auto notes = trials.TrialNotes();
  ASSERT_EQ(notes.size(), 1U);
  EXPECT_TRUE(notes.front().contains("soak steady stood still"));
}

TEST(TrialExecutorTest, AFaultThatNobodyReachesIsNotMade) {
  Trials trials({});
  EXPECT_EQ(trials.Make({.fault = model::Fault{kJobLoop, model::Kind::kDelay}, .length_ns = kSecond}, false).outcome,
            Outcome::kNotMade);
}

// Of untriggered trials at most one in twenty may go to confirmation.
TEST(TrialExecutorTest, UntriggeredTrialsSeldomLookLikeOutages) {
  for (const auto& [options, name] : {std::pair(SimulatedOptions{.stray_errors = 0.5, .bursts = 0.3}, "noisy"),
                                      {SimulatedOptions{.drift = 0.001}, "growing"},
                                      {SimulatedOptions{.requests = 20, .served = 900, .stray_errors = 3}, "idle"}}) {
    Trials trials(options, 7);
    int stayed = 0;
    for (int i = 0; i < 200; ++i) stayed += trials.Nothing().outcome == Outcome::kStayed ? 1 : 0;
    EXPECT_LE(stayed, 10) << name;
    EXPECT_LE(trials.started(), 20) << name;
  }
}

TEST(TrialExecutorTest, ASurveyTellsWhatIsReachedAndHowOften) {
  const model::Catalogue catalogue = SimulatedCatalogue();
  config::Config config;
  config.soaks.push_back({.name = "steady", .run = {"soak"}});
  SimulatedWorld world({.requests = 400});
  KnownRates rates;
  SoakExecutor executor(config, catalogue, world.World(), rates, kGoOn);
  const auto survey = executor.Learn({"steady", {}});
  ASSERT_TRUE(survey);
  const Usage usage = executor.TakeUsage();
  EXPECT_NEAR(static_cast<double>(usage.cpu_ns) / static_cast<double>(usage.wall_ns), 0.1, 0.02);
  const auto serve = std::ranges::find(survey->reached, model::Fault{kServeLoop, model::Kind::kDelay}, &Reached::fault);
  ASSERT_NE(serve, survey->reached.end());
  EXPECT_NEAR(serve->per_second, 400, 40);
}

}  // namespace
}  // namespace csnake::campaign
