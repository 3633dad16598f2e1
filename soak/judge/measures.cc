#include "soak/judge/measures.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <span>

#include "model/code/ordinary.h"
#include "model/disturb/stress.h"
#include "model/runs/activity.h"
#include "soak/judge/signs.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Activity;
using model::Series;

constexpr size_t kLooksEachSecond = kSecond / kLookNs;

double Sum(const std::vector<uint64_t>& values, Span span) {
  if (values.empty()) return 0;
  const auto part = std::span(values).subspan(span.begin, span.end - span.begin);
  return static_cast<double>(std::accumulate(part.begin(), part.end(), uint64_t{0}));
}

double ToSeconds(int64_t length_ns) { return static_cast<double>(length_ns) / kSecond; }

}  // namespace

Measures::Measures(const model::TrialRecord& record) : record_(record), sources_(SourcesOf(record)), ends_ns_{0} {
  for (const model::TrialLook& look : record.looks) ends_ns_.push_back(ends_ns_.back() + look.length_ns);
  ReadHealth();
  for (const Series& series : record.series)
    if (model::IsActivity(series.fault) && !disturb::IsGauge(series.fault.site)) activities_.push_back(&series);
}

// Only a server without hooks has signs.
bool Measures::Tells(const Series& series) const {
  if (!model::IsActivity(series.fault) || !IsWork(series.fault) || series.fault == record_.plan.setup.condition.slowed)
    return true;
  if (disturb::IsGauge(series.fault.site)) return false;
  const model::Fault sign = model::SiblingOf(series.fault.site, model::Activity::kConnect);
  return std::ranges::count(record_.series, sign, &Series::fault) > 0;
}

void Measures::ReadHealth() {
  double values = 0, sum = 0, squares = 0;
  for (const std::optional<double>& health : std::span(sources_.health).first(record_.trigger_begin))
    if (health) values += 1, sum += *health, squares += *health * *health;
  if (values == 0) return;
  const double own = sum / values, others = record_.healthy_health.value_or(own);
  health_deviation_ = values > 1 ? std::sqrt(std::max(0.0, squares - sum * own) / (values - 1)) : 0;
  health_deviation_ = std::max(health_deviation_, record_.health_deviation) * std::sqrt(sources_.looks_each_round);
  // A system may be a little worse than those before it, beyond the noise of its few values. One that is much worse was
  // not healthy. A control has to show what its cost takes from health, and its rest has that cost already.
  const bool tests_cost = record_.plan.role == model::TrialRole::kControl && record_.plan.setup.condition.slowed;
  const double at_best = own + (2 * record_.health_deviation / std::sqrt(values));
  usual_health_ = tests_cost || own < kHealthLost * others ? others : std::min(at_best, others);
  health_gap_ns_ = static_cast<int64_t>(static_cast<double>(Length(before())) / values);
  const double silence_ns = kSilentGaps * static_cast<double>(health_gap_ns_);
  double newest = own, age_ns = 0;
  for (const model::TrialLook& look : record_.looks) {
    age_ns = look.health ? 0 : age_ns + static_cast<double>(look.length_ns);
    newest = sources_.health[health_.size()].value_or(newest);
    health_.push_back(age_ns > silence_ns ? 0 : newest);
  }
}

double Measures::Seconds(Span span) const { return ToSeconds(Length(span)); }

std::optional<Span> Measures::Last(int64_t length_ns, Span within) const {
  Span last{within.end, within.end};
  while (last.begin > within.begin && Length(last) < length_ns) --last.begin;
  return Length(last) >= length_ns ? std::optional(last) : std::nullopt;
}

double Measures::Count(const Series& series, Span span) { return Sum(series.counts, span); }

double Measures::Rate(const Series& series, Span span) const {
  return Length(span) > 0 ? Count(series, span) / Seconds(span) : 0;
}

double Measures::Usual(const Series& series) const {
  return record_.healthy_ns > 0 ? static_cast<double>(series.in_health) / ToSeconds(record_.healthy_ns) : 0;
}

double Measures::AtRest(const Series& series) const { return std::max(Usual(series), Rate(series, before())); }

double Measures::Occupancy(const Series& series, Span span) const {
  return Length(span) > 0 ? Sum(series.time_us, span) / 1e6 / Seconds(span) : 0;
}

