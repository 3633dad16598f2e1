#include "soak/run/recording.h"

#include <algorithm>
#include <array>
#include <limits>
#include <set>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

#include "config/soaks/find_event.h"
#include "config/soaks/timeouts.h"
#include "model/trials/held_test.h"
#include "soak/judge/capacity.h"
#include "soak/judge/judge.h"
#include "soak/judge/levels.h"
#include "soak/judge/window.h"
#include "soak/run/repeated_lines.h"
#include "soak/run/stopped_load.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using config::Timeouts;
using model::Code;
using model::Fail;
using model::Result;
using model::TrialRecord;
using model::TrialRole;

constexpr size_t kLooksEachVerdict = 2;
constexpr size_t kOutputKept = 4 << 10;  // Bytes.

// An error comes at every hit. A delay is one stall: spread over many iterations it would let heartbeats and answers
// through in between, and trip no time-out that is longer than one of its parts.
runner::Armed ToArm(const model::Fault& fault, int64_t length_ns, uint32_t process) {
  runner::Armed armed{.fault = fault, .dose = {}, .process = process};
  if (fault.kind == model::Kind::kDelay)
    armed.dose.delay_ns = armed.dose.total_ns = length_ns;
  else
    armed.dose.hits = std::numeric_limits<int64_t>::max();
  return armed;
}

// An outage that keeps the processor busy leaves no time to skip. It then gets the patience of real time, and enough of it
// for the backlog of its trigger.
int64_t PatienceWhileBusyNs(const TrialRecord& record, const config::Soak& soak) {
  model::TrialPlan plan = record.plan;
  if (plan.clock == model::Clock::kReal || !plan.setup.condition.IsNone()) return record.window.patience_ns;
  plan.clock = model::Clock::kReal;
  const Measures measures(record);
  const int64_t trigger_ns = measures.Length({record.trigger_begin, record.trigger_end});
  return std::max(DrainNs(trigger_ns),
                  WindowOf(plan, trigger_ns, AllowanceOf(soak, plan.trigger), measures.health_gap_ns()).patience_ns);
}

}  // namespace

Result<TrialRecord> Recording::Run() {
  const model::TrialPlan& plan = record_.plan;
  const std::vector<store::LiveSlot> before = system_.soak().Slots();
  // How long an event without a length takes is not known beforehand.
  const int64_t length_ns = plan.trigger.length_ns, recovery_ns = plan.setup.condition.recovery_ns;
  const int64_t trigger_ns = std::max(recovery_ns, length_ns > 0 ? length_ns : kStallNs[1]);
  // A cost leaves little room to catch up, and a recovery may go back far beyond the trigger. A recovery whose length
  // the cost sets gets as long as in the sweep.
  const int64_t least_ns =
      plan.setup.condition.slowed && plan.clock == model::Clock::kSimulated && !model::IsHeldTest(plan.setup)
          ? 2 * kUsualTimeoutNs
          : 0;
  const int64_t hold_ns = std::max(least_ns, DrainNs(recovery_ns > 0 ? trigger_ns / 2 : trigger_ns));
  const int64_t hold_end_ns = now_ns() + (length_ns > 0 ? length_ns : timeouts().event_ns) + recovery_ns + hold_ns;
  if (plan.setup.condition.slowed && !Bears(Measures(record_))) {
    record_.not_made = kOverCapacity;
    SetWindow();
    KeepOutput();
    return std::move(record_);
  }
  const int64_t real_ns = system_.state().real_ns;
  const auto hold = [&] { return system_.soak().Hold(plan.knocked_out, hold_end_ns); };
  auto good = plan.knocked_out.empty() || recovery_ns > 0 ? Result<void>() : hold();
  system_.soak().MarkKeptLogs(plan.trigger.IsNothing() ? "the trial begins, without a trigger" : "the trigger begins");
  const int64_t begin_ns = plan.trigger.IsNothing() ? 0 : now_ns();
  if (good) good = Trigger();
  system_.soak().MarkKeptLogs("the observation window begins");
  record_.trigger_end = record_.looks.size();
  SetWindow();
  system_.soak().ReadLogs() = {};
  const int64_t logs_ns = now_ns();
  // The time-out that repeats a recovery may also be the one that begins it, so the first round goes by untouched.
  if (good && !plan.knocked_out.empty() && recovery_ns > 0) {
    good = LookUntil(now_ns() + recovery_ns);
    if (good) good = hold();
  }
  if (good && !plan.knocked_out.empty()) good = HoldUntil(hold_end_ns);
  const int64_t watch_real_ns = system_.state().real_ns, usual_ns = record_.window.patience_ns;
  const int64_t busy_ns = std::min(usual_ns, PatienceWhileBusyNs(record_, *started_.soak));
  while (good && !Decide(record_)) {
    TellIfStillDown();
    good = Watch();
    // A server that is still starting may be busy with its data.
    const bool is_busy = record_.unready.empty() && static_cast<double>(system_.state().real_ns - watch_real_ns) >
                                                        kSimulatedWorkMax * static_cast<double>(now_ns() - logs_ns);
    record_.window.patience_ns = is_busy ? busy_ns : usual_ns;
  }
  if (good) good = Verify(begin_ns);
  if (!record_.needs_real_time.empty()) return std::move(record_);
  if (!good) return std::unexpected(good.error());
  if (plan.clock == model::Clock::kSimulated) record_.real_ns = system_.state().real_ns - real_ns;
  AddCalls(before);
  AddRepeatedLines(system_.soak().ReadLogs(), *started_.soak, now_ns() - logs_ns, record_);
  KeepOutput();
  if (good = CheckLoad(started_, samples_, record_); !good) return std::unexpected(good.error());
  return std::move(record_);
}

