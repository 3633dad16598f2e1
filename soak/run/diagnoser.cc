#include "soak/run/diagnoser.h"

#include <algorithm>
#include <chrono>
#include <future>
#include <set>
#include <utility>

#include "model/disturb/stress.h"
#include "runner/examine/symbols.h"
#include "soak/diagnose/compare.h"
#include "soak/diagnose/remedies.h"
#include "soak/run/experiments.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Diagnosis;
using model::Result;

struct HealthyTwin {
  Observed instance;
  model::TrialRecord record;
};

// The twin shows a recovery that succeeds, and is a control afterwards. It lasts as long as the failed instance, so that
// it has the same chores. Without a shorter trigger that it survives, it gets none.
Result<HealthyTwin> ObserveTwin(Laboratory& laboratory, int64_t length_ns) {
  const Case& outage = laboratory.outage();
  model::Trigger trigger =
      outage.survived_ns > 0 ? WithLength(outage.shown.trigger, outage.survived_ns) : model::Trigger();
  for (;; trigger = {}) {
    const auto opened = laboratory.Open(trigger);
    if (!opened) return std::unexpected(opened.error());
    Instance& instance = **opened;
    const int64_t round_ns = laboratory.RoundNs();
    const auto verdict = instance.Judge({std::min(round_ns, length_ns / 2), length_ns, length_ns, true});
    if (!verdict) return std::unexpected(verdict.error());
    if (!laboratory.IsBack(*verdict) && !trigger.IsNothing()) continue;
    if (!laboratory.IsBack(*verdict)) return model::Fail(model::Code::kUnavailable, "its control was not healthy");
    // A node may tidy up for a while after the service is back.
    const int64_t steady_ns = verdict->recovery_ns + (trigger.IsNothing() ? 0 : round_ns / 4);
    const int64_t left_ns = std::max(length_ns, steady_ns + round_ns) - instance.WatchedNs();
    auto samples =
        instance.Wait(left_ns - (round_ns / 2)).and_then([&] { return instance.Sample(round_ns / 2, false); });
    if (!samples) return std::unexpected(samples.error());
    HealthyTwin twin{instance.Read(), instance.record()};
    twin.instance.samples = *std::move(samples);
    twin.instance.steady = {twin.instance.watch.begin_ns + steady_ns, twin.instance.watch.end_ns};
    return twin;
  }
}

Circumstances CircumstancesOf(const Instance& failed, const config::Soak& soak) {
  const model::TrialRecord& record = failed.record();
  Circumstances circumstances{.ended = record.missing, .taken_away = record.taken_away};
  const Measures measures(record);
  const std::optional<model::Fault>& slowed = record.plan.setup.condition.slowed;
  if (slowed && StressShare(measures, measures.watch().Part(1, 2)) >= kStrain)
    for (const config::Server& server : soak.servers)
      if (disturb::Covers(slowed->site, server.name) && !disturb::IsOfAllServers(slowed->site))
        circumstances.saturated = server.name;
  return circumstances;
}

// The files of the project are named from its root, as those of sites are.
void Finish(const std::string& root, const std::map<std::string, std::string>& paths, Diagnosis& diagnosis) {
  std::vector<model::Stack*> stacks;
  for (std::vector<model::Step>* steps : {&diagnosis.failing, &diagnosis.healthy})
    for (model::Step& step : *steps) stacks.push_back(&step.stack);
  for (model::MissingActivity& one : diagnosis.missing) stacks.push_back(&one.step.stack);
  for (model::NamedFunction& one : diagnosis.functions) stacks.push_back(&one.stack);
  for (model::Stack* stack : stacks)
    for (model::Frame& frame : *stack)
      if (frame.file.starts_with(root + "/")) frame.file.erase(0, root.size() + 1);
  std::set<std::string> bare;
  const auto note = [&](const model::Stack& stack) {
    for (const model::Frame& frame : stack)
      if (frame.file.empty() && paths.contains(frame.module)) bare.insert(paths.at(frame.module));
  };
  if (const model::Step* step = diagnosis.FailingStep()) note(step->stack);
  for (const model::NamedFunction& one : diagnosis.functions) note(one.stack);
  diagnosis.debug_packages = runner::DebugPackagesOf({bare.begin(), bare.end()});
}

class Diagnosing {
 public:
  Diagnosing(const config::Config& config, Laboratory& laboratory, bool in_parallel, Diagnosis& diagnosis)
      : config_(config), laboratory_(laboratory), diagnosis_(diagnosis), in_parallel_(in_parallel) {}

  // Three rounds tell that one repeats, and their length is not known beforehand.
  Result<void> Observe() {
    const int64_t round_ns = laboratory_.RoundNs(), length_ns = kRounds * round_ns;
    auto twin = std::async(Launch(), [&] { return ObserveTwin(laboratory_, length_ns + round_ns); });
    auto lifting = std::async(Launch(), [&, has_stress = diagnosis_.setup.condition.slowed.has_value()] {
      return has_stress ? LiftStress(laboratory_, diagnosis_.lifted) : std::nullopt;
    });
    if (!in_parallel_) twin.wait(), lifting.wait();
    auto failed = laboratory_.OpenFailed(length_ns);
    if (!failed) return std::unexpected(failed.error());
    failed_ = *std::move(failed);
    if (!failed_) return model::Fail(model::Code::kUnavailable, "the outage did not occur again");
    circumstances_ = CircumstancesOf(*failed_, laboratory_.soak());
    auto samples = failed_->Sample(round_ns, true);
    if (!samples) return std::unexpected(samples.error());
    auto healthy = Await(twin);
    if (!healthy) return std::unexpected(healthy.error());
    twin_ = *std::move(healthy);
    auto relieved = Await(lifting);
    if (!relieved) return std::unexpected(relieved.error());
    relieved_ = *std::move(relieved);
    ReadFailed(*samples);
    // A slow round may still show, so an unclear outage gets the time of a trial that does not improve.
    const int64_t patience_ns = laboratory_.FullWindow(AsConfigured(diagnosis_.setup)).patience_ns;
    const bool is_clear = diagnosis_.shape == model::Shape::kEnded || diagnosis_.shape == model::Shape::kOverloaded ||
                          diagnosis_.rounds >= kRounds;
    // It is judged again in any case, because it may have recovered since its last verdict.
    const auto is_down = laboratory_.StaysDown(*failed_, std::max(failed_->WatchedNs(), is_clear ? 0 : patience_ns));
    if (!is_down) return std::unexpected(is_down.error());
    if (!*is_down)
      failed_.reset();
    else if (!is_clear)
      ReadFailed(*samples);
    return {};
  }