double Measures::Moved(const Series& series, Span span) const {
  const auto activity = model::ActivityOf(series.fault.site);
  if (!activity || activity == Activity::kSignal || series.fault == record_.plan.setup.condition.slowed) return 0;
  if (disturb::IsGauge(series.fault.site)) return 0;
  double moved = 0;
  for (const Series* other : activities_)
    if (other != &series && model::ActivityOf(other->fault.site) == activity)
      if (const double rate = Rate(*other, span); kMoreWork * rate < Usual(*other)) moved += Usual(*other) - rate;
  return moved;
}

bool Measures::IsNew(const Series& series, Span span) const {
  if (IsWork(series.fault) || series.ordinary) return false;
  const double count = Count(series, span), usual = Usual(series);
  if (const double moved = Moved(series, span); moved > 0 && count <= 1 + kMoved * moved * Seconds(span)) return false;
  if (series.in_health == 0) return count > 0;
  if (count <= kLacks * usual * Seconds(span) || count < kDeviations) return false;
  return !model::IsOrdinary(series.fault.kind, usual, UsualAnswers(series));
}

double Measures::UsualAnswers(const Series& series) const {
  double answers = 0;
  for (const Series& other : record_.series)
    if (other.fault.site == series.fault.site) answers += Usual(other);
  return answers;
}

bool Measures::HasMoreWork(Span span, double factor) const {
  return std::ranges::any_of(record_.series, [&](const Series& series) {
    return IsWork(series.fault) && Tells(series) && IsAbove(series, span, factor);
  });
}

// Any server logs, connects and forks now and then. At full health that is a sign only of work that is begun again. Log
// lines also have to tell of trouble, because steady work is logged too.
bool Measures::IsSign(const Series& activity, Span span) const {
  const auto kind = model::ActivityOf(activity.fault.site);
  const model::TrialPlan& plan = record_.plan;
  if (kind == Activity::kSignal) return !KeepsBounds(span);
  if (plan.role == model::TrialRole::kControl && plan.setup.condition.IsNone()) return false;
  if (!IsHealthBack(span)) return true;
  // The survivors keep calling a server that is gone, and complain about it.
  if (!record_.taken_away.empty()) return BeginsWork(activity.fault) && HasMoreWork(span, kMoved);
  if (kind == Activity::kLogLine && std::ranges::none_of(Looks(span), &model::TrialLook::complaints)) return false;
  if (plan.setup.condition.slowed) return true;  // A cost holds back the work that would show.
  if (BeginsWork(activity.fault) && Count(activity, span) >= std::max(kLacks, kMoved * Seconds(span))) return true;
  return HasMoreWork(span, kind == Activity::kLogLine ? kMoved : kMoreWork);
}

bool Measures::IsFailure(const Series& series, Span span) const {
  if (!IsExplicit(series.fault, series.role) || !IsNew(series, span)) return false;
  if (model::IsActivity(series.fault)) return IsSign(series, span);
  if (!record_.taken_away.empty() && !health_.empty() && IsHealthBack(span)) return false;
  // Another healthy state runs other code, with its own "not found" and "is it due?". An exception is never that, nor is
  // a time-out that ends in an error, nor a time-out or limit that a healthy system asks without its firing.
  const bool gives_up = model::HasOutcomes(series.fault.kind) ? IsReversed(series) : ChecksTime(series.role);
  // Health above the usual counts wasted work, so it does not show that the system is well.
  const bool is_well = !health_.empty() && IsHealthBack(span) && kHealthBack * Health(span) <= usual_health_;
  return !is_well || gives_up || series.fault.kind == model::Kind::kThrow || Rate(series, span) < model::kOrdinaryCount;
}

bool Measures::Fails(Span span, double times) const {
  return std::ranges::any_of(
      record_.series, [&](const Series& series) { return IsFailure(series, span) && Count(series, span) >= times; });
}

// Of a count over so many seconds: its own noise, which is at least that of a Poisson process, and that of its mean.
double Measures::Deviation(const Series& series, double seconds) const {
  const double mean = Rate(series, before());
  double squares = 0, parts = 0;
  for (size_t end = before().end; end >= kLooksEachSecond; end -= kLooksEachSecond, parts += 1)
    squares += std::pow(Rate(series, {end - kLooksEachSecond, end}) - mean, 2);
  const double known = std::max(1.0, Seconds(before()));
  const double variance = std::max({parts > 1 ? squares / (parts - 1) : 0, mean, 1 / known});
  return std::sqrt(seconds * variance * (1 + seconds / known));
}

