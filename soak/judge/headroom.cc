#include "soak/judge/headroom.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include "soak/judge/signs.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::HeadroomSeries;
using model::Margin;
using model::Series;

constexpr double kAlmost = 0.99;  // The greatest share of what did not fire.

// The parts of a record.
struct Times {
  Span rest;
  Span trigger;
  Span soon;   // The trigger, and the time in which what it has held up is noticed.
  Span since;  // The trigger and the whole watch.
  int64_t length_ns;
};

// All that a record has about one fault.
struct Evidence {
  model::Role role = {};
  const Series* fired = nullptr;     // Null: it never occurred in this system.
  const Series* opposite = nullptr;  // The other outcome of its condition.
  std::vector<const HeadroomSeries*> distances = {};
};

Times TimesOf(const Measures& measures) {
  const model::TrialRecord& record = measures.record();
  const Span trigger{record.trigger_begin, record.trigger_end}, since{trigger.begin, record.looks.size()};
  const int64_t length_ns =
      record.plan.trigger.length_ns > 0 ? record.plan.trigger.length_ns : measures.Length(trigger);
  Span soon = trigger;
  while (soon.end < since.end && measures.Length({trigger.end, soon.end}) < std::max(kQuietNs, length_ns)) ++soon.end;
  return {measures.before(), trigger, soon, since, length_ns};
}

// The looks of the span in which the comparison was made.
std::vector<size_t> Asked(const HeadroomSeries& series, Span span) {
  std::vector<size_t> looks;
  for (size_t look = span.begin; look < span.end; ++look)
    if (series.least[look] >= 0) looks.push_back(look);
  return looks;
}

std::vector<double> LeastIn(const HeadroomSeries& series, Span span) {
  std::vector<double> values;
  values.reserve(span.end - span.begin);
  for (size_t look = span.begin; look < span.end; ++look)
    if (series.least[look] >= 0) values.push_back(series.least[look]);
  return values;
}

// The greatest distance, without those of a deadline in a far future that stands for "never".
double Farthest(const HeadroomSeries& series) {
  std::vector<double> usual = LeastIn(series, {0, series.least.size()});
  std::erase(usual, 0.0);
  if (usual.empty()) return 0;
  std::ranges::nth_element(usual, usual.begin() + std::ssize(usual) / 2);
  const double bound = kFarOff * usual[usual.size() / 2];
  double farthest = 0;
  for (const std::vector<float>* values : {&series.least, &series.most})
    for (const double value : *values)
      if (value <= bound) farthest = std::max(farthest, value);
  return farthest;
}

double ShareIn(const HeadroomSeries& series, Span span) {
  const std::vector<double> values = LeastIn(series, span);
  const double farthest = Farthest(series);
  if (values.empty() || farthest == 0) return kUnmeasured;
  return std::clamp(1 - std::ranges::min(values) / farthest, 0.0, kAlmost);
}

// Whether the distance stopped falling with the trigger. That of a timer falls in any case, until the timer fires.
bool Relented(const HeadroomSeries& series, const Times& times, double nearest, double approach) {
  const std::vector<size_t> asked = Asked(series, times.since);
  if (series.least[asked.back()] >= nearest + kComesBack * approach) return true;
  // A deadline is asked only while something is pending.
  size_t gap = 0;
  for (size_t i = 1; i < asked.size(); ++i) gap = std::max(gap, asked[i] - asked[i - 1]);
  return asked.size() >= kTellingLooks && times.since.end - asked.back() > 2 * gap + 1;
}

// The share of the approach that was made within `span`; 0 when the comparison was not made there.
double MadeIn(const HeadroomSeries& series, Span span, double base, double approach) {
  const std::vector<double> values = LeastIn(series, span);
  return values.empty() ? 0 : (base - std::ranges::min(values)) / approach;
}

// Whether it is about that length, in seconds or a thousandth part of them. A wait has nanoseconds.
bool IsAsLong(double approach, bool is_wait, double length_ns, std::array<double, 2> shares = kShareOfTrigger) {
  const double each_second = approach * kSecond / length_ns;
  return std::ranges::any_of(std::array{1.0, 1e3, 1e6, 1e9}, [&](double unit) {
    return (!is_wait || unit == kSecond) && each_second >= shares[0] * unit && each_second <= shares[1] * unit;
  });
}