void Recording::SetWindow() {
  const model::Trigger& trigger = record_.plan.trigger;
  const Measures measures(record_);
  const int64_t trigger_ns =
      trigger.length_ns > 0 ? trigger.length_ns : measures.Length({record_.trigger_begin, record_.trigger_end});
  record_.window = WindowOf(record_.plan, trigger_ns, AllowanceOf(*started_.soak, trigger), measures.health_gap_ns());
}

void Recording::Remark(const std::string& remark) {
  if (std::ranges::count(record_.remarks, remark) == 0) record_.remarks.push_back(remark);
}

// What has become of CSnake's own actions since the last look.
Result<void> Recording::NoteActions() {
  const runner::SoakState& state = system_.state();
  if (!state.event_failure.empty()) return Fail(Code::kUnavailable, state.event_failure);
  for (const std::string& remark : state.remarks) Remark(remark);
  record_.spoiled = state.spoiled;
  if (!state.own_clocks.suspects.empty()) record_.own_clocks = state.own_clocks;
  if (!state.event_runs && event_.incomplete.empty()) record_.unfinished.clear();
  if (!state.shared_file.empty())
    record_.shared = "systems that run at once share the file " + state.shared_file + "; put it into {dir}";
  return {};
}

bool Recording::IsRacing() const {
  const model::TrialLook& look = record_.looks.back();
  return look.cpu_ns > 2 * record_.looks.front().cpu_ns + look.length_ns / 2;
}

// A loop that cannot leave asks its condition at full speed. It would starve all other systems on the machine.
bool Recording::Spins() const {
  const model::TrialLook& look = record_.looks.back();
  return static_cast<double>(look.held) > kSpinning * static_cast<double>(look.length_ns) / kSecond && IsRacing();
}

// Only the last of the looks reads the counts.
Result<void> Recording::Look(size_t looks) {
  const size_t first = samples_.size();
  for (size_t left = looks; left > 0 && record_.ending.empty(); --left) {
    auto sample = system_.Look(left == 1);
    NoteClocks();
    if (!sample) return std::unexpected(sample.error());
    if (auto good = NoteActions(); !good) return good;
    sample->look.cost_ns = rising_ns_;
    samples_.push_back(*std::move(sample));
    if (system_.state().running) continue;
    record_.ending = "the soak ended by itself (" + system_.state().ending + ")";
    record_.ended_well = system_.state().ended_well;
  }
  const std::span added = std::span(samples_).subspan(first);
  if (added.empty()) return {};
  Spread(added);
  std::vector<const Sample*> pointers;
  for (const Sample& sample : added) pointers.push_back(&sample);
  const size_t known = record_.series.size();
  system_.Append(pointers, record_);
  if (record_.series.size() > known) healthy_.Fill(record_);
  record_.missing = system_.MissingProgram();
  record_.taken_away = system_.TakenAway();
  record_.unready = system_.state().starting_servers.empty() ? "" : system_.state().starting_servers.front();
  if (Spins()) record_.not_made = "the ablation made the system spin, which says nothing about the outage";
  return {};
}

void Recording::NoteClocks() {
  if (const std::string& why = system_.state().keeps_real_time; !why.empty()) record_.needs_real_time = why;
}

// A verdict reads the whole record, and the spans that it compares grow with the watch.
Result<void> Recording::Watch() {
  const size_t looks = (record_.looks.size() - record_.released.value_or(record_.trigger_end)) / kCountsEachAge;
  Result<void> good = Look(looks >= kLooksEachVerdict ? looks : 1);
  if (good && looks < kLooksEachVerdict) good = Look();
  if (now_ns() >= logs_due_ns_) record_.looks.back().complaints += ReadLogs();
  return good;
}

