// The numbers and sentences in this file describe stored data. Never share them with today's rules and messages.
#include "store/upgrade/trials.h"

#include <algorithm>
#include <numeric>
#include <span>
#include <string_view>
#include <utility>

#include "model/trials/soak.h"
#include "store/upgrade/setup.h"

namespace csnake::store {
namespace {

using model::Caveat;
using model::Outcome;
using model::TrialRole;

constexpr int64_t kOneSecondNs = 1'000'000'000;
constexpr int kFirstBisection = 1000;  // Of `repeat`. Fresh trials with an odd one are controls.
constexpr double kHealthFell = 1.5;    // The last third has less than the usual low divided by this.
constexpr std::string_view kClocksDiffer = "a trial differs between the two clocks: ";

bool HasRole(const auto& trial, TrialRole role) { return trial.role() == std::to_underlying(role); }
bool EndedAs(const schema::Trial& trial, Outcome outcome) { return trial.outcome() == std::to_underlying(outcome); }
void SetOutcome(schema::Trial& trial, Outcome outcome) { trial.set_outcome(std::to_underlying(outcome)); }

// Damaged bytes may hold any length, so the sum wraps.
int64_t SumNs(int64_t a, int64_t b) {
  return static_cast<int64_t>(static_cast<uint64_t>(a) + static_cast<uint64_t>(b));
}

void AddHealth(schema::Trial& trial) {
  if (trial.course().rates().empty() || trial.course().rates(0).has_fault()) return;
  const schema::RateLine& line = trial.course().rates(0);
  const std::span all(line.per_second().data(), static_cast<size_t>(line.per_second_size()));
  const auto late = all.last(all.size() / 3);
  if (late.empty()) return;
  schema::HealthChange& health = *trial.mutable_health();
  health.set_before(std::midpoint(line.usual_low(), line.usual_high()));
  health.set_after(std::reduce(late.begin(), late.end()) / static_cast<double>(late.size()));
  health.set_back(kHealthFell * health.after() >= line.usual_low());
}

// Such a trial has no record and gets no rates. Its outage is named by the cycle whose faults persist.
void AddRole(schema::Trial& trial) {
  const bool has_trigger = trial.trigger().has_fault() || !trial.trigger().event().empty();
  TrialRole role = trial.repeat() >= kFirstBisection && has_trigger ? TrialRole::kBisect : TrialRole::kSweep;
  if (trial.fresh()) role = trial.repeat() % 2 != 0 ? TrialRole::kControl : TrialRole::kConfirm;
  trial.set_role(std::to_underlying(role));
  trial.set_earlier(true);
  for (const schema::Fault& fault : trial.persists())
    if (model::IsError(static_cast<model::Kind>(fault.kind()))) *trial.add_failures() = fault;
  AddHealth(trial);
}

Caveat CaveatIn(std::string_view note) {
  if (note.starts_with("the ablation changed nothing") || note.starts_with("the knock-out changed nothing"))
    return Caveat::kIdleAblation;
  if (note.starts_with("the cost changed nothing")) return Caveat::kIdleStress;
  return note.starts_with("it fell back when the") ? Caveat::kFellBack : Caveat::kNone;
}

// How often its failures occurred in the later half of the observation.
double LateFailures(const schema::Trial& trial) {
  double per_second = 0;
  for (const schema::Rate& rate : trial.rates())
    for (const schema::Fault& failure : trial.failures())
      if (failure.SerializeAsString() == rate.fault().SerializeAsString()) per_second += rate.per_second();
  return per_second * static_cast<double>(trial.watched_ns()) / kOneSecondNs / 2;
}

// Releases without windows had other names for three outcomes.
void RenameOutcome(schema::Trial& trial) {
  // Failures counted against the service level.
  if (EndedAs(trial, Outcome::kStayed) && trial.health().back() && !trial.earlier())
    SetOutcome(trial, Outcome::kSuspected);
  // One stray failure left an ablation without health undecided.
  if (EndedAs(trial, Outcome::kUndecided) && !trial.knocked_out().empty() && !trial.has_health() && !trial.is_void() &&
      LateFailures(trial) < 3)
    SetOutcome(trial, Outcome::kRecovered);
  // Errors alone made a control "not come back".
  if (EndedAs(trial, Outcome::kDown) && trial.earlier() && HasRole(trial, TrialRole::kControl) &&
      !trial.persists().empty() && trial.stopped().empty())
    SetOutcome(trial, Outcome::kStayed);
}

void SetSteadyDips(double lost_share, schema::Dips& dips) {
  dips.Clear();
  for (const double scale_s : model::kDipScalesS) {
    dips.add_health(lost_share * scale_s);
    dips.add_signals(0);
  }
}

// Only the health at the end is known. With all of its health, a trial that was not back had a signal out of bounds.
void AddDips(schema::Trial& trial) {
  const schema::HealthChange& health = trial.health();
  const bool is_plain = trial.failures().empty() && !trial.setup().has_condition();
  if (health.before() <= 0 || !(HasRole(trial, TrialRole::kControl) || is_plain)) return;
  const double lost_share = std::max(0.0, 1 - (health.after() / health.before()));
  if (health.back() || lost_share > 0.05) SetSteadyDips(lost_share, *trial.mutable_dips());
}

void SetWindow(int64_t calm_ns, int64_t horizon_ns, auto& trial) {
  schema::Window& window = *trial.mutable_window();
  window.set_calm_ns(calm_ns);
  window.set_patience_ns(horizon_ns);
  window.set_horizon_ns(horizon_ns);
  window.set_is_brief(!HasRole(trial, TrialRole::kLongWatch));
}

void AddWindow(schema::Trial& trial) {
  if (trial.caveat() == 0) trial.set_caveat(std::to_underlying(CaveatIn(trial.note())));
  trial.set_is_slow(HasRole(trial, TrialRole::kLongWatch) && EndedAs(trial, Outcome::kRecovered) &&
                    !trial.setup().has_condition() && trial.recovery_ns() > 10 * kOneSecondNs);
  RenameOutcome(trial);
  // Its repeated work was seen but has no rate, and no ablation can be asked of it.
  if (trial.earlier() && EndedAs(trial, Outcome::kStayed))
    trial.set_hides_work(std::ranges::count(trial.persists(), uint32_t{std::to_underlying(model::Kind::kDelay)},
                                            &schema::Fault::kind) > 0);
  AddDips(trial);
  // A shorter calm time would make a gate ask for its required trials again.
  SetWindow(60 * kOneSecondNs, std::max<int64_t>(1, trial.watched_ns()), trial);
  if (trial.real_ns() == 0 && trial.clock() == std::to_underlying(model::Clock::kReal))
    trial.set_real_ns(SumNs(trial.trigger().length_ns(), trial.watched_ns()));
}

// The horizon has passed, so that the record is judged on what was observed.
void AddWindow(schema::TrialRecord& record) {
  int64_t watched_ns = 0;
  const uint64_t first = record.has_released() ? record.released() : record.trigger_end();
  for (uint64_t i = first; std::cmp_less(i, record.looks_size()); ++i)
    watched_ns = SumNs(watched_ns, record.looks(static_cast<int>(i)).length_ns());
  SetWindow(std::max(2 * kOneSecondNs, watched_ns / 3), 1, record);
  if (!record.taken_away().empty() && record.absent_share() == 0) record.set_absent_share(0.5);
  if (record.lost_with_age() > 0) SetSteadyDips(record.lost_with_age(), *record.mutable_usual_dips());
}

// The remarks were all that told of such clocks.
void AddOwnClocks(auto& trial) {
  schema::OwnClocks& clocks = *trial.mutable_own_clocks();
  for (const std::string& remark : trial.remarks()) {
    if (const size_t at = remark.find(kClocksDiffer); at != std::string::npos) clocks.set_difference(remark.substr(at));
    const size_t end = remark.rfind(", which stays real; ");
    if (end == std::string::npos) continue;
    clocks.add_suspects(remark.substr(0, end));
    clocks.set_is_unchecked(remark.ends_with("pass --clock real"));
  }
}

}  // namespace

void Upgrade(schema::Trial& trial) {
  if (trial.role() == 0) AddRole(trial);
  if (const int64_t factor = UpgradeSetup(*trial.mutable_setup()); factor > 1) {
    trial.mutable_trigger()->set_length_ns(TimesFactor(trial.trigger().length_ns(), factor));
    trial.mutable_course()->set_window_ns(TimesFactor(trial.course().window_ns(), factor));
    trial.set_recovery_ns(TimesFactor(trial.recovery_ns(), factor));
    trial.set_watched_ns(TimesFactor(trial.watched_ns(), factor));
  }
  if (!trial.has_window()) AddWindow(trial);
  if (!trial.has_own_clocks()) AddOwnClocks(trial);
}

void Upgrade(schema::TrialRecord& record) {
  if (const int64_t factor = UpgradeSetup(*record.mutable_setup()); factor > 1) {
    record.mutable_trigger()->set_length_ns(TimesFactor(record.trigger().length_ns(), factor));
    for (schema::Look& look : *record.mutable_looks()) look.set_length_ns(TimesFactor(look.length_ns(), factor));
    record.set_healthy_ns(TimesFactor(record.healthy_ns(), factor));
    record.set_before_ns(TimesFactor(record.before_ns(), factor));
  }
  if (!record.has_window()) AddWindow(record);
  if (record.has_own_clocks()) return;
  AddOwnClocks(record);
  if (record.needs_real_time().starts_with(kClocksDiffer))
    record.mutable_own_clocks()->set_difference(record.needs_real_time());
}

}  // namespace csnake::store