// Whether a longer trigger would take more. A queue that a load with few connections has filled levels off, and a busy
// machine makes a single late answer at any time. A thread that was stalled itself sees the whole approach at the end.
bool GrowsWithTrigger(const HeadroomSeries& series, const Times& times, bool is_limit, double base, double approach) {
  const double half = MadeIn(series, times.trigger.Part(0, 2), base, approach);
  const double three_quarters = MadeIn(series, times.trigger.Part(2, 4), base, approach);
  if (half > kMadeInHalf[1]) return false;
  if (half >= kMadeInHalf[0] && three_quarters > half && three_quarters < 1) return true;
  const size_t end = times.trigger.end;
  const Span at_end{end - std::min(end, kLooksAtEnd), std::min(times.soon.end, end + kLooksAtEnd)};
  return MadeIn(series, at_end, base, approach) == 1 &&
         (is_limit || IsAsLong(approach, series.is_wait, static_cast<double>(times.length_ns)));
}

// The length of the trigger at which the distance would be 0; 0 when the trigger did not clearly bring it nearer.
int64_t Extrapolate(const HeadroomSeries& series, const Times& times, bool is_limit) {
  const std::vector<double> rest = LeastIn(series, times.rest), soon = LeastIn(series, times.soon);
  if (soon.empty() || times.length_ns == 0) return 0;
  const double nearest = std::ranges::min(soon);
  const double base = rest.empty() ? Farthest(series) : std::ranges::min(rest), approach = base - nearest;
  const double noise = rest.empty() ? 0 : std::max(0.0, std::min(std::ranges::max(rest), Farthest(series)) - base);
  const bool few = approach == std::floor(approach) && approach < kFewSteps;
  if (nearest == 0 || approach <= kClearlyNearer * noise || approach < kLeastApproach * base || few) return 0;
  if (!Relented(series, times, nearest, approach) || !GrowsWithTrigger(series, times, is_limit, base, approach))
    return 0;
  return std::llround(static_cast<double>(times.length_ns) * base / approach);
}

// From the beginning of the trigger to the first firing; 0 unless that is a failure which health lacks.
int64_t FiredAfter(const Measures& measures, const Evidence& evidence, const Times& times) {
  const Series& series = *evidence.fired;
  if (!(ChecksTime(series.role) || ChecksLimit(series.role)) || !measures.IsNew(series, times.soon)) return 0;
  size_t end = times.soon.begin + 1;
  while (series.counts[end - 1] == 0) ++end;
  // Either answer of a predicate may be its failure. It is the one that comes after the other.
  const bool turned = evidence.opposite != nullptr &&
                      (evidence.opposite->in_health > 0 || Measures::Count(*evidence.opposite, {0, end - 1}) > 0);
  if (series.fault.kind == model::Kind::kNegation && !turned) return 0;
  return std::min(measures.Length({times.soon.begin, end}), times.length_ns);
}

void AddDistances(const HeadroomSeries& series, const model::Role& role, const Times& times, Margin& margin) {
  if (series.is_wait) margin.wait_ns = std::max<int64_t>(margin.wait_ns, std::llround(Farthest(series)));
  // A part of a condition that is met in health is not what keeps the condition from firing.
  if (std::ranges::count(LeastIn(series, times.rest), 0.0) > 0) return;
  margin.at_rest = std::max(margin.at_rest, ShareIn(series, times.rest));
  margin.under_trigger = std::max(margin.under_trigger, ShareIn(series, times.since));
  if (!ChecksTime(role) && !ChecksLimit(role)) return;
  const int64_t length_ns = Extrapolate(series, times, ChecksLimit(role));
  if (length_ns > 0 && (margin.fires_after_ns == 0 || length_ns < margin.fires_after_ns))
    margin.fires_after_ns = length_ns;
}

// Absent: nobody asked its condition in this trial.
std::optional<Margin> MarginOf(const Measures& measures, const model::Fault& fault, const Evidence& evidence,
                               const Times& times) {
  Margin margin{.fault = fault, .at_rest = kUnmeasured, .under_trigger = kUnmeasured};
  const Span all{0, times.since.end};
  const auto occurs = [](const Series* series, Span span) { return series && Measures::Count(*series, span) > 0; };
  // Of an error without a measured distance, the counts only tell that its guard was reached at some time.
  bool asked = occurs(evidence.fired, all) || occurs(evidence.opposite, all) ||
               (!model::HasOutcomes(fault.kind) && evidence.distances.empty());
  for (const HeadroomSeries* series : evidence.distances) {
    asked |= !LeastIn(*series, all).empty();
    AddDistances(*series, evidence.role, times, margin);
  }
  if (!asked) return std::nullopt;
  if (occurs(evidence.fired, times.rest) || (evidence.fired != nullptr && evidence.fired->in_health > 0))
    margin.at_rest = 1;
  if (occurs(evidence.fired, times.since)) margin.under_trigger = 1;
  if (NearnessOf(margin) == 1) margin.fires_after_ns = FiredAfter(measures, evidence, times);
  if (measures.record().plan.trigger.IsNothing()) margin.fires_after_ns = 0;
  return margin;
}

