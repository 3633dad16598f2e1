#include "soak/evidence/background.h"

#include <algorithm>

#include "soak/judge/service_level.h"
#include "soak/tuning.h"

namespace csnake::soak {

using model::Fault;
using model::Outcome;
using model::Trial;

namespace {

// What only some controls have is the outage, begun by a hiccup of the machine. `values` lacks the zeros.
double InMostOf(size_t controls, std::vector<double> values) {
  values.resize(controls);
  std::ranges::sort(values);
  return values[(controls - 1) / 2];
}

// Earlier releases kept only what persisted in a control under a condition.
std::map<Fault, double> RatesOf(const Trial& control) {
  std::map<Fault, double> rates;
  const double seconds = static_cast<double>(std::max(kLookNs, LastedNs(control))) / kSecond;
  for (const model::ExtraWork& one : control.extra) rates[one.fault] = one.iterations / seconds;
  for (const Fault& fault : control.failures)
    rates[fault] = std::max({rates[fault], HighestRate({&control}, fault), 1 / seconds});
  return rates;
}

// Older releases kept only the health at the end. With all of its health, a trial that was not back had a signal out of bounds.
std::optional<model::Dips> DipsOf(const Trial& trial) {
  if (!trial.IsOlder() || !trial.health || trial.health->before <= 0) return trial.dips;
  const double loss = std::max(0.0, 1 - (trial.health->after / trial.health->before));
  if (!trial.health->back && loss <= kLeastLoss) return std::nullopt;
  model::Dips dips;
  for (size_t scale = 0; scale < model::kDipScales; ++scale) dips.health[scale] = loss * model::kDipScalesS[scale];
  return dips;
}

model::Dips DipsOfMost(const Trials& controls) {
  model::Dips most;
  for (const auto part : {&model::Dips::health, &model::Dips::signals})
    for (size_t scale = 0; scale < model::kDipScales; ++scale) {
      std::vector<double> losses;
      for (const Trial* one : controls) losses.push_back((DipsOf(*one).value_or(model::Dips()).*part)[scale]);
      (most.*part)[scale] = InMostOf(controls.size(), std::move(losses));
    }
  return most;
}

}  // namespace

bool Background::Explains(const Fault& failure, double per_second) const {
  const auto usual = rates.find(failure);
  return usual != rates.end() && per_second <= kLacks * usual->second;
}

Background BackgroundOf(const Trials& trials) {
  Trials controls = trials;
  std::erase_if(controls, [](const Trial* one) {
    return one->role != model::TrialRole::kControl || one->earlier || one->outcome == Outcome::kNotMade ||
           IsUnhealthy(*one);
  });
  if (controls.empty()) return {};
  int64_t oldest_ns = 0;
  for (const Trial* one : controls) oldest_ns = std::max(oldest_ns, LastedNs(*one));
  std::erase_if(controls, [&](const Trial* one) { return 2 * LastedNs(*one) < oldest_ns; });

  Background background;
  std::map<Fault, std::vector<double>> rates;
  std::vector<double> healths;
  for (const Trial* one : controls) {
    for (const auto& [fault, rate] : RatesOf(*one)) rates[fault].push_back(rate);
    background.failures.insert(one->failures.begin(), one->failures.end());
    if (one->health && one->health->before > 0) healths.push_back(one->health->before);
  }
  for (const auto& [fault, each] : rates)
    if (const double rate = InMostOf(controls.size(), each); rate > 0) background.rates[fault] = rate;
  std::erase_if(background.failures, [&](const Fault& fault) { return !background.rates.contains(fault); });
  background.health = InMostOf(controls.size(), healths);
  background.dips = DipsOfMost(controls);
  return background;
}

std::vector<Fault> FailuresOf(const Trial& trial, const Background& background) {
  std::vector<Fault> failures = trial.failures;
  std::erase_if(failures, [&](const Fault& fault) { return background.Explains(fault, HighestRate({&trial}, fault)); });
  return failures;
}

Outcome Review(const Trial& trial, const Background& background) {
  if (!model::Persists(trial.outcome) || trial.earlier) return trial.outcome;
  const bool has_failures = !FailuresOf(trial, background).empty();
  if (!HasLostHealth(trial)) return has_failures || trial.failures.empty() ? trial.outcome : Outcome::kRecovered;
  // An older release counted failures against the service level.
  const std::optional<model::Dips> dips = DipsOf(trial);
  const model::Condition condition = trial.IsOlder() ? model::Condition() : trial.setup.condition;
  if (!dips || background.health == 0 || (has_failures && trial.IsOlder()) ||
      !AreUsual(*dips, background.dips, condition))
    return trial.outcome;
  return has_failures ? Outcome::kSuspected : Outcome::kRecovered;
}

}  // namespace csnake::soak
