#include "soak/run/healthy.h"

#include <algorithm>
#include <cmath>
#include <span>
#include <utility>

#include "soak/judge/signs.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

// Failures count from any control with no more stress. Dips count at the same rate and on the same clock, and work only
// without a cost as well. A stored control with another health is of another machine.
void AddBackground(const Background& background, bool has_its_rate, bool lacks_cost, model::TrialRecord& record) {
  const auto [low, high] = std::minmax({record.healthy_health.value_or(0), background.health});
  const bool is_near = has_its_rate && low + (2 * record.health_deviation) >= kKeepsUp * high,
             is_alike = is_near && lacks_cost;
  for (size_t scale = 0; scale < model::kDipScales && is_near; ++scale)
    for (const auto part : {&model::Dips::health, &model::Dips::signals})
      (record.usual_dips.*part)[scale] = std::max((record.usual_dips.*part)[scale], (background.dips.*part)[scale]);
  const double seconds = static_cast<double>(record.healthy_ns) / kSecond;
  for (model::Series& series : record.series) {
    const auto rate = background.rates.find(series.fault);
    if (rate == background.rates.end() || (IsWork(series.fault) && !is_alike)) continue;
    const auto count = static_cast<uint64_t>(std::ceil(rate->second * seconds));
    series.in_health = IsWork(series.fault) ? count : std::max(series.in_health, count);
  }
}

// Only the relay counts the work of a server whose calls bypass the C library, and most healthy systems had none.
bool OnlyRelayCounts(const model::TrialRecord& record, const model::Fault& fault) {
  const auto messages =
      std::ranges::find(record.series, model::SiblingOf(fault.site, model::Activity::kMessage), &model::Series::fault);
  return record.plan.clock == model::Clock::kReal && IsWork(fault) &&
         (messages == record.series.end() || messages->in_health == 0);
}

}  // namespace

void Healthy::Add(const model::TrialRecord& record, Span span) {
  if (record.plan.setup.condition.slowed) return;
  Totals more;
  for (const model::TrialLook& look : std::span(record.looks).subspan(span.begin, span.end - span.begin)) {
    more.length_ns += look.length_ns;
    if (!look.health) continue;
    more.health += *look.health;
    more.health_squares += *look.health * *look.health;
    more.health_values += 1;
  }
  for (const model::Series& series : record.series)
    more.counts[series.fault] += static_cast<uint64_t>(Measures::Count(series, span));
  Add({record.plan.setup, std::move(more), span.begin == 0, record.plan.clock});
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
  totals.health_squares += more.health_squares;
  totals.health_values += more.health_values;
  for (const auto& [fault, count] : more.counts) totals.counts[fault] += count;
}

Healthy::Known Healthy::For(const model::SoakSetup& setup) const {
  const std::scoped_lock lock(mutex_);
  Known known;
  for (const model::SoakSetup& one : {AsConfigured(setup), WithoutCost(setup), setup}) {
    const auto copy = [](const auto& from, const auto& key, auto& to) {
      if (const auto found = from.find(key); found != from.end()) to.insert(*found);
    };
    for (const model::Clock clock : {model::Clock::kReal, model::Clock::kSimulated}) {
      copy(known_.totals, std::pair(one, clock), known.totals);
      copy(known_.backgrounds, std::pair(one, clock), known.backgrounds);
    }
    copy(known_.ordinary, one, known.ordinary);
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
  const std::scoped_lock lock(mutex_);
  for (const model::Clock clock : {model::Clock::kReal, model::Clock::kSimulated}) {
    Trials alike = trials;
    std::erase_if(alike, [&](const model::Trial* one) { return one->clock != clock; });
    known_.backgrounds[{setup, clock}] = BackgroundOf(alike);
  }
}

void Healthy::Fill(model::TrialRecord& record) const {
  const std::scoped_lock lock(mutex_);
  const model::TrialPlan& plan = record.plan;
  const bool is_probe = plan.role == model::TrialRole::kCapacity && plan.trigger.IsNothing();
  const model::SoakSetup ground = is_probe ? AsConfigured(plan.setup) : WithoutCost(plan.setup);
  const auto totals = known_.totals.find({ground, plan.clock});
  if (totals == known_.totals.end()) return;
  const Totals& known = totals->second;
  record.healthy_ns = known.length_ns;
  if (known.health_values > 0) record.healthy_health = known.health / known.health_values;
  if (known.health_values > 1)
    record.health_deviation =
        std::sqrt(std::max(0.0, known.health_squares - (known.health * known.health / known.health_values)) /
                  (known.health_values - 1));
  const auto ordinary = known_.ordinary.find(plan.setup);
  const Span rest{0, record.trigger_begin};
  double rest_ns = 0;
  for (const model::TrialLook& look : std::span(record.looks).first(rest.end))
    rest_ns += static_cast<double>(look.length_ns);
  const auto raise_to_rest = [&](model::Series& series) {
    const double count = Measures::Count(series, rest) * static_cast<double>(known.length_ns) / rest_ns;
    series.in_health = std::max(series.in_health, static_cast<uint64_t>(count));
  };
  for (model::Series& series : record.series) {
    const auto count = known.counts.find(series.fault);
    series.in_health = count == known.counts.end() ? 0 : count->second;
    // Soft time-outs fire under a cost without any trigger. One that fired just once may be that of the outage.
    if (plan.setup.condition.slowed && !IsWork(series.fault) && Measures::Count(series, rest) > 1)
      raise_to_rest(series);
    series.ordinary = ordinary != known_.ordinary.end() && ordinary->second.contains(series.fault);
  }
  for (const auto& [key, background] : known_.backgrounds)
    if (key.first == AsConfigured(ground) || key.first == ground || key.first == plan.setup)
      AddBackground(background, std::pair(WithoutCost(key.first), key.second) == totals->first, key == totals->first,
                    record);
  for (model::Series& series : record.series)
    if (rest_ns > 0 && model::IsActivity(series.fault) && OnlyRelayCounts(record, series.fault)) raise_to_rest(series);
}

}  // namespace csnake::soak
