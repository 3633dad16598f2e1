#include "campaign/strikes/struck_test.h"

#include <algorithm>
#include <future>
#include <utility>

#include "campaign/strikes/conditions.h"
#include "fca/strikes/explain.h"
#include "runner/intercept/keeper/own_clocks.h"
#include "runner/tests/test_network.h"

namespace csnake::campaign {
namespace {

using model::Code;
using model::Fail;
using model::HeldWatch;
using model::Result;
using model::StrikeOutcome;

constexpr int kFailuresToConfirm = 3, kControlsToConfirm = 3, kPatientRuns = 2;
constexpr int kRepeatsForEachFailure = 3;  // A race need not be won each time.
constexpr int64_t kSlowerThanBaseline = 3;

std::unexpected<model::Error> CutOff() {
  return Fail(Code::kInterrupted, "interrupted; the same command continues where it was");
}

// Timers on such a clock lag behind simulated time, so a retry may miss its deadline only there. A strike has no second clock
// to compare with, and many strikes share a core in real time.
std::string OwnClockIn(const runner::StrikeRun& run) {
  for (const std::string& path : run.modules)
    if (std::string clock = runner::OwnClockOf(path, path); !clock.empty()) return clock;
  return "";
}

// Empty: this run in simulated time will do.
std::string WhyRealTime(const Result<runner::StrikeRun>& run) {
  if (!run) return run.error().message;
  if (run->is_cut_off) return "";
  if (!run->needs_real_time.empty()) return run->needs_real_time;
  return run->watch.has_passed || run->has_timed_out ? OwnClockIn(*run) : "it fails in simulated time";
}

Result<runner::StrikeRun> RunBaseline(const StrikeSetting& setting, const runner::Target& target,
                                      runner::Instant give_up, const TestUnderStrikes::OnRealTime& on_real_time) {
  const config::Config& config = setting.config;
  runner::StrikeRequest request{.target = &target,
                                .clock = config.clock == "real" ? model::Clock::kReal : model::Clock::kSimulated,
                                .limit_ns = config.timeout_max_ns,
                                .end_by = std::min(give_up, setting.end_by)};
  auto run = runner::RunStrike(config, request, setting.directories, setting.stop);
  const std::string why = config.clock == "auto" ? WhyRealTime(run) : "";
  if (why.empty()) return run;
  request.clock = model::Clock::kReal;
  run = runner::RunStrike(config, request, setting.directories, setting.stop);
  if (run && (run->watch.has_passed || run->is_cut_off)) on_real_time(why);
  return run;
}

// It has no line number and no name of a node, so it lasts from one build and one campaign to the next.
std::string FingerprintOfFailure(const model::Diagnosis& diagnosis) {
  uint64_t hash = model::HashMix(model::Hash("csnake-strike-1"), std::to_underlying(diagnosis.shape));
  if (const model::Step* fails = diagnosis.FailingStep()) hash = model::Hash(fails->text, hash);
  if (!diagnosis.functions.empty()) hash = model::Hash(diagnosis.functions.front().stack.front().function, hash);
  return model::ToHex(hash);
}

}  // namespace

TestUnderStrikes::TestUnderStrikes(const StrikeSetting& setting, runner::Target target,
                                   const runner::StrikeRun& baseline)
    : setting_(setting),
      target_(std::move(target)),
      clock_(baseline.watch.clock),
      length_ns_(std::max<int64_t>(1, baseline.watch.bounds_ns.back() - baseline.watch.begin_ns)),
      real_ns_(baseline.watch.real_ns),
      servers_(static_cast<size_t>(std::ranges::count(baseline.watch.processes, false, &model::TestProcess::is_fork))),
      steps_(fca::StepsOfBaseline(baseline.watch)),
      modules_(baseline.modules),
      residents_(baseline.residents),
      healthy_(baseline.watch) {}

Result<std::unique_ptr<TestUnderStrikes>> TestUnderStrikes::Begin(const StrikeSetting& setting, runner::Target target,
                                                                  runner::Instant give_up,
                                                                  const OnRealTime& on_real_time) {
  const auto baseline = RunBaseline(setting, target, give_up, on_real_time);
  if (!baseline) return std::unexpected(baseline.error());
  if (baseline->is_cut_off) return CutOff();
  if (!baseline->needs_real_time.empty()) return Fail(Code::kUnavailable, baseline->needs_real_time);
  if (baseline->has_timed_out) return Fail(Code::kRedTests, "it does not end within run.timeout.max");
  if (!baseline->watch.has_passed) return Fail(Code::kRedTests, "it fails or skips itself without any event");
  if (baseline->watch.counts.empty())
    return Fail(Code::kNothingToTest, "none of its programs counts branches; build them with this release's csnake-cc");
  std::unique_ptr<TestUnderStrikes> test(new TestUnderStrikes(setting, std::move(target), *baseline));
  const std::vector<fca::RareStep>& steps = test->steps_.steps;
  if (steps.empty()) return test;
  // A late step has all servers running, and so shows their timers.
  const model::Strike control{runner::NameOf(test->target_), {{.point = steps[steps.size() * 2 / 3].begin}}};
  const auto watch = test->Run(control);
  if (!watch) return std::unexpected(watch.error());
  test->AddControl(control, *watch);
  return test;
}

Result<HeldWatch> TestUnderStrikes::Run(const model::Strike& strike, std::function<bool(const HeldWatch&)> goes_on,
                                        bool is_patient) {
  const runner::StrikeRequest request{
      .target = &target_,
      .events = strike.events,
      .clock = clock_,
      .residents = residents_,
      .limit_ns = std::max(setting_.config.timeout_min_ns, kSlowerThanBaseline * length_ns_),
      .is_patient = is_patient,
      .end_by = setting_.end_by,
      .goes_on = std::move(goes_on)};
  std::unique_lock alone(network_, std::defer_lock);
  if (!runner::HasOwnNetwork(target_.workload)) alone.lock();
  auto run = runner::RunStrike(setting_.config, request, setting_.directories, setting_.stop);
  if (!run) return std::unexpected(run.error());
  if (run->is_cut_off) return CutOff();
  // Neither a wrong clock nor a missing count may pass for a difference.
  if (!run->needs_real_time.empty() || run->is_full) return HeldWatch{.clock = clock_};
  return std::move(run->watch);
}

// In real time a watch mostly waits.
Result<std::vector<HeldWatch>> TestUnderStrikes::RunAll(std::span<const model::Strike> strikes) {
  const bool at_once = clock_ == model::Clock::kReal && setting_.config.jobs != 1;
  std::vector<std::future<Result<HeldWatch>>> runs;
  for (const model::Strike& strike : strikes)
    runs.push_back(std::async(at_once ? std::launch::async : std::launch::deferred, [&] { return Run(strike); }));
  std::vector<HeldWatch> watches;
  for (auto& run : runs) {
    auto watch = run.get();
    if (!watch) return std::unexpected(watch.error());
    watches.push_back(*std::move(watch));
  }
  return watches;
}

void TestUnderStrikes::AddControl(const model::Strike& control, const HeldWatch& watch) {
  if (watch.state == HeldWatch::State::kNotMade) return;
  const std::scoped_lock lock(mutex_);
  controls_[control].push_back(fca::BehaviourOf(watch));
  if (control.events.size() > 1) return;  // It has had a first event, so it need not be healthy.
  healthy_.AddControl(watch);
  if (complaint_.empty()) complaint_ = fca::ComplaintOf(watch, servers_);
}

fca::StrikeVerdict TestUnderStrikes::Judge(const model::Strike& strike, const HeldWatch& watch) const {
  if (watch.state == HeldWatch::State::kNotMade) return {.outcome = StrikeOutcome::kNotMade};
  const std::scoped_lock lock(mutex_);
  const auto controls = controls_.find(ControlOf(strike));
  if (controls == controls_.end()) return {.outcome = StrikeOutcome::kUndecided};
  return fca::JudgeStrike(strike, watch, controls->second, healthy_);
}

Result<MadeStrike> TestUnderStrikes::Make(const model::Strike& strike, std::span<const fca::Outcomes> known) {
  std::optional<fca::StrikeVerdict> early;
  auto watch = Run(strike, [&](const HeldWatch& so_far) {
    const fca::Behaviour behaviour = fca::BehaviourOf(so_far);
    const std::scoped_lock lock(mutex_);
    const fca::Outcomes unusual = fca::Without(behaviour.latest, healthy_.usual());
    if (healthy_.IsLikeControl(behaviour))
      early.emplace();
    else if (std::ranges::any_of(known, [&](const fca::Outcomes& signs) { return fca::HaveSameSigns(signs, unusual); }))
      early = {.outcome = StrikeOutcome::kRepeats, .signs = unusual};
    return !early;
  });
  if (!watch) return std::unexpected(watch.error());
  if (watch->state != HeldWatch::State::kHeld && watch->has_passed) early.emplace();
  if (watch->state == HeldWatch::State::kEnded && !early) early = {.outcome = StrikeOutcome::kUndecided};
  if (watch->state == HeldWatch::State::kNotMade || fca::HasFlawedCrash(*watch, false)) early.reset();
  const model::Strike control = ControlOf(strike);
  const auto has_control = [&] {
    const std::scoped_lock lock(mutex_);
    return controls_.contains(control);
  };
  if (!early && watch->state != HeldWatch::State::kNotMade && !has_control()) {
    const auto compared = Run(control);
    if (!compared) return std::unexpected(compared.error());
    AddControl(control, *compared);
  }
  MadeStrike made{.result = {.strike = strike, .clock = clock_}, .verdict = early ? *early : Judge(strike, *watch)};
  made.result.outcome = made.verdict.outcome;
  made.watch = *std::move(watch);
  if (made.result.outcome != StrikeOutcome::kRecovered || made.watch.state != HeldWatch::State::kHeld) return made;
  const std::scoped_lock lock(mutex_);
  made.recovery = fca::StepsOfRecovery(made.watch, healthy_);
  healthy_.AddRecovery(made.watch);
  return made;
}

Result<std::optional<model::StrikeFinding>> TestUnderStrikes::Confirm(MadeStrike first,
                                                                      const model::Catalogue& catalogue) {
  const model::Strike& strike = first.result.strike;
  const auto fails = [&](const HeldWatch& watch) {
    const fca::StrikeVerdict verdict = Judge(strike, watch);
    return verdict.outcome == first.verdict.outcome && fca::HaveSameSigns(verdict.signs, first.verdict.signs);
  };
  std::vector<HeldWatch> watches;
  watches.push_back(std::move(first.watch));
  for (int failures = 1, asked = 0; failures < kFailuresToConfirm;) {
    if (asked >= kRepeatsForEachFailure * failures) return std::nullopt;
    auto more = RunAll(std::vector(clock_ == model::Clock::kReal ? kRepeatsForEachFailure : 1U, strike));
    if (!more) return std::unexpected(more.error());
    asked += static_cast<int>(more->size());
    failures += static_cast<int>(std::ranges::count_if(*more, fails));
    std::ranges::move(*more, std::back_inserter(watches));
  }
  // A busy server gets short windows, and a timeout may still end its loop.
  const auto is_long = [&](const HeldWatch& watch) {
    return watch.state != HeldWatch::State::kHeld || first.verdict.outcome == StrikeOutcome::kCrashed ||
           watch.bounds_ns.back() - watch.bounds_ns.front() >= runner::PatienceNs(setting_.config);
  };
  const auto has_lasted = [&](const HeldWatch& watch) { return fails(watch) && is_long(watch); };
  for (int asked = 0; std::ranges::none_of(watches, has_lasted); ++asked) {
    if (asked == kPatientRuns) return std::nullopt;
    auto watch = Run(strike, {}, true);
    if (!watch) return std::unexpected(watch.error());
    watches.push_back(*std::move(watch));
  }
  auto controls = RunAll(std::vector(kControlsToConfirm, ControlOf(strike)));
  if (!controls) return std::unexpected(controls.error());
  std::erase_if(*controls, [](const HeldWatch& one) { return one.state == HeldWatch::State::kNotMade; });
  for (const HeldWatch& control : *controls) AddControl(ControlOf(strike), control);
  std::erase_if(watches, [](const HeldWatch& one) { return one.state == HeldWatch::State::kNotMade; });
  const std::scoped_lock lock(mutex_);  // No further control may change a verdict from here on.
  const auto failures = static_cast<int>(std::ranges::count_if(watches, fails));
  const auto lasted = std::ranges::find_if(watches, has_lasted);
  if (failures < kFailuresToConfirm || lasted == watches.end() || controls->empty()) return std::nullopt;
  const HeldWatch& failed = *lasted;
  const fca::StrikeVerdict verdict = Judge(strike, failed);
  const auto compared = static_cast<int>(controls_.at(ControlOf(strike)).size());
  if (compared < kControlsToConfirm) return std::nullopt;
  model::Diagnosis diagnosis = fca::ExplainStrike(
      {failed, controls->front(), verdict, healthy_}, catalogue,
      [&](const std::string& file, int line) { return ConditionAt(setting_.config.root, file, line); });
  return model::StrikeFinding{.fingerprint = FingerprintOfFailure(diagnosis),
                              .strike = strike,
                              .outcome = verdict.outcome,
                              .signs = verdict.signs,
                              .with = failures,
                              .with_of = static_cast<int>(watches.size()),
                              .controls = compared,
                              .watched_ns = failed.bounds_ns.back() - failed.bounds_ns.front(),
                              .clock = clock_,
                              .diagnosis = std::move(diagnosis)};
}

std::vector<int64_t> TestUnderStrikes::TimersNs() const {
  const std::scoped_lock lock(mutex_);
  return healthy_.TimersNs();
}

std::string TestUnderStrikes::Complaint() const {
  const std::scoped_lock lock(mutex_);
  return complaint_;
}

int64_t TestUnderStrikes::RealNsUntil(const fca::RareStep& step) const {
  return static_cast<int64_t>(static_cast<double>(real_ns_) *
                              std::min(1.0, static_cast<double>(step.at_ns) / static_cast<double>(length_ns_)));
}

}  // namespace csnake::campaign