bool Measures::IsAbove(const Series& series, Span span, double factor) const {
  const double count = Count(series, span);
  if (count == 0) return false;
  const double expected = (AtRest(series) + Moved(series, span)) * Seconds(span);
  return count > factor * expected && count > expected + kDeviations * Deviation(series, Seconds(span));
}

bool Measures::IsBelow(const Series& series, Span span, double factor) const {
  const double count = Count(series, span);
  const double expected = std::min(Usual(series), Rate(series, before())) * Seconds(span);
  if (count * factor >= expected) return false;
  for (size_t end = before().end; end >= kLooksEachSecond; end -= kLooksEachSecond)
    if (Count(series, {end - kLooksEachSecond, end}) == 0) return false;
  return count < expected - kDeviations * Deviation(series, Seconds(span));
}

bool Measures::IsFrozen(Span span) const {
  const auto counts = [](Span part) {
    return [part](const Series& series) { return !model::IsActivity(series.fault) && Count(series, part) > 0; };
  };
  return std::ranges::none_of(record_.series, counts(span)) && std::ranges::any_of(record_.series, counts(before()));
}

double Measures::Health(Span span) const {
  if (health_.empty() || span.begin == span.end) return 0;
  const auto part = std::span(health_).subspan(span.begin, span.end - span.begin);
  return std::accumulate(part.begin(), part.end(), 0.0) / static_cast<double>(part.size());
}

double Measures::HealthNoise(Span span) const {
  if (health_.empty()) return 0;
  const double values = std::max(1.0, static_cast<double>(Length(span)) / static_cast<double>(health_gap_ns_));
  return kDeviations * health_deviation_ / std::sqrt(values);
}

double Measures::ExpectedHealth() const {
  return std::max(0.0, usual_health_) * (record_.taken_away.empty() ? 1 : 1 - record_.absent_share);
}

double Measures::NoiseShare(int64_t length_ns) const {
  if (ExpectedHealth() <= 0) return 0;
  const auto inverse = [&](int64_t some_ns) {
    return std::min(1.0, static_cast<double>(health_gap_ns_) / static_cast<double>(some_ns));
  };
  // The usual health is estimated once, and spans are tested all the time, so its error counts for half as much.
  const double variance = inverse(length_ns) + (inverse(std::max(record_.healthy_ns, Length(before()))) / 2);
  return kDeviations * health_deviation_ * std::sqrt(variance) / usual_health_;
}

double Measures::StepNoiseShare(Span span) const {
  if (ExpectedHealth() <= 0 || Length(span) == 0) return 0;
  double squares = 0;
  for (size_t look = span.begin + 1; look < span.end; ++look) squares += std::pow(health_[look] - health_[look - 1], 2);
  const double gap_s = ToSeconds(health_gap_ns_);
  return std::sqrt(squares * sources_.looks_each_round / 2 / Seconds(span)) * gap_s / ExpectedHealth();
}

bool Measures::Serves(Span span) const {
  const double expected = ExpectedHealth();
  return Health(span) >= std::clamp(expected - HealthNoise(span), kHealthLost * expected, kHealthBack * expected);
}

bool Measures::KeepsBounds(Span span) const {
  // A signal that asks a server which was taken away has no value.
  if (!record_.taken_away.empty())
    return 2 * std::ranges::count_if(Looks(span),
                                     [](const model::TrialLook& look) {
                                       return std::ranges::any_of(look.headroom,
                                                                  [](const auto& one) { return one.value_or(0) < 0; });
                                     }) <=
           std::ssize(Looks(span));
  return std::ranges::none_of(activities_, [&](const Series* one) {
    return model::ActivityOf(one->fault.site) == Activity::kSignal &&
           2 * Count(*one, span) * model::kSignalTickNs > static_cast<double>(Length(span));
  });
}

bool Measures::IsStarved(Span span) const {
  int64_t waited_ns = 0, busy_ns = 0, own_ns = 0;
  for (const model::TrialLook& look : Looks(span))
    waited_ns += look.longest_wait_ns, busy_ns += look.machine_busy_ns, own_ns += look.cpu_ns;
  // A system that keeps the machine busy by itself is overloaded, and that is for the judge to see.
  return ToSeconds(waited_ns) > kStarvedWait * Seconds(span) &&
         ToSeconds(busy_ns) > kStarvedBusy * record_.processors * Seconds(span) && busy_ns > 2 * own_ns;
}

}  // namespace csnake::soak
