#include "soak/judge/service_level.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>

#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::TrialLook;

// Of a signal's headroom. Without any value `least` is above `most`.
struct Range {
  double least = INFINITY;
  double most = -INFINITY;
};

Range RangeOf(const Measures& measures, size_t signal, Span span) {
  Range range;
  for (const TrialLook& look : measures.Looks(span))
    if (const auto value = signal < look.headroom.size() ? look.headroom[signal] : std::nullopt)
      range = {std::min(range.least, *value), std::max(range.most, *value)};
  return range;
}

// A signal without a value is out of its bounds, unless it may be asking a server that CSnake has removed.
bool IsOutOfBounds(const TrialLook& look, bool excuses_silence) {
  return std::ranges::any_of(look.headroom,
                             [&](const auto& one) { return one.value_or(excuses_silence ? 0 : -1) < 0; });
}

bool IsAway(const TrialLook& look) { return look.unready || look.missing > 0 || IsOutOfBounds(look, false); }

// Calls `visit` with each span of `length_ns` in `within`, and with the sum of `values` over its seconds.
void ForEachSpan(const Measures& measures, const std::vector<double>& values, Span within, int64_t length_ns,
                 const std::function<void(Span, double)>& visit) {
  const auto at = [&](size_t look) { return values[look] * measures.Seconds({look, look + 1}); };
  double sum = 0;
  for (Span span{within.begin, within.begin}; span.end < within.end;) {
    sum += at(span.end++);
    while (span.begin + 1 < span.end && measures.Length({span.begin + 1, span.end}) >= length_ns)
      sum -= at(span.begin++);
    if (measures.Length(span) >= length_ns) visit(span, sum);
  }
}

// Each source has to report twice: its first report tells partly of the time before the trigger, and a source that has
// fallen silent shows only in the round after that.
bool HasAllReports(const Measures& measures, Span watch, Span calm) {
  if (measures.health_gap_ns() == 0) return true;
  if (std::ranges::none_of(measures.Looks(calm), [](const TrialLook& look) { return look.health.has_value(); }))
    return false;
  if (std::ranges::none_of(measures.Looks(measures.before()), &TrialLook::reports)) return true;
  size_t reports = 0;
  for (const TrialLook& look : measures.Looks(watch)) reports += look.reports;
  return reports >= 2 * measures.sources().round &&
         (!measures.sources().lacks_reports ||
          measures.Health({watch.end - 1, watch.end}) >= kHealthBack * measures.usual_health());
}

}  // namespace

ServiceLevel::ServiceLevel(const Measures& measures, Span watch, int64_t calm_ns)
    : measures_(measures), watch_(watch), calm_ns_(calm_ns), back_(watch.begin) {
  const model::TrialRecord& record = measures.record();
  const bool has_absent = !record.taken_away.empty();
  const double expected = measures.ExpectedHealth();
  for (size_t at = 0; at < watch.end; ++at) {
    lost_health_.push_back(expected > 0 ? 1 - (measures.Health({at, at + 1}) / expected) : 0);
    lost_signals_.push_back(IsOutOfBounds(record.looks[at], has_absent) ? 1 : 0);
  }
  FindDip(lost_signals_, record.usual_dips.signals, Lack::kSignal);
  FindDip(lost_health_, record.usual_dips.health, Lack::kHealth);
  for (size_t at = watch.begin; at < watch.end; ++at) {
    const TrialLook& look = record.looks[at];
    if (look.missing > 0 || look.server_restarts > 0 || look.unready)
      Lacks(at + 1, look.missing > 0 ? Lack::kProcess : look.server_restarts > 0 ? Lack::kRestart : Lack::kUnready);
  }
  if (measures.IsFrozen(measures.Last(std::max(kQuietNs, calm_ns / 3), watch).value_or(Span{0, watch.end})))
    Lacks(watch.end, Lack::kFrozen);
  else if (IsCalm() &&
           DriftsOutInNs(measures, back()).value_or(INT64_MAX) < std::max(kHorizonNs, record.window.horizon_ns))
    Lacks(watch.end, Lack::kDrift);
}

