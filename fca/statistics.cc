#include "fca/statistics.h"

#include <algorithm>
#include <boost/math/distributions/students_t.hpp>
#include <boost/math/special_functions/digamma.hpp>
#include <boost/math/special_functions/trigamma.hpp>
#include <cmath>
#include <numeric>

namespace csnake::fca {
namespace {

// Boost would compute with long double, at five times the cost.
using InDouble = boost::math::policies::policy<boost::math::policies::promote_double<false>>;

// trigamma falls strictly from infinity to 0, so bisection on the logarithm needs no derivative and cannot diverge.
double TrigammaInverse(double value) {
  double low = -20;
  double high = 20;
  for (int step = 0; step < 80; ++step) {
    const double middle = (low + high) / 2;
    (boost::math::trigamma(std::exp(middle)) > value ? low : high) = middle;
  }
  return std::exp((low + high) / 2);
}

}  // namespace

void BetaFit::Add(int k, int n) {
  if (n < 2) return;
  units_ += 1;
  flaky_ += static_cast<double>(k) * (n - k) / (static_cast<double>(n) * (n - 1));
}

void BetaFit::Merge(const BetaFit& other) {
  units_ += other.units_;
  flaky_ += other.flaky_;
}

BetaPrior BetaFit::Fit() const {
  constexpr double kMostSum = 20;
  const double within = (flaky_ + 0.5 * 0.25) / (units_ + 0.5);
  const double rest = 1 - 4 * within;
  const double sum = rest > 0 ? std::min(4 * within / rest, kMostSum) : kMostSum;
  return {sum / 2, sum / 2};
}

double PredictiveTail(const BetaPrior& prior, int k0, int n0, int k1, int n1) {
  if (k1 <= 0) return 1;
  const double a = prior.a + k0;
  const double b = prior.b + (n0 - k0);
  double log_each = 0;  // Of P(K = k), from k = n1 downwards.
  for (int i = 0; i < n1; ++i) log_each += std::log((a + i) / (a + b + i));
  double tail = 0;
  for (int k = n1; k >= k1; --k) {
    tail += std::exp(log_each);
    if (k > k1) log_each += std::log(k * (b + (n1 - k)) / ((n1 - k + 1) * (a + (k - 1))));
  }
  return std::min(tail, 1.0);
}

void VarianceFit::Add(double variance, int degrees) {
  if (degrees < 1 || !(variance > 0)) return;
  const double half = degrees / 2.0;
  const double e = std::log(variance) - boost::math::digamma(half, InDouble()) + std::log(half);
  number_ += 1;
  const double step = e - mean_;
  mean_ += step / number_;
  squares_ += step * (e - mean_);
  trigamma_ += boost::math::trigamma(half, InDouble());
}

void VarianceFit::Merge(const VarianceFit& other) {
  if (other.number_ == 0) return;
  const double all = number_ + other.number_;
  const double step = other.mean_ - mean_;
  squares_ += other.squares_ + step * step * number_ * other.number_ / all;
  mean_ += step * other.number_ / all;
  number_ = all;
  trigamma_ += other.trigamma_;
}

VariancePrior VarianceFit::Fit() const {
  if (number_ < 3) return {};
  const double excess = squares_ / (number_ - 1) - trigamma_ / number_;
  const double degrees = excess > 0 ? 2 * TrigammaInverse(excess) : kMostDegrees;
  if (degrees >= kMostDegrees) return {kMostDegrees, std::exp(mean_)};
  const double half = degrees / 2;
  return {degrees, std::exp(mean_ + boost::math::digamma(half) - std::log(half))};
}

double ModeratedTail(double difference, double variance, double degrees, size_t n0, size_t n1,
                     const VariancePrior& prior) {
  const double all = degrees + prior.degrees;
  if (n0 == 0 || n1 == 0 || !(all > 0)) return 1;
  const double moderated = (degrees * variance + prior.degrees * prior.variance) / all;
  if (!(moderated > 0)) return 1;
  const double scale = std::sqrt(moderated * (1.0 / static_cast<double>(n0) + 1.0 / static_cast<double>(n1)));
  const boost::math::students_t_distribution<double, InDouble> t(all);
  return boost::math::cdf(boost::math::complement(t, difference / scale));
}

double RisingTail(std::span<const double> x, std::span<const double> y) {
  const double mean_x = Mean(x), mean_y = Mean(y), degrees = static_cast<double>(x.size()) - 2;
  double products = 0;
  for (size_t i = 0; i < x.size(); ++i) products += (x[i] - mean_x) * (y[i] - mean_y);
  if (degrees < 1 || !(products > 0)) return 1;
  const double explained = products * products / SquaredDistances(x), rest = SquaredDistances(y) - explained;
  if (!(rest > 0)) return 0;
  // Only points with a dose add degrees of freedom, because real noise has a long tail and the slope rests on them.
  const auto dosed = static_cast<double>(std::ranges::count_if(x, [](double dose) { return dose != 0; }));
  const boost::math::students_t_distribution<double, InDouble> t(std::min(degrees, dosed));
  return boost::math::cdf(boost::math::complement(t, std::sqrt(explained * degrees / rest)));
}

double Mean(std::span<const double> values) {
  if (values.empty()) return 0;
  return std::accumulate(values.begin(), values.end(), 0.0) / static_cast<double>(values.size());
}

double Median(std::span<const double> values) {
  if (values.empty()) return 0;
  std::vector<double> sorted(values.begin(), values.end());
  std::ranges::sort(sorted);
  return sorted[(sorted.size() - 1) / 2];
}

double SquaredDistances(std::span<const double> values) {
  const double mean = Mean(values);
  return std::accumulate(values.begin(), values.end(), 0.0,
                         [mean](double sum, double value) { return sum + (value - mean) * (value - mean); });
}

std::vector<double> BenjaminiHochberg(std::span<const double> p, size_t tests) {
  std::vector<std::pair<double, size_t>> order;
  order.reserve(p.size());
  for (const double one : p) order.emplace_back(one, order.size());
  std::ranges::sort(order, {}, &std::pair<double, size_t>::first);
  std::vector<double> q(p.size(), 1);
  double least = 1;
  for (size_t rank = order.size(); rank > 0; --rank) {
    const auto [one, index] = order[rank - 1];
    least = std::min(least, one * static_cast<double>(tests) / static_cast<double>(rank));
    q[index] = least;
  }
  return q;
}

}  // namespace csnake::fca