// Real time leaves room for the repeats and controls of an outage while its first trial is still observed.
void Recording::TellIfStillDown() {
  const model::TrialPlan& plan = record_.plan;
  if (!world_.still_down || plan.clock != model::Clock::kReal || plan.role != TrialRole::kSweep ||
      plan.trigger.IsNothing() || !record_.fresh || now_ns() < tell_due_ns_)
    return;
  std::optional<model::Trial> outage = OutageSoFar(record_);
  tell_due_ns_ = outage ? INT64_MAX : now_ns() + kSweepWindowNs;
  if (outage) world_.still_down(*std::move(outage));
}

// Returns how many of the new lines tell of trouble.
uint32_t Recording::ReadLogs() {
  logs_due_ns_ = now_ns() + kQuietNs;
  return system_.soak().ReadLogs().TakeComplaints();
}

Result<void> Recording::LookUntil(int64_t until_ns) {
  Result<void> good;
  do good = Look();
  while (good && Goes() && now_ns() + kLookNs / 2 < until_ns);
  return good;
}

Result<void> Recording::Trigger() {
  const model::Trigger& trigger = record_.plan.trigger;
  if (trigger.fault && IsRamp(record_.plan)) return RaiseCost(trigger.fault->site);
  if (trigger.fault) return MakeFault(trigger, *trigger.fault);
  return trigger.event.empty() ? LookUntil(now_ns() + trigger.length_ns) : MakeEvent(trigger);
}

Result<void> Recording::RaiseCost(model::SiteId loop) {
  Result<void> good;
  const uint64_t paid = system_.soak().Paid();
  const int64_t reach_ns = now_ns() + timeouts().reach_ns;
  for (auto cost_ns = NextCostNs(Measures(record_)); good && Goes() && cost_ns;
       cost_ns = NextCostNs(Measures(record_))) {
    system_.soak().SetCost(loop, rising_ns_ = *cost_ns, 0);
    good = LookUntil(now_ns() + StepNs(Measures(record_)));
    // A flush or a compaction may rest through a whole step.
    while (good && Goes() && system_.soak().Paid() == paid && now_ns() < reach_ns) good = Look();
  }
  if (rising_ns_ == 0)
    record_.not_made = model::ActivityOf(loop) ? kCostNotPaid : "the load of this soak does not reach the loop";
  system_.soak().SetCost(loop, rising_ns_ = 0, 0);
  return good;
}

Result<void> Recording::MakeFault(const model::Trigger& trigger, const model::Fault& fault) {
  const auto process = system_.ProcessOf(trigger);
  if (!process) {
    record_.not_made = "the soak has no process " +
                       (trigger.instance > 0 ? std::to_string(trigger.instance) + " " : "") + "of " + trigger.program;
    return {};
  }
  const auto number = system_.soak().Arm(ToArm(fault, trigger.length_ns, *process));
  if (!number) return std::unexpected(number.error());
  Result<void> good;
  runner::Made made;
  size_t begin = record_.looks.size();
  for (const int64_t end_ns = now_ns() + timeouts().reach_ns; good && Goes() && made.fired == 0;) {
    begin = record_.looks.size();
    good = Look();
    made = system_.soak().MadeOf(*number);
    if (made.fired == 0 && now_ns() >= end_ns && Goes())
      record_.not_made =
          "the load of this soak did not reach the site within " + LimitText(timeouts(), &Timeouts::reach_ns);
  }
  if (made.fired > 0) record_.trigger_begin = begin;
  // A forced time-out has no pause between its rounds. Once they take the processor, more would only pile up threads.
  const auto is_enough = [&] { return record_.plan.role == TrialRole::kForce && IsRacing(); };
  while (good && Goes() && now_ns() < made.first_ns + trigger.length_ns && !is_enough()) good = Look();
  system_.soak().Disarm(*number);
  return good;
}

Result<void> Recording::MakeEvent(const model::Trigger& trigger) {
  const config::SoakEvent* event = config::FindEvent(*started_.soak, trigger.event);
  if (event == nullptr) return Fail(Code::kNotFound, NameOf(started_.setup) + " has no event named " + trigger.event);
  auto made = RunEvent(*started_.soak, *event, system_, record_, [&] { return Look(); });
  if (!made) return std::unexpected(made.error());
  event_ = *std::move(made);
  record_.unfinished = event_.incomplete;
  if (Goes()) NoteLateEvent(event->name);
  return {};
}