void ServiceLevel::Lacks(size_t end, Lack lack) {
  if (end < back_) return;
  back_ = end;
  lack_ = lack;
}

int64_t ServiceLevel::ScaleNs(size_t scale) const {
  return std::max<int64_t>(std::llround(model::kDipScalesS[scale] * kSecond),
                           kTellingValues * measures_.health_gap_ns());
}

// A few values may lose a fifth, as in a hiccup of the machine. So may survivors, whose shares are not equal.
double ServiceLevel::Tolerance(size_t scale, int64_t length_ns) const {
  const model::TrialRecord& record = measures_.record();
  const bool is_rough =
      scale == 0 || length_ns < kTellingValues * measures_.health_gap_ns() || !record.taken_away.empty();
  return is_rough ? 1 - kHealthBack : ToleranceUnder(record.plan.setup.condition);
}

// A span is a dip if it loses more than the controls do in their worst span of that length, so the phase of their dips
// does not matter. Within the last such span, the dip ends where the loss beyond the allowed rate has its peak.
void ServiceLevel::FindDip(const std::vector<double>& losses, const model::Dips::Losses& usual, Lack lack) {
  for (size_t scale = 0; scale < model::kDipScales; ++scale) {
    const int64_t length_ns = std::min(ScaleNs(scale), calm_ns_);
    const double seconds = static_cast<double>(length_ns) / kSecond;
    const double noise = lack == Lack::kHealth ? std::min(kHealthLost, measures_.NoiseShare(length_ns)) : 0;
    const double allowed = std::max(noise, (usual[scale] / seconds) + Tolerance(scale, length_ns));
    Span dip;
    ForEachSpan(measures_, losses, watch_, length_ns, [&](Span span, double lost) {
      if (lost > (allowed + kRounding) * measures_.Seconds(span)) dip = span;
    });
    double excess = 0, peak = 0;
    for (size_t at = dip.begin; at < dip.end; ++at) {
      excess += losses[at] - allowed;
      if (excess > peak) Lacks(at + 1, lack), peak = excess;
    }
  }
}

bool ServiceLevel::IsCalm() const {
  return measures_.Length(back()) >= calm_ns_ && HasAllReports(measures_, watch_, back());
}

bool ServiceLevel::CatchesUp() const {
  const model::TrialRecord& record = measures_.record();
  const double usual = std::max(measures_.Health(measures_.before()), record.healthy_health.value_or(0));
  const int64_t length_ns = std::min(ScaleNs(1), calm_ns_);
  const double above = usual * (1 + std::max(Tolerance(1, length_ns), measures_.NoiseShare(length_ns)));
  const Span calm = measures_.Last(calm_ns_, watch_).value_or(watch_);
  bool is_above = false;
  ForEachSpan(measures_, lost_health_, calm, length_ns,
              [&](Span span, double) { is_above |= measures_.Health(span) > above; });
  return is_above && measures_.Health({record.trigger_begin, watch_.end}) < usual;
}

// A part without a value, such as a server that is not ready, has no trend.
std::vector<ServiceLevel::Deficit> ServiceLevel::Deficits() const {
  const model::TrialRecord& record = measures_.record();
  std::vector<Deficit> all = {{lost_health_,
                               Tolerance(1, INT64_MAX) + (record.usual_dips.health.back() / model::kDipScalesS.back()),
                               measures_.StepNoiseShare(down().Part(1, 2))}};
  all.resize(2 + (watch_.end > 0 ? record.looks[watch_.end - 1].headroom.size() : 0));
  for (const TrialLook& look : measures_.Looks({0, watch_.end})) {
    const bool is_silent = IsOutOfBounds(look, !record.taken_away.empty()) && !IsOutOfBounds(look, true);
    all[1].values.push_back(look.unready || look.missing > 0 || look.server_restarts > 0 || is_silent ? 1 : 0);
    for (size_t signal = 0; signal + 2 < all.size(); ++signal)
      all[signal + 2].values.push_back(signal < look.headroom.size() ? std::max(0.0, -look.headroom[signal].value_or(0))
                                                                     : 0);
  }
  return all;
}

