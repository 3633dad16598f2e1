#include "soak/run/event_run.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "config/soaks/schedule.h"
#include "config/soaks/timeouts.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using config::SoakEvent;
using model::Result;

// The killed nodes' share of the health. Where they have no equals it is unknown, and they get half.
double AbsentShare(const config::Soak& soak, const std::vector<std::string>& killed) {
  double share = 0;
  for (const config::Server& server : soak.servers)
    if (!server.group.empty() && std::ranges::count(killed, server.name) > 0)
      share += 1 / static_cast<double>(std::ranges::count(soak.servers, server.group, &config::Server::group));
  return share > 0 && share < 1 - kRounding ? share : kHealthLost;
}

class EventRun {
 public:
  EventRun(const config::Soak& soak, System& system, model::TrialRecord& record, std::function<Result<void>()> look)
      : soak_(soak), system_(system), record_(record), look_(std::move(look)) {}

  Result<EventResult> Run(const SoakEvent& event) {
    config::TakesTurns(soak_, event) ? TakeTurns(event) : MakeRounds(event);
    LookWhile([&] { return !IsOver(); }, soak_.timeouts.event_ns);
    if (!good_) return std::unexpected(good_.error());
    if (Goes()) CheckEffects(event);
    return result_;
  }

 private:
  int64_t now_ns() const { return system_.state().at_ns; }
  bool Goes() const { return good_ && GoesOn(record_); }
  bool IsOver() const { return !system_.state().event_runs && system_.state().starting_servers.empty(); }

  void Look() {
    if (Goes()) good_ = look_();
  }
  void LookWhile(const auto& holds, int64_t most_ns) {
    for (const int64_t end_ns = now_ns() + most_ns; Goes() && now_ns() < end_ns && holds();) Look();
  }
  void LookUntil(int64_t end_ns) {
    while (Goes() && now_ns() + (kLookNs / 2) < end_ns) Look();
  }

  void NoteIncomplete(const std::string& why) {
    if (result_.incomplete.empty()) result_.incomplete = "the event was incomplete: " + why;
  }

  void TakeTurns(const SoakEvent& event) {
    for (std::vector<SoakEvent> turns = config::TurnsOf(soak_, event); Goes();) {
      const SoakEvent turn = std::move(turns.front());
      turns.erase(turns.begin());
      MakeRound(turn);
      if (config::TakesTurns(soak_, turn))
        for (auto holders = system_.soak().EffectOf(turn).holders[turn.victims.back()]; holders.size() > 1;
             holders.pop_back())
          turns.insert(turns.begin(), turn)->victims = {holders.back()};
      if (turns.empty()) return;
      if (config::KindOf(turn).HasLength()) Look();  // The end of the fault may have restarted a server that was ready.
      LookWhile([&] { return !IsOver(); }, std::max(soak_.timeouts.event_ns, soak_.timeouts.ready_ns));
      if (IsOver() && system_.state().ended_servers.empty()) continue;
      // No operator would take the next node away now.
      result_.incomplete = "the event stopped after " + turn.victims.back() + ", since a server was not ready within " +
                           LimitText(soak_.timeouts, &config::Timeouts::ready_ns);
      return;
    }
  }

  // Rounds begin by the clock, so that the time for asking a role does not add up. But a round waits for servers that
  // have not started again, because it could not strike them.
  void MakeRounds(const SoakEvent& event) {
    const int64_t first_ns = now_ns();
    for (int round = 0; round < event.repeat && Goes(); ++round) {
      LookUntil(first_ns + (round * event.every_ns));
      if (round > 0 && config::Restarts(event)) AwaitRecovery(event, record_.struck);
      MakeRound(event);
    }
  }

  // A fault that begins late still gets its whole length. A fault that has begun is ended, also after an error.
  void MakeRound(const SoakEvent& event) {
    const auto faults = config::FaultsOf(event);
    std::map<size_t, size_t> spans;  // From the index of a fault that has begun to its index in the record.
    int64_t origin_ns = now_ns();
    for (const config::Step& step : config::StepsOf(event)) {
      const SoakEvent& fault = faults[step.fault];
      // Its `after` counts from the beginning of the recovery, and a server may take long to stop.
      if (step.begins && fault.strikes_recovery && spans.contains(step.fault - 1)) {
        const SoakEvent& before = faults[step.fault - 1];
        const int64_t asked_ns = now_ns();
        AwaitRecovery(before, record_.faults[spans.at(step.fault - 1)].victims);
        if (now_ns() > asked_ns) origin_ns = std::max(origin_ns, now_ns() - before.begin_ns - before.length_ns);
      }
      LookUntil(origin_ns + step.at_ns);
      if (!step.begins) {
        if (spans.contains(step.fault)) End(fault, record_.faults[spans.at(step.fault)]);
        continue;
      }
      if (Goes() && Begin(fault)) spans[step.fault] = record_.faults.size() - 1;
      origin_ns = now_ns() - step.at_ns;
    }
  }

