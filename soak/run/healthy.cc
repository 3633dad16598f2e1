#include "soak/run/healthy.h"

#include <algorithm>
#include <cmath>
#include <span>
#include <utility>

#include "soak/judge/judge.h"
#include "soak/judge/signs.h"
#include "soak/tuning.h"

namespace csnake::soak {

Chores ChoresOf(const Trials& controls) {
  std::map<model::Fault, std::vector<double>> rates;
  for (const model::Trial* trial : controls) {
    if (trial->role != model::TrialRole::kControl || IsUnhealthy(*trial) || trial->watched_ns == 0) continue;
    const double seconds = static_cast<double>(trial->trigger.length_ns + trial->watched_ns) / kSecond;
    for (const model::ExtraWork& one : trial->extra) rates[one.fault].push_back(one.iterations / seconds);
  }
  Chores chores;
  // What one control has may be an outage that began by itself.
  for (const auto& [fault, each] : rates)
    if (each.size() >= kFewFresh) chores[fault] = std::ranges::min(each);
  return chores;
}

void Healthy::Add(const model::TrialRecord& record, Span span) {
  if (record.plan.setup.condition.slowed) return;
  Totals more;
  for (const model::TrialLook& look : std::span(record.looks).subspan(span.begin, span.end - span.begin)) {
    more.length_ns += look.length_ns;
    if (look.health) more.health += *look.health, more.health_values += 1;
  }
  for (const model::Series& series : record.series)
    more.counts[series.fault] += static_cast<uint64_t>(Measures::Count(series, span));
  Add({record.plan.setup, std::move(more), span.begin == 0, record.plan.clock});
}

void Healthy::AddWithoutFailures(const model::TrialRecord& control) {
  if (control.plan.setup.condition.slowed) return;
  const Measures measures(control);
  const Span span{control.trigger_begin, control.looks.size()};
  if (measures.health_gap_ns() == 0 || !measures.IsHealthBack(span) || !measures.IsHealthBack(span.Part(2, 3))) return;
  model::TrialRecord known = control;
  std::erase_if(known.series,
                [&](const model::Series& series) { return series.in_health == 0 || measures.IsNew(series, span); });
  Add(known, span);
}

void Healthy::Recall(const model::TrialRecord& control) {
  model::TrialRecord today{.plan = control.plan};
  Fill(today);
  const Span span{control.trigger_begin, control.looks.size()};
  const auto [low, high] = std::minmax({today.healthy_health.value_or(0), Measures(control).Health(span)});
  if (today.healthy_ns == 0 || low < kKeepsUp * high) return;
  const Verdict verdict = Decide(control).value_or(Verdict());
  if (verdict.settled || verdict.outcome == model::Outcome::kStayed)
    AddWithoutFailures(control);
  else if (verdict.outcome == model::Outcome::kRecovered)
    Add(control, span);
}

void Healthy::Add(const Rest& rest) {
  const std::scoped_lock lock(mutex_);
  if (added_) added_->push_back(rest);
  Totals& totals = known_.totals[{rest.setup, rest.clock}];
  const Totals& more = rest.totals;
  // A system that begins much healthier shows that those before it had tipped over while they started.
  if (rest.is_first && totals.health * more.health_values < kHealthLost * more.health * totals.health_values)
    totals = {};
  totals.length_ns += more.length_ns;
  totals.health += more.health;
  totals.health_values += more.health_values;
  for (const auto& [fault, count] : more.counts) totals.counts[fault] += count;
}

Healthy::Known Healthy::For(const model::SoakSetup& setup) const {
  const std::scoped_lock lock(mutex_);
  Known known;
  for (const model::SoakSetup& one : {AsConfigured(setup), WithoutCost(setup), setup}) {
    const auto copy = [&](const auto& from, auto& to) {
      if (const auto found = from.find(one); found != from.end()) to.insert(*found);
    };
    for (const model::Clock clock : {model::Clock::kReal, model::Clock::kSimulated})
      if (const auto found = known_.totals.find({one, clock}); found != known_.totals.end())
        known.totals.insert(*found);
    copy(known_.ordinary, known.ordinary);
    copy(known_.chores, known.chores);
  }
  return known;
}

std::vector<Healthy::Rest> Healthy::Added() const {
  const std::scoped_lock lock(mutex_);
  return added_.value_or(std::vector<Rest>());
}

void Healthy::SetOrdinary(const model::SoakSetup& setup, std::set<model::Fault> faults) {
  const std::scoped_lock lock(mutex_);
  known_.ordinary[setup] = std::move(faults);
}

void Healthy::Learn(const model::SoakSetup& setup, const Trials& trials) {
  const std::set<model::Fault> ordinary = OrdinaryFailures(trials);
  if (!setup.condition.slowed) SetOrdinary(setup, ordinary);
  const std::scoped_lock lock(mutex_);
  if (setup.condition.IsNone()) known_.chores[setup] = ChoresOf(trials);
  // Under a cost the outage's own time-out fires now and then in health too, so only that rate is ordinary.
  if (!setup.condition.slowed) return;
  Trials healthy = trials;
  std::erase_if(healthy, [](const model::Trial* one) { return IsUnhealthy(*one); });
  for (const model::Fault& fault : ordinary) known_.chores[setup][fault] = HighestRate(healthy, fault);
}

void Healthy::Fill(model::TrialRecord& record) const {
  const std::scoped_lock lock(mutex_);
  const model::TrialPlan& plan = record.plan;
  const bool is_probe = plan.role == model::TrialRole::kCapacity && plan.trigger.IsNothing();
  const model::SoakSetup ground = is_probe ? AsConfigured(plan.setup) : WithoutCost(plan.setup);
  const auto totals = known_.totals.find({ground, plan.clock});
  if (totals == known_.totals.end()) return;
  const auto is_ordinary = [&](const model::SoakSetup& setup, const model::Fault& fault) {
    const auto ordinary = known_.ordinary.find(setup);
    return ordinary != known_.ordinary.end() && ordinary->second.contains(fault);
  };
  const Totals& known = totals->second;
  const auto configured = known_.chores.find(AsConfigured(ground)), own = known_.chores.find(plan.setup);
  const auto as_chore = [&](auto chores, const model::Fault& fault) -> uint64_t {
    if (chores == known_.chores.end() || !chores->second.contains(fault)) return 0;
    const double seconds = static_cast<double>(known.length_ns * plan.setup.condition.clock_factor) / kSecond;
    return static_cast<uint64_t>(std::ceil(chores->second.at(fault) * seconds));
  };
  const Span rest{0, record.trigger_begin};
  double rest_ns = 0;
  for (const model::TrialLook& look : std::span(record.looks).first(rest.end))
    rest_ns += static_cast<double>(look.length_ns);
  record.healthy_ns = known.length_ns;
  if (known.health_values > 0) record.healthy_health = known.health / known.health_values;
  for (model::Series& series : record.series) {
    const auto count = known.counts.find(series.fault);
    series.in_health = std::max({as_chore(configured, series.fault), as_chore(own, series.fault),
                                 count == known.counts.end() ? 0 : count->second});
    // Soft time-outs fire under a cost without any trigger. One that fired just once may be that of the outage.
    if (plan.setup.condition.slowed && !IsWork(series.fault) && Measures::Count(series, rest) > 1)
      series.in_health = std::max(
          series.in_health,
          static_cast<uint64_t>(Measures::Count(series, rest) * static_cast<double>(known.length_ns) / rest_ns));
    series.ordinary = is_ordinary(AsConfigured(ground), series.fault) || is_ordinary(ground, series.fault) ||
                      is_ordinary(plan.setup, series.fault);
  }
}

}  // namespace csnake::soak
