#include "soak/run/instance.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <ranges>
#include <utility>

#include "model/runs/activity.h"
#include "soak/diagnose/compare.h"
#include "soak/judge/judge.h"
#include "soak/judge/measures.h"
#include "soak/run/recorder.h"
#include "soak/tuning.h"

namespace csnake::soak {

using model::Result;

Result<std::unique_ptr<Instance>> Instance::Open(const config::Config& config, const World& world, Healthy& healthy,
                                                 const std::atomic<int>& stop, const model::TrialPlan& plan) {
  auto started = Recorder(config, world, healthy, stop).Open(plan);
  if (!started) return std::unexpected(started.error());
  std::unique_ptr<Instance> made(new Instance);
  made->started_ = *std::move(started);
  model::TrialRecord begun = BeginRecord(*made->started_, plan, healthy);
  begun.processors = world.processors;
  made->recording_ = std::make_unique<Recording>(*made->started_, std::move(begun), healthy, world);
  made->trigger_ns_ = made->now_ns();
  if (auto good = made->Checked(made->recording_->Trigger()); !good) return std::unexpected(good.error());
  made->watch_ns_ = made->now_ns();
  made->BeginWindow();
  return made;
}

Result<void> Instance::Checked(Result<void> good) const {
  for (const std::string* why : {&record().needs_real_time, &record().not_made, &record().shared, &record().spoiled})
    if (good && !why->empty()) return model::Fail(model::Code::kUnavailable, *why);
  return good;
}

void Instance::BeginWindow() { recording_->record().trigger_end = record().looks.size(); }

Result<model::Trial> Instance::Judge(const model::Window& window) {
  recording_->record().window = window;
  while (!Decide(record()))
    if (auto good = Checked(recording_->Watch()); !good) return std::unexpected(good.error());
  model::Trial trial = soak::Judge(record());
  if (trial.outcome == model::Outcome::kNotMade) return model::Fail(model::Code::kUnavailable, trial.note);
  return trial;
}

Result<void> Instance::Wait(int64_t length_ns) { return Checked(recording_->LookUntil(now_ns() + length_ns)); }

Result<void> Instance::Idle(int64_t length_ns) {
  runner::Soak& soak = started_->system->soak();
  const auto state = soak.NowWithoutCounts();
  if (!state) return std::unexpected(state.error());
  soak.RestUntil(state->at_ns + length_ns);
  return {};
}

Result<std::vector<model::InstanceSample>> Instance::Sample(int64_t length_ns, bool follows) {
  constexpr int kSamples = 15;
  std::vector<model::InstanceSample> samples;
  const int64_t begin_ns = now_ns();
  for (int number = 0; number < kSamples; ++number) {
    const double share = (number + std::fmod(number * std::numbers::phi, 1)) / kSamples;
    if (auto good = Wait(begin_ns + std::llround(share * static_cast<double>(length_ns)) - now_ns()); !good)
      return std::unexpected(good.error());
    model::InstanceSample& sample = samples.emplace_back(examination().Sample(follows));
    for (const auto& [signal, value] : std::views::zip(started_->soak->signals, state().signals))
      if (value) sample.signals[signal.name] = *value;
  }
  auto good = Wait(begin_ns + length_ns - now_ns());
  // The samples of a large program or on a busy machine may take all the time, so following makes up for what they took.
  if (const int64_t lost_ns = examination().unfollowed_ns(); good && lost_ns > 0)
    good = Wait(std::min(lost_ns, length_ns));
  examination().EndSampling();
  return good.transform([&] { return std::move(samples); });
}

// A backlog shows as processor time, as the use of a slowed device, or as answers to clients that have gone.
Result<void> Instance::AwaitIdle(int64_t most_ns) {
  const auto cores = [](const Measures& measures, Span span) {
    int64_t cpu_ns = 0;
    for (const model::TrialLook& look : measures.Looks(span)) cpu_ns += look.cpu_ns;
    return static_cast<double>(cpu_ns) / static_cast<double>(std::max<int64_t>(1, measures.Length(span)));
  };
  const auto messages = [](const Measures& measures, Span span) {
    double rate = 0;
    for (const model::Series& series : measures.record().series)
      rate += model::ActivityOf(series.fault.site) == model::Activity::kMessage ? measures.Rate(series, span) : 0;
    return rate;
  };
  Result<void> good;
  for (const int64_t end_ns = now_ns() + most_ns; good && now_ns() < end_ns && record().ending.empty();
       good = Wait(kSweepWindowNs)) {
    const Measures measures(record());
    const Span last = measures.Last(kSweepWindowNs, {0, record().looks.size()}).value_or(measures.watch());
    if (cores(measures, last) <= cores(measures, measures.before()) && StressShare(measures, last) < kHealthLost &&
        messages(measures, last) <= kHealthLost * messages(measures, measures.before()))
      break;
  }
  return good;
}

void Instance::LiftStress() {
  started_->system->soak().SetCost({}, 0, 0);
  model::SoakSetup& setup = recording_->record().plan.setup;
  setup = WithoutCost(setup);
}

Observed Instance::Read() {
  return {.trace = examination().Read(), .trigger_ns = trigger_ns_, .watch = {watch_ns_, now_ns()}};
}

}  // namespace csnake::soak