// The worst mean over half of the span's length, or over `most_ns`. Rounds that are shorter than the span then give the same value at any phase.
double ServiceLevel::WorstIn(const Deficit& deficit, Span span, int64_t most_ns) const {
  const int64_t length_ns = std::min(most_ns, measures_.Length(span) / 2);
  const Span before = measures_.Last(length_ns, {watch_.begin, span.begin}).value_or(Span{watch_.begin, span.begin});
  double worst = 0;
  ForEachSpan(measures_, deficit.values, {before.begin, span.end}, length_ns, [&](Span some, double sum) {
    worst = std::max(worst, sum / std::max(kRounding, measures_.Seconds(some)));
  });
  return worst;
}

// Of the difference between two values of WorstIn(): about two standard deviations.
double ServiceLevel::NoiseIn(const Deficit& deficit, Span span) const {
  return kDeviations * deficit.deviation / std::sqrt(std::max(1.0, measures_.Seconds(span)));
}

// One standard deviation is enough, because a wrong yes only makes the observation longer.
bool ServiceLevel::Improves(Span span) const {
  return std::ranges::any_of(Deficits(), [&](const Deficit& deficit) {
    const double before = std::max(WorstIn(deficit, span.Part(0, 3)), WorstIn(deficit, span.Part(1, 3)));
    const double now = WorstIn(deficit, span.Part(2, 3));
    return before > deficit.tolerance &&
           before - now > std::max(kClearGain * before, NoiseIn(deficit, span.Part(2, 3)) / 2);
  });
}

// The watch is cut into sixths. None of the last three may be a relapse, and the last has to be a clear gain. If the gains
// shrink from third to third, they are summed as a geometric series, which may end short of normal.
std::optional<int64_t> ServiceLevel::TrendOf(const Deficit& deficit) const {
  std::array<double, 6> worst{};
  for (size_t part = 0; part < worst.size(); ++part) worst[part] = WorstIn(deficit, down().Part(part, worst.size()));
  const double left = worst[5] - deficit.tolerance, noise = NoiseIn(deficit, down().Part(5, 6));
  if (left <= 0) return 0;
  const double gain = worst[3] - worst[5], earlier_gain = worst[1] - worst[3];
  if (std::max(worst[3] - worst[2], worst[4] - worst[3]) > noise ||
      worst[4] - worst[5] <= std::max(kClearGain * worst[4], noise / 2))
    return std::nullopt;
  // The phase of a round can pass for a trend. Its deepest dips then stay as they are, apart from their noise.
  const double dip_noise = kDeviations * deficit.deviation / std::sqrt(static_cast<double>(ScaleNs(1)) / kSecond);
  if (WorstIn(deficit, down().Part(1, 3), ScaleNs(1)) - WorstIn(deficit, down().Part(2, 3), ScaleNs(1)) <
      std::max(gain / 2, dip_noise))
    return std::nullopt;
  const double ratio = earlier_gain > gain + noise ? (gain + noise) / earlier_gain : 1;
  const double unreached = 1 - (left * (1 - ratio) / (gain * ratio));
  if (gain <= noise || unreached <= 0) return std::nullopt;
  const double thirds = ratio < 1 ? std::log(unreached) / std::log(ratio) : left / gain;
  // A worst value lies at the beginning of its sixth.
  return std::max<int64_t>(kSecond, std::llround((thirds - 0.625) * static_cast<double>(measures_.Length(down())) / 3));
}

std::optional<int64_t> ServiceLevel::TrendNs() const {
  int64_t longest_ns = 0;
  for (const Deficit& deficit : Deficits()) {
    const std::optional<int64_t> trend_ns = TrendOf(deficit);
    if (!trend_ns) return std::nullopt;
    longest_ns = std::max(longest_ns, *trend_ns);
  }
  return longest_ns > 0 && lack_ <= Lack::kSignal ? std::optional(longest_ns) : std::nullopt;
}

