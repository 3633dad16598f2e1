#include "campaign/confirmations.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <numeric>
#include <tuple>
#include <utility>

#include "campaign/feedback.h"
#include "campaign/log_lines.h"
#include "campaign/tipping_point.h"
#include "campaign/tuning.h"

namespace csnake::campaign {
namespace {

using model::Fault;
using model::Outcome;
using model::Trial;

static_assert(kSeries == 2 * kFresh);

// At the end of the watch, its sign of health is clearly less than before.
bool HealthFell(const model::Course& course) {
  if (course.rates.empty() || course.rates.front().fault) return false;
  const model::RateLine& health = course.rates.front();
  const auto late = std::span(health.per_second).last(health.per_second.size() / 3);
  return kClearlyMore * std::reduce(late.begin(), late.end()) < health.usual_low * static_cast<double>(late.size());
}

bool IsControlOf(const Trial& control, const Trial& triggered) {
  return control.fresh && triggered.fresh && IsControl(control.repeat) && !IsControl(triggered.repeat) &&
         control.setup == triggered.setup && control.repeat / kSeries == triggered.repeat / kSeries &&
         control.trigger.length_ns == triggered.trigger.length_ns;
}

// Errors tell outages apart better than work, which much has in common.
std::vector<Fault> ErrorsOf(const std::vector<Fault>& faults) {
  std::vector<Fault> errors;
  std::ranges::copy_if(faults, std::back_inserter(errors),
                       [](const Fault& fault) { return fault.kind != model::Kind::kDelay; });
  return errors.empty() ? faults : errors;
}

// What persisted in most of the trials, in the order of those in which it was strongest.
std::vector<Fault> InMost(const std::vector<const Trial*>& trials) {
  std::map<Fault, std::pair<size_t, size_t>> seen;  // Times, and sum of places.
  for (const Trial* trial : trials)
    for (size_t place = 0; place < trial->persists.size(); ++place) {
      auto& [times, places] = seen[trial->persists[place]];
      ++times;
      places += place;
    }
  std::vector<Fault> most;
  for (const auto& [fault, times] : seen)
    if (2 * times.first > trials.size()) most.push_back(fault);
  std::ranges::stable_sort(most, {}, [&](const Fault& fault) {
    const auto& [times, places] = seen.at(fault);
    return static_cast<double>(places) / static_cast<double>(times);
  });
  return most;
}

// Lines that each system with the trigger repeats, clearly more often than those without it.
std::vector<model::LogLine> LogOf(const std::vector<const Trial*>& stayed, const std::vector<const Trial*>& controls) {
  const auto mean = [](const std::vector<const Trial*>& trials, const std::string& text, bool in_all) {
    double sum = 0;
    for (const Trial* trial : trials) {
      const auto line = std::ranges::find(trial->log, text, &model::LogLine::text);
      if (line != trial->log.end())
        sum += line->per_second;
      else if (in_all)
        return 0.0;
    }
    return sum / static_cast<double>(trials.size());
  };
  std::vector<model::LogLine> lines;
  for (const model::LogLine& line : stayed.front()->log) {
    const model::LogLine told{line.text, mean(stayed, line.text, true), mean(controls, line.text, false)};
    if (told.per_second > kClearlyMore * told.usual) lines.push_back(told);
  }
  KeepCommonest(lines, kLogLinesShown);
  return lines;
}

// A series that is complete and says that the trigger did it.
std::optional<model::Confirmation> Conclude(const std::vector<const Trial*>& series) {
  model::Confirmation outage;
  std::vector<const Trial*> stayed, controls;
  for (const Trial* trial : series) {
    if (IsControl(trial->repeat)) {
      controls.push_back(trial);
      ++outage.without_of;
    } else {
      ++outage.with_of;
      if (trial->outcome == Outcome::kStayed) stayed.push_back(trial);
    }
  }
  outage.with = static_cast<int>(stayed.size());
  outage.persists = InMost(stayed);
  for (const Trial* control : controls) outage.without += FailsToo(*control, outage.persists) ? 1 : 0;
  if (outage.with != kFresh || outage.with_of != kFresh || outage.without != 0 || outage.without_of != kFresh)
    return std::nullopt;
  if (!stayed.front()->trigger.IsFromOutside()) return std::nullopt;
  outage.setup = stayed.front()->setup;
  outage.trigger = stayed.front()->trigger;
  outage.course = stayed.front()->course;
  for (const Trial* control : controls)
    std::erase_if(outage.persists,
                  [&](const Fault& fault) { return std::ranges::count(control->persists, fault) > 0; });
  outage.log = LogOf(stayed, controls);
  return outage;
}

void AddOtherTrials(std::span<const Trial> trials, model::Confirmation& outage) {
  TippingPoint tipping;
  for (const Trial& trial : trials) {
    if (trial.setup != outage.setup || trial.trigger.IsNothing()) continue;
    const bool stayed = trial.outcome == Outcome::kStayed;
    if (SameTrigger(trial.trigger, outage.trigger)) {
      if (stayed || trial.outcome == Outcome::kRecovered) tipping.Add(trial.trigger.length_ns, stayed);
    } else if (stayed && SameCascade(trial.persists, outage.persists) &&
               std::ranges::none_of(outage.others,
                                    [&](const model::Trigger& other) { return SameTrigger(other, trial.trigger); })) {
      outage.others.push_back(trial.trigger);
    }
  }
  outage.recovered_ns = tipping.recovered_ns();
  outage.rough = outage.trigger.length_ns > 0 && tipping.Next().has_value();
  if (tipping.stayed_ns() > 0) outage.trigger.length_ns = tipping.stayed_ns();
  // The timeline is of the trigger that the sentence names.
  const model::Course fresh = outage.course;
  int64_t watched_ns = 0;
  for (const Trial& trial : trials)
    if (trial.setup == outage.setup && trial.trigger == outage.trigger && trial.outcome == Outcome::kStayed &&
        trial.watched_ns > watched_ns) {
      watched_ns = trial.watched_ns;
      outage.course = trial.course;
    }
  // What is usual a fresh system tells: a used one may still have been making up for the trial before.
  for (model::RateLine& rate : outage.course.rates)
    if (const auto usual = std::ranges::find(fresh.rates, rate.fault, &model::RateLine::fault);
        usual != fresh.rates.end()) {
      rate.usual_low = usual->usual_low;
      rate.usual_high = usual->usual_high;
    }
}

}  // namespace

bool SameTrigger(const model::Trigger& a, const model::Trigger& b) {
  return a.fault == b.fault && a.event == b.event && a.program == b.program && a.instance == b.instance;
}

std::vector<Fault> Common(const std::vector<Fault>& a, const std::vector<Fault>& b) {
  std::vector<Fault> common;
  std::ranges::copy_if(a, std::back_inserter(common),
                       [&](const Fault& fault) { return std::ranges::find(b, fault) != b.end(); });
  return common;
}

bool SameCascade(const std::vector<Fault>& a, const std::vector<Fault>& b) {
  const auto errors_a = ErrorsOf(a), errors_b = ErrorsOf(b);
  const auto common = static_cast<double>(Common(errors_a, errors_b).size());
  return common > 0 && common >= kSameCascade * static_cast<double>(std::min(errors_a.size(), errors_b.size()));
}

bool FailsToo(const Trial& control, const std::vector<Fault>& persists) {
  if (control.outcome != Outcome::kStayed && control.outcome != Outcome::kDown) return false;
  if (control.persists.empty() || !control.stopped.empty() || HealthFell(control.course)) return true;
  const auto errors = ErrorsOf(persists), common = Common(errors, control.persists);
  // The first error is the one that the outage is told by.
  return !common.empty() && (common.front() == errors.front() ||
                             static_cast<double>(common.size()) >= kSameCascade * static_cast<double>(errors.size()));
}

bool FailsByItself(std::span<const Trial> trials, const model::SoakSetup& setup) {
  const auto fails = [&](const Trial& control) {
    return control.fresh && control.setup == setup && std::ranges::any_of(trials, [&](const Trial& triggered) {
             return IsControlOf(control, triggered) && FailsToo(control, triggered.persists);
           });
  };
  return std::ranges::count_if(trials, fails) >= kDegraded;
}

std::vector<model::Confirmation> ConfirmationsOf(std::span<const Trial> trials) {
  // A later sweep, such as that of a changed build, counts its outages from 0 again: a series may have the number of
  // another one.
  std::map<std::tuple<model::SoakSetup, int, model::Trigger>, std::vector<const Trial*>> series;
  for (const Trial& trial : trials)
    if (trial.fresh && !IsControl(trial.repeat))
      series[{trial.setup, trial.repeat / kSeries, trial.trigger}].push_back(&trial);
  for (auto& [key, one] : series)
    for (const Trial& trial : trials)
      if (IsControlOf(trial, *one.front())) one.push_back(&trial);
  std::vector<model::Confirmation> confirmations;
  for (const auto& [key, one] : series) {
    auto outage = Conclude(one);
    if (!outage || FailsByItself(trials, outage->setup)) continue;
    if (std::ranges::any_of(
            one, [&](const Trial* trial) { return !IsControl(trial->repeat) && LacksFeedback(trials, *trial); }))
      continue;
    AddOtherTrials(trials, *outage);
    const bool known = std::ranges::any_of(confirmations, [&](const model::Confirmation& other) {
      return other.setup == outage->setup && SameTrigger(other.trigger, outage->trigger) &&
             SameCascade(other.persists, outage->persists);
    });
    if (!known) confirmations.push_back(*std::move(outage));
  }
  return confirmations;
}

}  // namespace csnake::campaign