  // A recovery begins when the victims run again. They need not be ready.
  void AwaitRecovery(const SoakEvent& fault, const std::vector<std::string>& victims) {
    const runner::SoakState& state = system_.state();
    const auto lasts = [&] {
      return fault.run.empty()
                 ? config::Restarts(fault) && std::ranges::find_first_of(victims, state.down_servers) != victims.end()
                 : state.event_runs;
    };
    LookWhile(lasts, soak_.timeouts.stop_ns + soak_.timeouts.ready_ns);
    if (lasts()) NoteIncomplete("the recovery from its `" + fault.kind + "` had not begun at the next fault");
  }

  // An earlier fault may have left a role without a holder, or a server dead. That may be the outage, so the trial goes on.
  bool Begin(const SoakEvent& fault) {
    const bool is_first = record_.faults.empty();
    const auto begun = system_.soak().Begin(fault);
    if (!begun && (is_first || begun.error().code != model::Code::kNotFound)) {
      good_ = begun;
      return false;
    }
    runner::Effect effect = system_.soak().EffectOf(fault);
    if (is_first)
      record_.not_made = effect.not_made;
    else if (!begun || !effect.not_made.empty())
      NoteIncomplete(begun ? effect.not_made : begun.error().message);
    if (config::Kills(fault)) {
      killed_.insert(killed_.end(), effect.struck.begin(), effect.struck.end());
      system_.ExpectAbsent(fmt::to_string(fmt::join(killed_, " and ")), soak_.servers.size());
      record_.absent_share = AbsentShare(soak_, killed_);
    }
    // The time that it took to ask for a role is no part of the fault.
    if (!config::RolesIn(soak_, fault).empty()) Look();
    if (is_first) record_.trigger_begin = record_.looks.size();
    result_.holders.merge(effect.holders);
    for (const std::string& victim : effect.struck)
      if (std::ranges::count(record_.struck, victim) == 0) record_.struck.push_back(victim);
    record_.faults.push_back({fault.kind, effect.struck, record_.looks.size(), record_.looks.size()});
    return true;
  }

  void End(const SoakEvent& fault, model::FaultSpan& span) {
    if (span.begin == record_.looks.size()) Look();
    span.end = record_.looks.size();
    // A server may be ready again before the first look.
    if (config::Restarts(fault) && span.begin < span.end) record_.looks[span.begin].unready = true;
    if (auto finished = system_.soak().Finish(fault); good_) good_ = std::move(finished);
    const runner::Effect effect = system_.soak().EffectOf(fault);
    if (!effect.incomplete.empty()) NoteIncomplete(effect.incomplete);
    if (!effect.count) return;
    record_.effect = record_.effect.value_or(0) + *effect.count;
    effects_[fault.name] += *effect.count;
  }

  void CheckEffects(const SoakEvent& event) {
    if (record_.effect == 0U)
      record_.not_made = "it had no effect: " + std::string(config::KindOf(event).no_effect) +
                         (result_.incomplete.empty() ? "" : "; " + result_.incomplete);
    for (const SoakEvent& fault : event.faults)
      if (effects_[fault.name] == 0)
        NoteIncomplete(fmt::format("its `{}` had no effect: {}", fault.kind, config::KindOf(fault).no_effect));
  }

  const config::Soak& soak_;
  System& system_;
  model::TrialRecord& record_;
  std::function<Result<void>()> look_;
  Result<void> good_;  // The first error. Nothing begins or waits after it.
  EventResult result_;
  std::vector<std::string> killed_;
  std::map<std::string, uint64_t> effects_;  // By the name of a fault, over all rounds.
};

}  // namespace

Result<EventResult> RunEvent(const config::Soak& soak, SoakEvent event, System& system, model::TrialRecord& record,
                             std::function<Result<void>()> look) {
  record.fixed_length = event.length_ns > 0;
  event.length_ns = record.plan.trigger.length_ns;
  return EventRun(soak, system, record, std::move(look)).Run(event);
}

}  // namespace csnake::soak
