#include "soak/run/recorder.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "config/soaks/find_event.h"
#include "config/soaks/find_soak.h"
#include "config/soaks/victims.h"
#include "runner/system/links.h"
#include "soak/judge/judge.h"
#include "soak/run/recording.h"
#include "soak/run/relaying.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Code;
using model::Fail;
using model::Result;
using model::TrialRecord;
using model::TrialRole;

// Its outcome says nothing about an outage, so what an earlier one has left in its system blames no trigger.
bool SharesSystem(const model::TrialPlan& plan) { return model::IsProbe(plan.role) && plan.trigger.fault; }

// It only explores, and leaves all processes and data in place. So such trials can follow each other in one system.
bool IsPassingEvent(const config::Soak& soak, const model::TrialPlan& plan) {
  const config::SoakEvent* event = config::FindEvent(soak, plan.trigger.event);
  return event != nullptr && plan.role == TrialRole::kSweep && plan.setup.condition.IsNone() &&
         config::IsSearched(soak, plan.trigger) && !config::KindOf(*event).Restarts() &&
         !config::KindOf(*event).is_rare && config::KindOf(*event).fate != disturb::Fate::kStaysAway;
}

bool HasRecovered(const TrialRecord& record) {
  return Decide(record).value_or(TrialOutcome()).outcome == model::Outcome::kRecovered;
}

// After a failover an event that names a node would miss the leader. One that names a role asks for its holder again.
bool KeepsVictims(const config::Soak& soak, const TrialRecord& record) {
  const auto has_role = [&](const config::SoakEvent& one) {
    return one.victims.empty() || !config::RolesIn(soak, one).empty();
  };
  const Measures measures(record);
  const Span late = measures.watch().Part(2, 3);
  return std::ranges::all_of(soak.searched_events, has_role) ||
         std::ranges::none_of(record.series, [&](const model::Series& one) {
           return model::ActivityOf(one.fault.site) == model::Activity::kMessage &&
                  (measures.IsAbove(one, late, kMoreWork) || measures.IsBelow(one, late, kMoreWork));
         });
}

// Without a higher rate or scale, only time gives a larger system more data.
bool GrowsByItsLoad(const config::Soak& soak, const model::TrialPlan& plan) {
  const model::Condition& condition = plan.setup.condition;
  return plan.role == TrialRole::kLarger && condition.scales.empty() &&
         static_cast<double>(condition.rate) <= soak.rate;
}

bool IsLargerThanItsFile(const config::Soak& soak, const model::TrialPlan& plan) {
  const config::SoakEvent* event = config::FindEvent(soak, plan.trigger.event);
  return !plan.setup.condition.scales.empty() || plan.role == TrialRole::kLarger ||
         (event != nullptr && config::IsLengthened(soak, *event, plan.trigger.length_ns));
}

model::Error Advised(model::Error error) {
  if (error.cause == model::Cause::kKeepsRealTime) error.message += "; --clock auto would run this soak in real time";
  return error;
}

}  // namespace

Result<const config::Soak*> Recorder::SoakOf(const model::SoakSetup& setup) const {
  const config::Soak* const soak = config::FindSoak(config_, setup);
  if (soak == nullptr) return Fail(Code::kNotFound, "csnake.yml has no soak named " + setup.name);
  return soak;
}

Result<void> Recorder::StartSystem(const model::SoakSetup& setup, model::Clock clock, const runner::Relaying& relaying,
                                   Survey* survey) {
  started_.reset();
  const auto found = SoakOf(setup);
  if (!found) return std::unexpected(found.error());
  const config::Soak* const soak = *found;
  if (relaying.NeedsRelay() && !runner::WhyNoRelay().empty()) return Fail(Code::kUnavailable, runner::WhyNoRelay());
  auto started = std::make_unique<Started>(Started{.setup = setup, .soak = soak, .clock = clock, .relaying = relaying});
  auto good = Start(world_, healthy_, stop_, *started, survey);
  if (!started->system)
    unfinished_ = "the start of " + NameOf(setup) +
                  (good ? "" : " (" + good.error().message.substr(0, good.error().message.find('\n')) + ")");
  else if (started->loaded)
    unfinished_ = "the warm-up of " + NameOf(setup);
  else
    unfinished_ = NameOf(setup) + (soak->ReportsHealth()
                                       ? ", which had not reported its health: " + started->system->soak().WhyNoHealth()
                                       : ", which had reached no site");
  if (!good) return good;
  for (const Sample& sample : started->at_rest) usage_.Add(sample.look);
  for (const config::Server& server : soak->servers)
    if (!WhyUnseen(*started, server.name).empty()) unseen_[soak->name].insert(server.name);
  started_ = std::move(started);
  return {};
}

Result<Survey> Recorder::TakeSurvey(const model::SoakSetup& setup, model::Clock clock) {
  Survey survey{};
  Result<void> good;
  // A start that fails during a suspension says nothing about the system or its clock.
  for (int attempt = 0; attempt < kAttempts; ++attempt) {
    const SuspensionWatch suspensions(world_);
    good = StartSystem(setup, clock, {}, &survey);
    if (good || good.error().code == Code::kInterrupted || suspensions.Why().empty()) break;
  }
  std::string why;
  if (clock == model::Clock::kSimulated && config_.clock != "simulated")
    why = good ? WhyNoGain(started_->speed) : WhyRealTime(good.error());
  if (!why.empty()) {
    auto real = TakeSurvey(setup, model::Clock::kReal);
    if (real) real->needs_real_time = why;
    // The first try may have done what makes the second fail.
    const std::string first = good ? "" : good.error().message.substr(0, good.error().message.find('\n'));
    if (!real && real.error().code == Code::kUnavailable && !real.error().message.starts_with(first))
      real.error().message += "\nBefore that, in simulated time: " + first;
    return real;
  }
  if (!good) return std::unexpected(Advised(good.error()));
  survey.clock = clock;
  survey.speed = clock == model::Clock::kSimulated ? started_->speed.times : 1;
  return survey;
}