// Controls are verified too, so that a command which always fails convicts no trigger. An ablation is code that
// nobody has written.
Result<void> Recording::Verify(int64_t trigger_ns) {
  if (started_.soak->verify.empty() || model::IsProbe(record_.plan.role) || !record_.plan.knocked_out.empty())
    return {};
  const TrialOutcome verdict = Decide(record_).value_or(TrialOutcome());
  if (!model::IsBack(verdict.outcome)) return {};
  // The observation is over, and under the stress a check of all data could outlast its time limit.
  if (const auto& slowed = record_.plan.setup.condition.slowed) system_.soak().SetCost(slowed->site, 0, 0);
  const auto verified = system_.soak().Verify(trigger_ns, LongestTimeoutNs(started_.soak->longest_timeout_ns));
  if (!verified) return std::unexpected(verified.error());
  ended_load_ = verified->ended_load;
  // A command that cannot follow simulated time may have failed for that reason alone.
  const auto state = system_.soak().NowWithoutCounts();
  if (!state) return std::unexpected(state.error());
  if (record_.plan.clock == model::Clock::kSimulated) record_.needs_real_time = state->keeps_real_time;
  record_.spoiled = verified->unchecked;
  // A system that is still on its way back cannot be expected to pass.
  if (verdict.trend_ns > 0 && !verified->failure.empty())
    record_.spoiled = "`verify` failed during a recovery that was still going on at the horizon; raise `horizon`";
  else
    record_.ending = verified->failure;
  record_.verified = {!record_.ending.empty(), verified->note};
  // Reports list each remark, and the notes of a whole search would bury them.
  const model::TrialPlan& plan = record_.plan;
  if (verified->note.empty() || plan.role != TrialRole::kSweep || !plan.setup.condition.IsNone()) return {};
  Remark("after " + (plan.trigger.event.empty() ? "a stall" : plan.trigger.event) +
         (plan.trigger.length_ns > 0 ? " of " + config::FormatDuration(plan.trigger.length_ns) : "") + ", " +
         verified->note);
  return {};
}

void Recording::NoteLateEvent(const std::string& name) {
  const runner::SoakState& state = system_.state();
  const std::string limit = LimitText(timeouts(), &Timeouts::event_ns);
  if (!state.starting_servers.empty())
    Remark("server " + state.starting_servers.front() + " was not ready after " + limit +
           ", when the observation window began" + (state.awaited.empty() ? "" : ": " + state.awaited));
  if (!state.event_runs) return;
  const std::string late = "the command of the event \"" + name + "\" had not ended after " + limit;
  Remark(late + ", when the observation window began");
  if (!state.event_has_hooks)
    record_.unfinished = late + ", nor in that window; raise that limit, or start what is meant to go on with &";
}

Result<void> Recording::HoldUntil(int64_t end_ns) {
  Result<void> good;
  while (good && Goes() && now_ns() < end_ns && !MayRelease(record_)) good = Watch();
  system_.soak().Release();
  record_.released = record_.looks.size();
  return good;
}

void Recording::AddCalls(const std::vector<store::LiveSlot>& before) {
  struct Total {
    std::tuple<model::SiteId, uint8_t, std::array<model::FunctionId, 2>> place;
    uint64_t before = 0;
    uint64_t after = 0;
  };
  std::vector<Total> totals;
  std::set<uint32_t> living;
  for (const store::LiveSlot& slot : system_.soak().Slots()) {
    living.insert(slot.monitor.process);
    totals.push_back({{slot.monitor.site, slot.monitor.value, slot.callers}, 0, slot.count});
  }
  for (const store::LiveSlot& slot : before)
    if (living.contains(slot.monitor.process))
      totals.push_back({{slot.monitor.site, slot.monitor.value, slot.callers}, slot.count, 0});
  std::ranges::sort(totals, {}, &Total::place);
  for (auto at = totals.begin(); at != totals.end();) {
    Total sum{at->place};
    for (; at != totals.end() && at->place == sum.place; ++at) sum.before += at->before, sum.after += at->after;
    const auto& [site, value, callers] = sum.place;
    if (const auto fault = sum.after > sum.before ? system_.FaultOf({0, site, value}) : std::nullopt)
      record_.calls.push_back({*fault, callers, sum.before, sum.after - sum.before});
  }
}

void Recording::KeepOutput() {
  const std::string& failure = system_.state().server_failure;
  const std::string output = system_.soak().Output() + (failure.empty() ? "" : "\n" + failure);
  record_.output = output.substr(output.size() - std::min(output.size(), kOutputKept));
  record_.logs = system_.soak().TakeKeptLogs();
  for (model::ServerLog& log : record_.logs)
    for (const auto& [role, names] : event_.holders)
      if (std::ranges::count(names, log.name) > 0) log.roles.push_back(role);
}

}  // namespace csnake::soak