// A span that is shorter than a scale stands for the whole scale.
model::Dips ServiceLevel::DipsIn(Span span) const {
  model::Dips dips;
  for (const auto& [losses, most] : {std::pair(&lost_health_, &dips.health), std::pair(&lost_signals_, &dips.signals)})
    for (size_t scale = 0; scale < model::kDipScales && measures_.Length(span) > 0; ++scale)
      ForEachSpan(
          measures_, *losses, span, std::min(ScaleNs(scale), measures_.Length(span)), [&](Span some, double lost) {
            (*most)[scale] = std::max((*most)[scale], lost * model::kDipScalesS[scale] / measures_.Seconds(some));
          });
  return dips;
}

double ToleranceUnder(const model::Condition& condition) { return condition.IsNone() ? kLeastLoss : 1 - kHealthBack; }

bool AreUsual(const model::Dips& dips, const model::Dips& usual, const model::Condition& condition) {
  for (size_t scale = 0; scale < model::kDipScales; ++scale) {
    const double room = model::kDipScalesS[scale] * (scale == 0 ? 1 - kHealthBack : ToleranceUnder(condition));
    if (dips.health[scale] > usual.health[scale] + room || dips.signals[scale] > usual.signals[scale] + room)
      return false;
  }
  return true;
}

// A signal that only swings gets its best value again in each third.
std::optional<int64_t> DriftsOutInNs(const Measures& measures, Span span) {
  std::optional<int64_t> soonest_ns;
  for (size_t signal = 0; span.end > 0 && signal < measures.record().looks[span.end - 1].headroom.size(); ++signal) {
    const Range middle = RangeOf(measures, signal, span.Part(1, 3)), last = RangeOf(measures, signal, span.Part(2, 3));
    if (last.least > last.most || middle.least > middle.most || last.most >= middle.most ||
        last.least >= middle.least || last.most >= RangeOf(measures, signal, measures.before()).least)
      continue;
    const double thirds = std::clamp(last.least / (middle.least - last.least), 0.0, kFarOff);
    const int64_t left_ns = std::llround(thirds * static_cast<double>(measures.Length(span.Part(2, 3))));
    soonest_ns = std::min(soonest_ns.value_or(left_ns), left_ns);
  }
  return soonest_ns;
}

// A value tells of the time since the one before. A load that waits for its server prints none meanwhile.
std::optional<int64_t> UnavailableNs(const Measures& measures, size_t end) {
  const int64_t gap_ns = measures.health_gap_ns();
  if (gap_ns == 0) return std::nullopt;
  const double round_ns = static_cast<double>(gap_ns) * measures.sources().looks_each_round;
  int64_t sum_ns = 0, since_ns = 0;
  const auto silence_ns = [&] { return static_cast<double>(since_ns) > kMoved * round_ns ? since_ns - gap_ns : 0; };
  for (size_t at = measures.record().trigger_begin; at < end; ++at) {
    since_ns += measures.Length({at, at + 1});
    const std::optional<double>& health = measures.sources().health[at];
    if (!health) continue;
    sum_ns += *health < kHealthLost * measures.usual_health() ? since_ns : silence_ns();
    since_ns = 0;
  }
  return sum_ns + silence_ns();
}

std::optional<int64_t> BackNs(const Measures& measures, size_t end) {
  const model::TrialRecord& record = measures.record();
  const auto looks = measures.Looks({record.trigger_begin, end});
  if (looks.empty() || !record.taken_away.empty() || (end == record.looks.size() && IsAway(looks.back())))
    return std::nullopt;
  if (looks.back().headroom.empty() && std::ranges::none_of(looks, IsAway)) return std::nullopt;
  while (end > record.trigger_end && !IsAway(record.looks[end - 1])) --end;
  return measures.Length({record.trigger_begin, end});
}

}  // namespace csnake::soak
