#include "report/production.h"

#include <fmt/format.h>

#include <cmath>
#include <string_view>

#include "disturb/production.h"
#include "model/held_test.h"
#include "model/work.h"
#include "report/condition.h"
#include "report/internal/activity_phrase.h"
#include "report/internal/outage_phrase.h"
#include "report/internal/phrase.h"
#include "report/internal/scaled.h"
#include "report/timeline.h"

namespace csnake::report {
namespace {

using disturb::Production;
using disturb::Stress;
using enum Stress::Unit;

// Two digits, since a threshold is known no better.
std::string About(double value) {
  const double step = std::pow(10, std::floor(std::log10(value)) - 1);
  return FormatRate(std::round(value / step) * step);
}

// In these, `stress` is null for code.
std::string Amount(const Stress* stress, double iterations) {
  if (stress == nullptr) return About(iterations) + " iterations";
  if (stress->unit == kSpeed) return Scaled(iterations * model::kActivityBytes, {"B", "kB", "MB", "GB", "TB"}, About);
  if (stress->unit == kFactor) return FormatCost(iterations * model::kProcessorTickNs) + " of work";
  return fmt::format("{} {}", About(iterations), stress->words.plural);
}

std::string Speed(const Stress* stress, double each_ns) {
  if (stress == nullptr) return FormatCost(each_ns) + " an iteration";
  if (stress->unit == kSpeed) return FormatBandwidth(each_ns);
  if (stress->unit == kFactor) return FormatShare(model::kProcessorTickNs / each_ns) + " of today's speed";
  return fmt::format("{} a {}", FormatCost(each_ns), stress->words.each);
}

std::string OrdinarySpeed(const Stress* stress, double each_ns) {
  if (stress == nullptr) return "today's " + FormatCost(each_ns);
  return stress->unit == kFactor ? "today's speed" : Speed(stress, each_ns);
}

// With faster clocks, a rate only keeps up with them.
std::string Load(const model::Condition& condition, double times) {
  if (condition.rate > 0 && condition.clock_factor == 1)
    return "a rate of " + About(times * static_cast<double>(condition.rate));
  return (times == 1 ? "" : About(times) + " times ") + "the soak's load";
}

std::string Slowed(const model::Catalogue& catalogue, const model::Condition& condition) {
  return model::IsActivity(*condition.slowed) ? ActivityName(catalogue, *condition.slowed)
                                              : Code(StepOf(catalogue, *condition.slowed).who) + WhereSlowed(condition);
}

}  // namespace

std::string ProductionPremise(const model::Catalogue& catalogue, const model::Confirmation& outage) {
  const model::Condition& condition = outage.setup.condition;
  const Production terms = disturb::ProductionOf(outage).value_or(Production());
  if (terms.each_ns == 0 || terms.distance == 0 || (condition.recovery_ns > 0 && terms.iterations == 0)) return "";
  const std::string slowed = Slowed(catalogue, condition);
  const std::string_view less = terms.is_upper_bound ? " (perhaps less)" : "";
  const std::string with = condition.scales.empty() ? "" : " with " + Words(ScalesText(condition.scales));
  if (model::LoweredLimitOf(outage.setup))
    return fmt::format("a recovery under the test's load spends {} (extrapolated) on {}",
                       FormatSpan(std::llround(terms.recovery_ns)), slowed);
  if (terms.recovery_ns > 0)
    return fmt::format("a recovery spends {}{} on {}{}", FormatCost(terms.recovery_ns), less, slowed, with);
  if (terms.utilisation > 0)
    return fmt::format("the utilisation of {} reaches {}{}{}", slowed, FormatShare(terms.utilisation), less, with);
  return fmt::format("the load keeps {} as busy as in the trials{}{}", slowed, less, with);
}

std::string StandInOfHeldTest(const model::Catalogue& catalogue, const model::Confirmation& outage) {
  const auto held = model::HeldTestOf(outage.setup);
  const model::Condition& condition = outage.setup.condition;
  if (!held || !condition.slowed) return "";
  const model::Site* site = catalogue.Find(condition.slowed->site);
  const bool is_loop = site == nullptr || !model::IsCall(*site);
  const std::string delay =
      fmt::format("In the trials each {} {} took {} longer", is_loop ? "execution of" : "such call in",
                  Slowed(catalogue, condition),
                  FormatCost(static_cast<double>(condition.cost_ns * (is_loop ? held->iterations : 1))));
  if (!held->limit) return delay + ", as a stand-in for more data.";
  return fmt::format(
      "{}, and the {} was lowered from {} to {}. Both changes stand in for more data. These values of the limit are "
      "its headroom in the test, in the program's own unit.",
      delay, ConditionOf(catalogue, held->limit->check).Name(),
      FormatRate(static_cast<double>(held->limit->usual_headroom)), About(static_cast<double>(held->limit->headroom)));
}

std::string ProductionPhrase(const model::Catalogue& catalogue, const model::Confirmation& outage) {
  const std::string premise = ProductionPremise(catalogue, outage);
  if (premise.empty()) return "";
  const model::Condition& condition = outage.setup.condition;
  const Production terms = *disturb::ProductionOf(outage);
  const Stress* stress = disturb::StressOf(condition.slowed->site);
  const auto work = [&](double times) {
    return terms.iterations > 0 ? Amount(stress, times * terms.iterations) : Load(condition, times);
  };
  const std::string tried = fmt::format("{}: {} at {}", premise, work(1), Speed(stress, terms.each_ns));
  if (terms.Times() == 0) return tried + " more than today";
  return fmt::format("{}, or (extrapolated) {} at {}", tried, work(terms.Times()),
                     OrdinarySpeed(stress, terms.ordinary_ns));
}

}  // namespace csnake::report