Result<void> Recorder::Prepare(const config::Soak& soak, const model::TrialPlan& plan) {
  const auto relaying = [&] { return RelayingFor(soak, plan, unseen_[soak.name]); };
  const model::SoakSetup ground = WithoutCost(plan.setup);
  if (started_ && (WithoutCost(started_->setup) != ground || started_->clock != plan.clock ||
                   (started_->used && !SharesSystem(plan) && !(started_->is_kept && IsPassingEvent(soak, plan)))))
    started_.reset();
  for (;;) {
    const bool is_new = !started_;
    if (auto good = is_new ? StartSystem(ground, plan.clock, relaying(), nullptr) : Result<void>(); !good) return good;
    // Only a running server shows whether its disk needs the relay.
    if (started_->relaying != relaying()) {
      started_.reset();
      continue;
    }
    unfinished_ = "a trial of " + NameOf(plan.setup);
    auto good = GrowsByItsLoad(soak, plan) ? Age(*started_, model::kLargerTimes) : Result<void>();
    if (good && (started_->setup != plan.setup || started_->used)) good = ChangeCost(*started_, plan.setup.condition);
    if (!good) started_.reset();
    // A load that has run for a while may have come to its end.
    if (good || is_new || good.error().code != Code::kUnavailable) return good;
  }
}

Result<std::unique_ptr<Started>> Recorder::Open(const model::TrialPlan& plan) {
  started_.reset();
  return SoakOf(plan.setup).and_then([&](const config::Soak* soak) { return Prepare(*soak, plan); }).transform([&] {
    return std::move(started_);
  });
}

Result<TrialRecord> Recorder::Record(const model::TrialPlan& plan) {
  auto record = RecordOnItsClock(plan);
  // A limit of csnake.yml, such as `dir_limit`, was chosen for today's amount of data.
  if (!record && record.error().code == Code::kInvalidArgument && IsLargerThanItsFile(**SoakOf(plan.setup), plan))
    return TrialRecord{.plan = plan, .fresh = true, .not_made = record.error().message};
  if (plan.clock == model::Clock::kReal) return record;
  if (record && !record->needs_real_time.empty()) record = Fail(model::Cause::kKeepsRealTime, record->needs_real_time);
  if (record) return record;
  const std::string why = config_.clock == "simulated" ? "" : WhyRealTime(record.error());
  if (why.empty()) return std::unexpected(Advised(record.error()));
  model::TrialPlan again = plan;
  again.clock = model::Clock::kReal;
  record = RecordOnItsClock(again);
  if (record) record->needs_real_time = why;
  return record;
}

Result<TrialRecord> Recorder::RecordOnItsClock(const model::TrialPlan& plan) {
  const auto soak = SoakOf(plan.setup);
  if (!soak) return std::unexpected(soak.error());
  const SuspensionWatch suspensions(world_);
  const auto prepared = Prepare(**soak, plan);
  // What only a stress, the relay or an event beyond the required set has brought about does not end the search.
  const auto skip = [&](const model::Error& error, bool is_excused) -> Result<TrialRecord> {
    if (const std::string why = suspensions.Why(); !why.empty() && error.code != Code::kInterrupted)
      return TrialRecord{.plan = plan, .fresh = true, .spoiled = why};
    if (error.code != Code::kUnavailable || !is_excused || error.cause == model::Cause::kKeepsRealTime)
      return std::unexpected(error);
    return TrialRecord{.plan = plan,
                       .fresh = true,
                       .not_made = error.message,
                       .lacks_process = error.cause == model::Cause::kNoSuchProcess};
  };
  if (!prepared) {
    if (!RelayingFor(**soak, plan, unseen_[plan.setup.name]).NeedsRelay())
      return skip(prepared.error(), !plan.setup.condition.IsNone());
    auto record = skip(prepared.error(), true);
    // Another machine may have the relay, so it is tried again.
    if (record && record->spoiled.empty()) record->spoiled = record->not_made;
    return record;
  }
  std::unique_ptr<Started> started = std::move(started_);
  TrialRecord begun = BeginRecord(*started, plan, healthy_);
  begun.processors = world_.processors;
  const bool is_reused = std::exchange(started->used, true) && !SharesSystem(plan);
  Recording recording(*started, std::move(begun), healthy_, world_);
  auto record = recording.Run();
  // `verify` runs after the last look, and a load with a fixed length may have run out meanwhile.
  if (const std::string why = started->system->suspensions().Why();
      !why.empty() && (record || record.error().code != Code::kInterrupted))
    return TrialRecord{.plan = plan, .fresh = true, .spoiled = why};
  for (const Sample& sample : recording.samples()) usage_.Add(sample.look);
  const bool has_recovered = record && HasRecovered(*record);
  if (is_reused && !has_recovered && (record || record.error().code != Code::kInterrupted)) {
    started.reset();
    return RecordOnItsClock(plan);
  }
  if (!record) return skip(record.error(), Explores(**soak, plan));
  // In real time a start is a small part of a trial, and a repeat in a fresh system would take minutes.
  started->is_kept = plan.clock == model::Clock::kSimulated && IsPassingEvent(**soak, plan) && has_recovered &&
                     KeepsVictims(**soak, *record) && !recording.ended_load();
  if (started->is_kept || (has_recovered && SharesSystem(plan))) started_ = std::move(started);
  return record;
}

}  // namespace csnake::soak