  Result<void> Experiment() {
    std::vector<std::string> servers;
    for (const config::Server& server : laboratory_.soak().servers)
      if (server.name != circumstances_.taken_away) servers.push_back(server.name);
    if (laboratory_.soak().servers.empty())
      diagnosis_.limits.emplace_back("The soak names no `servers`, so its load and its nodes could not be restarted.");
    std::set<std::pair<std::string, std::string>> links;
    for (const model::InstanceSample& sample : down_.samples) links.insert_range(sample.links);
    diagnosis_.remedies = RemediesFor(diagnosis_, servers, links, laboratory_.outage().shown.struck);
    if (diagnosis_.OutlastsStress()) {
      laboratory_.WorkWithoutStress();
      if (failed_) failed_->LiftStress();
    }
    const int64_t untreated_ns = down_.watch.LengthNs();
    const auto cured = FindCure(laboratory_, std::move(failed_), untreated_ns, in_parallel_, diagnosis_);
    std::vector<Recovery> recoveries;
    if (cured && *cured) recoveries.push_back({model::Twin::kCured, &(*cured)->instance, (*cured)->period});
    Compare(std::move(recoveries));
    return cured.transform([](const auto&) {});
  }

 private:
  std::launch Launch() const { return in_parallel_ ? std::launch::async : std::launch::deferred; }

  // In real time an instance goes on, and has to be looked at meanwhile.
  template <typename Value>
  Result<Value> Await(std::future<Result<Value>>& other) {
    while (failed_->record().plan.clock == model::Clock::kReal && failed_->record().ending.empty() &&
           other.wait_for(std::chrono::seconds(0)) == std::future_status::timeout)
      if (auto good = failed_->Wait(kSecond); !good) return std::unexpected(good.error());
    return other.get();
  }

  void ReadFailed(const std::vector<model::InstanceSample>& samples) {
    down_ = failed_->Read();
    down_.samples = samples;
    std::set<std::string> limits = down_.trace.limits;
    limits.insert_range(twin_.instance.trace.limits);
    diagnosis_.limits.assign_range(limits);
    diagnosis_.first_check = FirstDifferingCheck(failed_->record(), twin_.record);
    Compare({});
  }

  // A recovery from the outage itself differs least from the failing round, and the first start differs most.
  void Compare(std::vector<Recovery> recoveries) {
    const Observed& twin = twin_.instance;
    if (relieved_)
      recoveries.insert(recoveries.begin(), {model::Twin::kWithoutStress, &relieved_->instance, relieved_->period});
    if (!twin_.record.plan.trigger.IsNothing())
      recoveries.push_back({model::Twin::kShorterTrigger, &twin, {twin.trigger_ns, twin.watch.end_ns}});
    recoveries.push_back({model::Twin::kControl, &twin, twin.steady});
    recoveries.push_back({model::Twin::kFirstStart, &down_, {0, down_.trigger_ns}});
    CompareWithTwins(down_, twin, recoveries, circumstances_, diagnosis_);
    Finish(config_.root, down_.trace.paths, diagnosis_);
  }

  const config::Config& config_;
  Laboratory& laboratory_;
  Diagnosis& diagnosis_;
  bool in_parallel_;
  std::unique_ptr<Instance> failed_;
  Circumstances circumstances_;
  Observed down_;
  HealthyTwin twin_;
  std::optional<Helped> relieved_;  // By the lifting of the stress.
};

}  // namespace

Diagnosis Diagnose(const config::Config& config, const World& world, const std::atomic<int>& stop, const Case& outage,
                   bool in_parallel, const std::function<void(const Diagnosis&)>& observed) {
  const auto begin = std::chrono::steady_clock::now();
  Diagnosis diagnosis{
      .setup = outage.shown.setup, .trigger = outage.shown.trigger, .trial_made_ns = outage.shown.made_ns};
  Laboratory laboratory(config, world, stop, outage);
  Diagnosing diagnosing(config, laboratory, in_parallel, diagnosis);
  const auto good = diagnosing.Observe().and_then([&] {
    observed(diagnosis);
    return diagnosing.Experiment();
  });
  if (!good)
    diagnosis.limits.push_back(
        good.error().code == model::Code::kInterrupted
            ? "The diagnosis was interrupted, or its time ran out."
            : "The diagnosis ended early: " + good.error().message.substr(0, good.error().message.find('\n')) + ".");
  diagnosis.is_complete = good.has_value();
  diagnosis.real_ns = std::chrono::nanoseconds(std::chrono::steady_clock::now() - begin).count();
  return diagnosis;
}

}  // namespace csnake::soak
