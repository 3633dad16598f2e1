#include "campaign/bands.h"

#include <algorithm>
#include <cmath>

#include "campaign/tuning.h"

namespace csnake::campaign {
namespace {

struct Sample {
  double windows = 0, mean = 0, variance = 0;
};

// Both samples as one (Chan, Golub and LeVeque, "Updating formulae and a pairwise algorithm for
// computing sample variances", 1979).
Sample Pooled(const Sample& a, const Sample& b) {
  const double windows = a.windows + b.windows;
  if (a.windows == 0) return b;
  if (b.windows == 0) return a;
  const double apart = a.mean - b.mean;
  const double squares =
      (a.windows - 1) * a.variance + (b.windows - 1) * b.variance + apart * apart * a.windows * b.windows / windows;
  return {windows, (a.windows * a.mean + b.windows * b.mean) / windows, squares / (windows - 1)};
}

// In how many windows a healthy system did this so often, at most: all quiet ones count, not only the newest. An outage
// may come round once in many seconds, and is told from a healthy system only by how long that one did without.
double RarelyIn(const RateLog& log, std::span<const Span> quiet, size_t width, size_t fault, const UsualRate& before) {
  double seen = 1, windows = before.mean == 0 && before.variance > 0 ? 1 / before.variance : 0;
  for (const Span& span : quiet) {
    if (span.end <= log.first()) continue;
    const size_t begin = std::max(span.begin, log.first());
    seen += log.Count(fault, begin, span.end);
    windows += static_cast<double>(span.end - begin) / static_cast<double>(width);
  }
  return windows / seen;
}

}  // namespace

Bands::Bands(const RateLog& log, std::span<const Span> quiet, size_t width, const UsualRates* before)
    : width_(width), usual_(log.faults().size()) {
  std::vector<size_t> begins;
  for (size_t i = quiet.size(); i-- > 0 && begins.size() < kQuietWindows;)
    for (size_t end = quiet[i].end;
         end >= std::max(quiet[i].begin, log.first()) + width && begins.size() < kQuietWindows; end -= width)
      begins.push_back(end - width);
  const size_t earlier = before == nullptr ? 0 : std::min(before->windows, kQuietWindows - begins.size());
  windows_ = begins.size() + earlier;
  if (windows_ == 0) return;
  const auto number = static_cast<double>(begins.size());
  for (size_t fault = 0; fault < usual_.size(); ++fault) {
    double sum = 0, squares = 0;
    bool steady = true;
    for (const size_t begin : begins) {
      const double count = log.Count(fault, begin, begin + width);
      sum += count;
      squares += count * count;
      steady &= count > 0;
    }
    Sample sample{.windows = number};
    if (number > 0) sample.mean = sum / number;
    if (number > 1) sample.variance = std::max(0.0, (squares - sum * sample.mean) / (number - 1));
    const UsualRate known = before != nullptr && fault < before->rates.size() ? before->rates[fault] : UsualRate{};
    if (earlier > 0) {
      sample = Pooled(sample, {static_cast<double>(earlier), known.mean, known.variance});
      steady &= known.mean > 0 && (known.steady || before->windows < kSteadyWindows);
    }
    usual_[fault] = {sample.mean,
                     std::max({sample.variance, sample.mean,
                               1 / std::max(sample.windows, RarelyIn(log, quiet, width, fault, known))}),
                     steady && windows_ >= kSteadyWindows};
  }
}

double Bands::Deviation(size_t fault, double windows) const {
  const double variance =
      fault < usual_.size() ? usual_[fault].variance : 1 / static_cast<double>(std::max<size_t>(windows_, 1));
  const double number = Mean(fault) > 0 ? static_cast<double>(windows_) : 1 / variance;  // That the mean is known from.
  return std::sqrt(windows * variance * (1 + windows / number));
}

double Bands::Most(size_t fault, double windows) const {
  return windows * Mean(fault) + kDeviations * Deviation(fault, windows);
}

double Bands::Least(size_t fault, double windows) const {
  return std::max(0.0, windows * Mean(fault) - kDeviations * Deviation(fault, windows));
}

bool Bands::Regular(const RateLog& log) const {
  size_t turning = 0, regular = 0;
  for (size_t fault = 0; fault < usual_.size(); ++fault) {
    const UsualRate& usual = usual_[fault];
    if (log.faults()[fault].kind != model::Kind::kDelay || usual.mean <= 0) continue;
    ++turning;
    regular += std::sqrt(usual.variance) <= kRegular * usual.mean ? 1 : 0;
  }
  return 2 * regular >= turning;
}

UsualRates Bands::ToKeep(const RateLog& log) const {
  const auto known = log.faults().begin() + static_cast<std::ptrdiff_t>(usual_.size());
  return {.width = width_, .windows = windows_, .faults = {log.faults().begin(), known}, .rates = usual_};
}

}  // namespace csnake::campaign
