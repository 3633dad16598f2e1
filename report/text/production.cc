#include "report/text/production.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cmath>
#include <string_view>
#include <vector>

#include "model/code/work.h"
#include "model/disturb/production.h"
#include "model/disturb/stresses/read.h"
#include "model/trials/held_test.h"
#include "report/internal/activity_phrase.h"
#include "report/internal/outage_phrase.h"
#include "report/internal/phrase.h"
#include "report/text/condition.h"
#include "report/text/timeline.h"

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
  if (stress->unit == kSpeed)
    return model::Scaled(iterations * model::kActivityBytes, {"B", "kB", "MB", "GB", "TB"}, About);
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

std::string Load(const model::Condition& condition, double times) {
  if (condition.rate > 0) return "a rate of " + About(times * static_cast<double>(condition.rate));
  return (times == 1 ? "" : About(times) + " times ") + "the soak's load";
}

std::string Slowed(const model::Catalogue& catalogue, const model::Condition& condition) {
  return model::IsActivity(*condition.slowed) ? ActivityName(catalogue, *condition.slowed)
                                              : Code(StepOf(catalogue, *condition.slowed).who) + WhereSlowed(condition);
}

// "a system with 4 times the load", or "a system with `keys` = 1000 and a rate of 200".
std::string LargerSystem(const model::SizeCheck& size) {
  if (size.larger.scales.empty())
    return fmt::format("a system with {} times the {}", model::kLargerTimes,
                       size.has_more_load ? "load" : "time under load");
  std::vector<std::string> raised;
  raised.reserve(size.larger.scales.size() + 1);
  for (const auto& [name, value] : size.larger.scales) raised.push_back(fmt::format("{} = {}", Code(name), value));
  if (size.has_more_load) raised.push_back(fmt::format("a rate of {}", size.larger.rate));
  return fmt::format("a system with {}", fmt::join(raised, " and "));
}

std::string LessStress(const model::Catalogue& catalogue, const model::Condition& larger) {
  const model::Fault slowed = larger.slowed.value_or(model::Fault());
  const auto cost_ns = static_cast<double>(larger.cost_ns);
  const Stress* stress = disturb::StressOf(slowed.site);
  if (stress == nullptr) return fmt::format("{} took only {} more", Slowed(catalogue, larger), FormatCost(cost_ns));
  const std::string level = FormatStress(*stress, cost_ns);
  if (stress->IsWorseWhenLower()) return fmt::format("its {} had {}", stress->words.device, level);
  return stress->unit == kFactor ? fmt::format("its {} was only {} slower", stress->words.device, level)
                                 : fmt::format("its added latency was only {}", level);
}

}  // namespace

std::string ProductionPremise(const model::Catalogue& catalogue, const model::Confirmation& outage) {
  const model::Condition& condition = outage.setup.condition;
  const Production terms = disturb::ProductionOf(outage).value_or(Production());
  if (outage.size && outage.size->Disappears()) return "";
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

std::string SizeSentences(const model::Catalogue& catalogue, const model::Confirmation& outage) {
  using enum model::SizeCheck::Result;
  if (!outage.size) return "";
  const model::SizeCheck& size = *outage.size;
  const char* const unchecked = "It could not be checked at a larger size";
  switch (size.result) {
    case kHolds:
      return fmt::format(
          "It holds at a larger size: {} had the same outage, although {}, with which the soak itself recovers.",
          LargerSystem(size), LessStress(catalogue, size.larger));
    case kDisappears:
      return fmt::format(
          "It disappears at a larger size: {} recovered when {}. So more data or load does not replace "
          "the stress.",
          LargerSystem(size), LessStress(catalogue, size.larger));
    case kNoMoreWork:
      return fmt::format("{}: {} recovered, but was not seen to have more of the slowed work. Give the soak {}.",
                         unchecked, LargerSystem(size),
                         outage.setup.condition.recovery_ns > 0
                             ? "an entry in `scales` for its amount of data"
                             : "a `rate` that its load can raise, and pass it as {rate}");
    case kNotPossible:
      return fmt::format(
          "{}: no larger system gave a verdict, as `csnake runs` shows. Give the soak less data or load "
          "today, and raise them with `scales` or {{rate}}.",
          unchecked);
    case kOpen:
      break;
  }
  return "It has not been checked at a larger size yet; `csnake soak` does that.";
}

std::string PageCacheSentence(const model::Confirmation& outage) {
  const auto cache = disturb::PageCacheOf(outage.setup.condition);
  if (!cache || !outage.has_page_cache) return "";
  const auto size = [](double bytes) { return Amount(&disturb::kRead, bytes / model::kActivityBytes); };
  return fmt::format(
      "The disk had a page cache of {}, of which {} could be dirty. At production size, with a disk of {}, those are "
      "{} and {}.",
      size(cache->bytes), size(cache->dirty_bytes),
      FormatBandwidth(static_cast<double>(outage.setup.condition.cost_ns) / cache->times),
      size(cache->times * cache->bytes), size(cache->times * cache->dirty_bytes));
}

std::string StandInOfHeldTest(const model::Catalogue& catalogue, const model::Confirmation& outage) {
  const auto& held = outage.setup.held;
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
  std::string tried = fmt::format("{}: {} at {}", premise, work(1), Speed(stress, terms.each_ns));
  if (terms.Times() == 0) return tried + " more than today";
  if (outage.size && !outage.size->Holds()) return tried;
  return fmt::format("{}, or (extrapolated) {} at {}", tried, work(terms.Times()),
                     OrdinarySpeed(stress, terms.ordinary_ns));
}

}  // namespace csnake::report
