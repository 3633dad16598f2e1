#include "report/internal/outage_phrase.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <cstddef>

#include "model/code/asynchronous.h"
#include "model/code/work.h"
#include "model/runs/activity.h"
#include "model/runs/process_name.h"
#include "model/trials/held_test.h"
#include "report/internal/activity_phrase.h"
#include "report/internal/phrase.h"
#include "report/text/condition.h"
#include "report/text/outage.h"
#include "report/text/timeline.h"

namespace csnake::report {
namespace {

constexpr size_t kWholeSource = 120;  // Site::text is no longer, and its middle may hold the name of the setting.
constexpr double kFactorLeast = 1.1;  // A smaller one would read "1.0 times the work".
constexpr double kSecondsAMinute = 60;

Condition WordsFor(const model::Fault& fault, model::Checks checks) {
  using model::Checks;
  if (checks == Checks::kTime || checks == Checks::kWait) return {"timeout", "fires", "cannot fire"};
  if (checks == Checks::kLimit) return {"limit", "is reached", "cannot be reached"};
  if (!model::HasOutcomes(fault.kind)) return {"error", "occurs", "cannot occur"};
  return fault.value != 0 ? Condition{"condition", "is true", "cannot be true"}
                          : Condition{"condition", "is false", "cannot be false"};
}

// Both figures get one unit, so that they can be compared.
std::string Figures(const model::Rate& rate, std::string_view counted, std::string_view between) {
  const double scale = rate.per_second >= 1 ? 1 : kSecondsAMinute;
  return fmt::format("{} {} a {}{}{} before", FormatRate(scale * rate.per_second), counted,
                     rate.per_second >= 1 ? "second" : "minute", between,
                     rate.usual > 0 ? FormatRate(scale * rate.usual) : "none");
}

}  // namespace

std::string Callers(const model::Catalogue& catalogue, const model::Rate& rate) {
  std::string text, last = Code(StepOf(catalogue, rate.fault).who);
  for (const model::FunctionId caller : rate.callers) {
    const std::string name = FunctionPhrase(catalogue, caller);
    const model::Function* function = catalogue.Find(caller);
    if (function == nullptr || name == last) continue;
    // A lambda may run in another thread than the function whose name it goes by.
    text += fmt::format("{} {}{}", text.empty() ? ", called by" : " from",
                        function->name.contains("::lambda") ? "a lambda of " : "", name);
    last = name;
  }
  return text;
}

std::string Condition::Name() const { return place.empty() ? std::string(noun) : fmt::format("{} at {}", noun, place); }

std::string Condition::Whole() const { return fmt::format("the {}: {} in {}", Name(), source, function); }

Condition ConditionOf(const model::Catalogue& catalogue, const model::Fault& fault) {
  const model::Site* site = catalogue.Find(fault.site);
  const Step step = StepOf(catalogue, fault);
  Condition condition = WordsFor(fault, site != nullptr ? site->role.checks : model::Checks::kNone);
  condition.place = Words(step.place);
  condition.function = Code(step.who);
  condition.source = site != nullptr && !site->text.empty() ? Code(site->text, kWholeSource) : "a line";
  if (model::HasOutcomes(fault.kind)) condition.source += fault.value != 0 ? " is true" : " is false";
  if (site != nullptr && model::IsTimer(*site) && fault.value != 0) condition.source = Words(site->text);
  if (fault.kind == model::Kind::kLibraryError) condition.source += " fails";
  return condition;
}

std::string FunctionPhrase(const model::Catalogue& catalogue, model::FunctionId function) {
  const model::Function* known = catalogue.Find(function);
  return Code(known != nullptr ? NameWithClass(known->name) : "function " + model::ToHex(function.value));
}

std::string TriggerPhrase(const model::Catalogue& catalogue, const model::Trigger& trigger, bool with_length) {
  const std::string length = with_length && trigger.length_ns > 0 ? FormatSpan(trigger.length_ns) : "";
  const std::string of_length = length.empty() ? "" : " of " + length;
  if (trigger.event == model::kOwnRecovery) return "the start of the test's own recovery";
  if (!trigger.fault) return trigger.event.empty() ? "nothing" : "the event " + Code(trigger.event) + of_length;
  const model::Site* site = catalogue.Find(trigger.fault->site);
  if (trigger.fault->kind == model::Kind::kDelay && (site == nullptr || !model::IsSlowCall(*site)))
    return fmt::format("a stall{} in {}", of_length, Code(StepOf(catalogue, *trigger.fault).who));
  return fmt::format("{} in which {}", length.empty() ? "a moment" : length, HappeningOf(catalogue, *trigger.fault));
}

std::string TriggerPlace(const model::Catalogue& catalogue, const model::Trigger& trigger) {
  std::string text = trigger.fault ? StepOf(catalogue, *trigger.fault).place : "";
  if (!trigger.program.empty()) text += (text.empty() ? "" : ", ") + ProcessPhrase(trigger);
  return text.empty() ? "" : " (" + Words(text) + ")";
}

std::string TriggerOfLength(const model::Confirmation& outage, int64_t length_ns, std::string_view same) {
  return length_ns == 0 || length_ns == outage.trigger.length_ns ? std::string(same)
                                                                 : "a trigger of " + FormatSpan(length_ns);
}

bool HasUnsteadyHealth(const model::Confirmation& outage) {
  constexpr double kSameMean = 0.05;
  return outage.health && !outage.health->back &&
         std::abs(outage.health->after - outage.health->before) < kSameMean * outage.health->before;
}

std::string HowOften(const model::Rate& rate) { return Figures(rate, "times", " (") + ")"; }

std::string WorkPhrase(const model::Catalogue& catalogue, const model::Rate& rate) {
  if (model::IsActivity(rate.fault)) return ActivityRate(catalogue, rate);
  const model::Site* site = catalogue.Find(rate.fault.site);
  const Step step = StepOf(catalogue, rate.fault);
  const std::string who = Code(step.who) + (step.place.empty() ? "" : " at " + Words(step.place));
  const bool has_factor = rate.usual > 0 && rate.per_second >= kFactorLeast * rate.usual;
  const bool is_more = rate.per_second == 0 || rate.per_second > rate.usual;
  const std::string does = has_factor ? "has " + FormatRate(rate.per_second / rate.usual) + " times the work"
                           : is_more  ? "has more to do"
                                      : "goes on working";
  const char* counted = site != nullptr && model::IsCall(*site) ? "calls" : "iterations";
  return fmt::format("{} {}{}{}", who, does, rate.per_second > 0 ? " (" + Figures(rate, counted, ", ") + ")" : "",
                     Callers(catalogue, rate));
}

}  // namespace csnake::report
