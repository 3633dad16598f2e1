#include "soak/evidence/trials.h"

#include <algorithm>
#include <map>
#include <utility>

#include "model/runs/activity.h"
#include "model/trials/held_test.h"
#include "soak/judge/signs.h"
#include "soak/tuning.h"

namespace csnake::soak {

using model::Fault;
using model::Outcome;
using model::Trial;

Trials TrialsOf(std::span<const Trial> trials, const model::SoakSetup& setup) {
  Trials some;
  for (const Trial& trial : trials)
    if (trial.setup == setup && !model::IsProbe(trial.role)) some.push_back(&trial);
  std::ranges::stable_sort(some, {}, &Trial::made_ns);
  return some;
}

bool SameTrigger(const model::Trigger& a, const model::Trigger& b) {
  return a.fault == b.fault && a.event == b.event && a.program == b.program && a.instance == b.instance;
}

model::Trigger WithLength(model::Trigger trigger, int64_t length_ns) {
  trigger.length_ns = length_ns;
  return trigger;
}

bool ShareHalf(const std::vector<Fault>& a, const std::vector<Fault>& b) {
  if (a.empty() || b.empty()) return a.empty() && b.empty();
  const auto common = std::ranges::count_if(a, [&](const Fault& fault) { return std::ranges::count(b, fault) > 0; });
  return 2 * common >= std::min(std::ssize(a), std::ssize(b));
}

bool IsUnhealthy(const Trial& control) {
  if (control.outcome != Outcome::kStayed) return control.outcome == Outcome::kDown;
  if (control.health) return !control.health->back;
  // A held test has many errors of its own, so only the return of its slowed recovery is an outage.
  if (control.setup.condition.slowed && model::IsHeldTest(control.setup)) return FeedsSlowedLoop(control);
  // One that was overloaded before its watch began has neither health nor anything that persists.
  return control.persists.empty() || HasExtraWork(control);
}

// Only the course tells how long a restart or a command took.
int64_t LastedNs(const Trial& trial) {
  const int64_t length_ns = trial.trigger.length_ns;
  const model::Course& course = trial.course;
  return trial.watched_ns +
         (length_ns > 0 ? length_ns : (course.trigger_end - course.trigger_begin) * course.window_ns);
}

bool HasExtraWork(const Trial& trial) { return std::ranges::any_of(trial.persists, IsWork); }

bool FeedsSlowedLoop(const Trial& trial) {
  const auto& slowed = trial.setup.condition.slowed;
  return !slowed || std::ranges::count(trial.persists, *slowed) > 0;
}

const model::Rate* FindRate(const Trial& trial, const std::optional<Fault>& fault) {
  const auto rate = std::ranges::find(trial.rates, fault, &model::Rate::fault);
  return rate == trial.rates.end() ? nullptr : &*rate;
}

const model::ExtraWork* FindExtra(const Trial& trial, const std::optional<Fault>& fault) {
  const auto work = std::ranges::find(trial.extra, fault, &model::ExtraWork::fault);
  return work == trial.extra.end() || trial.outcome != Outcome::kRecovered ? nullptr : &*work;
}

std::optional<double> ShareOfItsWork(const Trial& trial) {
  const model::Rate* rate = RateOfSlowed(trial);
  if (FeedsSlowedLoop(trial) || rate == nullptr || rate->usual == 0 || model::IsActivity(rate->fault))
    return std::nullopt;
  return rate->per_second / rate->usual;
}

double ExtraOfSlowed(const Trial& trial) {
  const model::Rate* loop = RateOfSlowed(trial);
  return loop == nullptr ? 0 : loop->per_second - loop->usual;
}

double HighestRate(const Trials& trials, const Fault& fault) {
  double most = 0;
  for (const Trial* trial : trials)
    if (const model::Rate* rate = FindRate(*trial, fault)) most = std::max(most, rate->per_second);
  return most;
}

bool Overrules(const Trial& other, const Trial& sweep) {
  return sweep.role == model::TrialRole::kSweep && sweep.outcome != Outcome::kDown && model::Repeats(other.role) &&
         other.outcome == Outcome::kRecovered && other.setup == sweep.setup &&
         SameTrigger(other.trigger, sweep.trigger) && other.trigger.length_ns >= sweep.trigger.length_ns;
}

std::vector<Fault> InMost(const Trials& trials, std::vector<Fault> Trial::* list) {
  std::map<Fault, std::pair<size_t, size_t>> seen;  // Times, and the sum of its places.
  for (const Trial* trial : trials)
    for (size_t place = 0; place < (trial->*list).size(); ++place) {
      auto& [times, places] = seen[(trial->*list)[place]];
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

void AddPlans(model::TrialPlan plan, int number, const Trials& trials, std::vector<model::TrialPlan>& plans) {
  std::set<int> taken;
  for (const Trial* trial : trials)
    if (trial->role == plan.role && trial->trigger == plan.trigger && trial->knocked_out == plan.knocked_out)
      taken.insert(trial->repeat);
  for (; number > 0; ++plan.repeat) {
    if (taken.contains(plan.repeat)) continue;
    plans.push_back(plan);
    --number;
  }
}

}  // namespace csnake::soak
