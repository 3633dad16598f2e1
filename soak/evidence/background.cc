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

// A failure may begin only with age, so it counts with its rate at the end of the control.
std::map<Fault, double> RatesOf(const Trial& control) {
  std::map<Fault, double> rates;
  const double seconds = static_cast<double>(std::max(kLookNs, LastedNs(control))) / kSecond;
  for (const model::ExtraWork& one : control.extra) rates[one.fault] = one.iterations / seconds;
  for (const Fault& fault : control.failures)
    rates[fault] = std::max({rates[fault], HighestRate({&control}, fault), 1 / seconds});
  return rates;
}

model::Dips DipsOfMost(const Trials& controls) {
  model::Dips most;
  for (const auto part : {&model::Dips::health, &model::Dips::signals})
    for (size_t scale = 0; scale < model::kDipScales; ++scale) {
      std::vector<double> losses;
      for (const Trial* one : controls) losses.push_back((one->dips.value_or(model::Dips()).*part)[scale]);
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
    return one->role != model::TrialRole::kControl || one->outcome == Outcome::kNotMade || IsUnhealthy(*one);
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
  if (!model::Persists(trial.outcome)) return trial.outcome;
  const bool has_failures = !FailuresOf(trial, background).empty();
  if (!HasLostHealth(trial)) return has_failures || trial.failures.empty() ? trial.outcome : Outcome::kRecovered;
  if (!trial.dips || background.health == 0 || !AreUsual(*trial.dips, background.dips, trial.setup.condition))
    return trial.outcome;
  return has_failures ? Outcome::kSuspected : Outcome::kRecovered;
}

Trial Reviewed(Trial trial, const Background& background) {
  const Outcome outcome = Review(trial, background);
  if (outcome == trial.outcome) return trial;
  trial.outcome = outcome;
  trial.note = "controls have the same";
  if (trial.health) trial.health->back = true;
  if (outcome == Outcome::kRecovered) trial.persists.clear(), trial.failures.clear(), trial.rates.clear();
  return trial;
}

}  // namespace csnake::soak
