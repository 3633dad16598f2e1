#include "model/disturb/production.h"

#include <algorithm>
#include <limits>

#include "model/disturb/disk.h"
#include "model/disturb/stress.h"
#include "model/disturb/stresses/read.h"
#include "model/disturb/stresses/write.h"
#include "model/trials/held_test.h"

namespace csnake::disturb {
namespace {

// What is taken for ordinary in production. These are round assumptions, which docs/findings.md lists.
constexpr double kBytesASecond = 100e6;
constexpr double kDeviceNs = 1e6;
constexpr double kCallNs = 50e3;
constexpr double kRecoveryNs = 100e9;
constexpr double kUtilisation = 0.5;
constexpr double kTimesTheSoak = 100;

double OrdinaryNs(const Stress& stress) {
  if (stress.unit == Stress::Unit::kSpeed) return 1e9 * model::kActivityBytes / kBytesASecond;
  if (stress.unit == Stress::Unit::kFactor) return model::kProcessorTickNs;
  return stress.way == Stress::Way::kLibrary ? kCallNs : kDeviceNs;
}

Production OfCost(const model::Condition& condition, const model::Vulnerability& found) {
  const Stress* stress = StressOf(condition.slowed->site);
  const auto cost_ns = static_cast<double>(condition.cost_ns);
  const double level = found.stays_from > 0 ? found.stays_from : found.today + cost_ns;
  // Limits are mostly set well above the usual need.
  if (stress != nullptr && stress->unit == Stress::Unit::kSize)
    return {.distance = found.capacity > 0 ? level / found.capacity / kUtilisation : 0};
  if (stress != nullptr && !stress->adds_up) return {.distance = level / OrdinaryNs(*stress) / kTimesTheSoak};
  // The level of a factor leaves out the work itself.
  const double own_ns = stress != nullptr && stress->unit == Stress::Unit::kFactor ? OrdinaryNs(*stress) : 0;
  Production terms{.each_ns = own_ns + level, .ordinary_ns = stress != nullptr ? OrdinaryNs(*stress) : found.today};
  if (condition.recovery_ns > 0) {
    terms.iterations = found.iterations;
    terms.recovery_ns = terms.iterations * terms.each_ns;
    // A recovery whose size no trial has measured is ranked by the length that its stress was chosen for.
    terms.distance =
        (terms.iterations > 0 ? terms.recovery_ns : static_cast<double>(condition.recovery_ns)) / kRecoveryNs;
    return terms;
  }
  if (found.capacity > 0) terms.utilisation = std::min(1.0, terms.each_ns / (own_ns + found.capacity));
  terms.distance = std::max(terms.utilisation / kUtilisation, terms.Times() / kTimesTheSoak);
  return terms;
}

}  // namespace

std::optional<Production> ProductionOf(const model::Confirmation& outage) {
  if (!outage.IsConditional()) return std::nullopt;
  const model::Condition& condition = outage.setup.condition;
  model::Vulnerability found = outage.vulnerability.value_or(model::Vulnerability());
  Production terms;
  if (condition.slowed) {
    // A held test slows a known number of iterations, and its real limit needs as many times more as it was lowered.
    if (const auto& held = outage.setup.held)
      found.iterations = static_cast<double>(held->iterations) * (held->limit ? held->limit->Times() : 1);
    terms = OfCost(condition, found);
  } else if (found.today > 0) {
    if (condition.scales.empty()) terms.utilisation = std::min(1.0, found.Share());
    terms.distance = std::max(terms.utilisation / kUtilisation, found.stays_from / found.today / kTimesTheSoak);
  }
  terms.is_upper_bound =
      found.rough || found.heals_below == 0 || (terms.utilisation > 0 && found.bound != model::Bound::kSystem);
  return terms;
}

std::optional<PageCache> PageCacheOf(const model::Condition& condition) {
  const model::SiteId site = SlowedSite(condition, {});
  if (!Applies(site, kRead) && !Applies(site, kWrite)) return std::nullopt;
  const auto bytes = [&](int64_t length_ns) {
    return static_cast<double>(length_ns) / static_cast<double>(condition.cost_ns) * model::kActivityBytes;
  };
  return PageCache{bytes(kCsnakeCacheNs), bytes(kCsnakeDirtyNs),
                   static_cast<double>(condition.cost_ns) / OrdinaryNs(kRead)};
}

std::pair<int, double> RankInProduction(const model::Confirmation& outage) {
  const std::optional<Production> terms = ProductionOf(outage);
  if (!terms) return {};
  const bool is_shown = outage.size ? outage.size->Holds() : !model::IsHeldTest(outage.setup);
  const int rank = outage.IsNote() ? 3 : outage.size && outage.size->Disappears() ? 2 : is_shown ? 0 : 1;
  return {rank, terms->distance > 0 ? terms->distance : std::numeric_limits<double>::infinity()};
}

}  // namespace csnake::disturb