std::map<model::Fault, Evidence> EvidenceIn(const model::TrialRecord& record) {
  std::map<model::Fault, Evidence> all;
  for (const Series& series : record.series) {
    model::Fault other = series.fault;
    other.value = series.fault.value == 0 ? 1 : 0;
    if (ComparesWithBound(series.fault, series.role))
      all.try_emplace(series.fault, series.role).first->second.fired = &series;
    if (model::HasOutcomes(other.kind) && ComparesWithBound(other, series.role))
      all.try_emplace(other, series.role).first->second.opposite = &series;
  }
  for (const HeadroomSeries& series : record.margins)
    if (const auto evidence = all.find(series.fault); evidence != all.end())
      evidence->second.distances.push_back(&series);
  // What the trigger forces says nothing about the system.
  if (const auto& forced = record.plan.trigger.fault)
    std::erase_if(all, [&](const auto& entry) { return entry.first.site == forced->site; });
  return all;
}

// A timer is a distance that falls at the pace of the clock.
int64_t TimerNs(const Measures& measures, const HeadroomSeries& series, Span since) {
  const std::vector<size_t> asked = Asked(series, since);
  double longest_ns = 0;
  for (size_t begin = 0, end = 1; end < asked.size(); ++end) {
    if (series.least[asked[end]] > series.least[asked[end - 1]]) begin = end;
    const double from = series.least[asked[begin]], fall = from - series.least[asked[end]];
    const int64_t length_ns = measures.Length({asked[begin], asked[end]});
    if (length_ns >= kSweepWindowNs &&
        IsAsLong(fall, series.is_wait, static_cast<double>(length_ns), {kKeepsUp, 1 / kKeepsUp}))
      longest_ns = std::max(longest_ns, static_cast<double>(length_ns) * from / fall);
  }
  return longest_ns > kLongestStallNs ? 0 : std::llround(longest_ns);
}

// A record cannot tell a setting from a constant, and a large program has many constants that are nearer than any
// setting. So no measured time-out or limit is cut, unless it fires in health. Unmeasured time-outs go before limits.
void KeepNearest(std::vector<Margin>& margins, const std::map<model::Fault, Evidence>& evidence) {
  std::ranges::stable_sort(margins, {}, [&](const Margin& margin) {
    return std::tuple(margin.at_rest == 1 && margin.fires_after_ns == 0, -NearnessOf(margin),
                      margin.fires_after_ns == 0, margin.fires_after_ns, !ChecksTime(evidence.at(margin.fault).role));
  });
  std::vector<Margin> kept;
  size_t others = 0, unmeasured = 0;
  for (const Margin& margin : margins) {
    const model::Role& role = evidence.at(margin.fault).role;
    const bool is_listed = (ChecksTime(role) || ChecksLimit(role)) && margin.at_rest < 1;
    const bool has_room =
        NearnessOf(margin) < 0 ? unmeasured++ < kUnmeasuredKept : is_listed || others++ < kHeadroomsKept;
    if (has_room || margin.fires_after_ns > 0) kept.push_back(margin);
  }
  margins = std::move(kept);
}

}  // namespace

int64_t LongestBackOffNs(const Measures& measures) {
  const model::TrialRecord& record = measures.record();
  const Span since{record.trigger_begin, record.looks.size()};
  int64_t longest_ns = 0;
  for (const Series& series : record.series) {
    if (!ChecksTime(series.role) || Measures::Count(series, measures.watch()) < kDeviations ||
        !measures.IsNew(series, since))
      continue;
    for (const HeadroomSeries& distances : record.margins)
      if (distances.fault.site == series.fault.site && distances.fault != series.fault)
        longest_ns = std::max(longest_ns, TimerNs(measures, distances, since));
  }
  return longest_ns;
}

std::vector<Margin> MeasuredHeadroom(const Measures& measures) {
  const model::TrialRecord& record = measures.record();
  if (record.plan.role != model::TrialRole::kSweep || !record.not_made.empty()) return {};
  const Times times = TimesOf(measures);
  std::vector<Margin> margins;
  const std::map<model::Fault, Evidence> all = EvidenceIn(record);
  for (const auto& [fault, evidence] : all)
    if (const auto margin = MarginOf(measures, fault, evidence, times)) margins.push_back(*margin);
  KeepNearest(margins, all);
  return margins;
}

}  // namespace csnake::soak
