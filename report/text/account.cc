#include "report/text/account.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <ranges>
#include <span>
#include <string_view>

#include "model/runs/activity.h"
#include "model/trials/cause.h"
#include "model/trials/held_test.h"
#include "model/trials/strike.h"
#include "report/internal/activity_phrase.h"
#include "report/internal/diagnosis_phrase.h"
#include "report/internal/outage_phrase.h"
#include "report/internal/phrase.h"
#include "report/internal/vulnerability_phrase.h"
#include "report/text/brief.h"
#include "report/text/condition.h"
#include "report/text/outage.h"
#include "report/text/production.h"
#include "report/text/timeline.h"
#include "report/text/verdict.h"

namespace csnake::report {
namespace {

using model::Catalogue;
using model::Confirmation;

constexpr size_t kNamed = 3;  // Functions in one sentence.

// "a", "a and b", "a, b and c", "a, b, c and 2 other functions".
std::string Enumerate(std::vector<std::string> names) {
  if (names.size() > kNamed) {
    names[kNamed] = Counted(names.size() - kNamed, "other function");
    names.resize(kNamed + 1);
  }
  std::string text;
  for (size_t i = 0; i < names.size(); ++i) text += (i == 0 ? "" : i + 1 == names.size() ? " and " : ", ") + names[i];
  return text;
}

// For an outage whose trials have no rates. They are 0 for a fault that its course does not draw.
std::vector<model::Rate> RatesOfCourse(const Confirmation& outage, bool errors) {
  std::vector<model::Rate> rates;
  for (const model::Fault& fault : outage.persists) {
    if (model::IsError(fault.kind) != errors) continue;
    const auto line = std::ranges::find_if(outage.course.rates, [&](const auto& one) { return one.fault == fault; });
    const Rise rise = line == outage.course.rates.end() ? Rise{} : RiseOf(outage.course, *line);
    rates.push_back({.fault = fault, .per_second = rise.after, .usual = rise.before});
  }
  return rates;
}

// A timed wait mostly lies in transport code that many share, so the finding leads with the caller that reacts to it.
std::string Lead(const Catalogue& catalogue, const Confirmation& outage, const model::Fault& cause) {
  const model::Site* site = catalogue.Find(cause.site);
  if (site == nullptr || site->role.checks != model::Checks::kWait) return "The";
  const std::optional<model::FunctionId> caller = model::ReactingCaller(catalogue, outage);
  return caller ? "In calls from " + FunctionPhrase(catalogue, *caller) + ", the" : "The";
}

// What the trials have shown of its cause.
std::string PartIn(const std::string& name, const Confirmation& outage) {
  if (outage.prevented_by.empty()) return "amplifies the work in " + name;
  return outage.prevented_by.front().keeps_firing ? "keeps " + name + " going" : "starts " + name;
}

std::string Title(const Catalogue& catalogue, const Confirmation& outage, bool lasting) {
  const std::optional<model::Fault> cause = model::CauseOf(outage);
  if (model::IsOfStrike(outage.setup) && outage.diagnosis && !outage.diagnosis->functions.empty()) {
    const model::Frame& frame = outage.diagnosis->functions.front().stack.front();
    return fmt::format("{} in {}", outage.is_metastable ? "A recovery keeps failing" : "A recovery stops",
                       lasting ? Code(frame.function) : FramePhrase(frame));
  }
  if (!cause) return "The system does not recover from " + TriggerPhrase(catalogue, outage.trigger, !lasting);
  const Condition condition = ConditionOf(catalogue, *cause);
  const std::string name = lasting ? fmt::format("{} in {}", condition.noun, condition.function) : condition.Name();
  return fmt::format("{} {} {}: {}{}", Lead(catalogue, outage, *cause), name, PartIn("the outage", outage),
                     condition.source, lasting ? "" : " in " + condition.function);
}

std::string Headline(const Catalogue& catalogue, const Confirmation& outage) {
  if (!outage.IsConditional()) return Title(catalogue, outage, false);
  const std::optional<model::Fault> cause = model::CauseOf(outage);
  const std::string when = ProductionPremise(catalogue, outage);
  const std::string premise = (outage.IsNearCapacity() ? "Note on spare capacity: "
                               : outage.IsNote()       ? "Note on a very slow device: "
                                                       : "") +
                              (when.empty() ? PremiseOf(catalogue, outage) : "When " + when);
  if (!cause) return premise + ", the system does not recover from " + TriggerPhrase(catalogue, outage.trigger, true);
  return fmt::format("{}, the {} {}", premise, ConditionOf(catalogue, *cause).Name(), PartIn("an outage", outage));
}

std::string WithLength(const Confirmation& outage, int64_t length_ns) {
  const std::string trigger = TriggerOfLength(outage, length_ns, "");
  return trigger.empty() ? "" : " with " + trigger;
}

std::string Symptom(const Catalogue& catalogue, const Confirmation& outage) {
  const std::string after =
      "After " + TriggerPhrase(catalogue, outage.trigger, true) +
      (outage.with < outage.with_of ? fmt::format(", in {} of {} instances{}", outage.with, outage.with_of,
                                                  WithLength(outage, outage.repeated_ns))
                                    : "");
  if (const auto& health = outage.health) {
    const std::string figures = fmt::format("{} ({} before).", FormatRate(health->after), FormatRate(health->before));
    for (const model::Rate& rate : outage.failures)
      if (model::ActivityOf(rate.fault.site) == model::Activity::kSignal)
        return fmt::format("{}, {}, with health at {}", after, ActivityRate(catalogue, rate), figures);
    if (HasUnsteadyHealth(outage))
      return after + ", health keeps collapsing and catching up, with a mean of " + figures;
    return after + (health->back ? ", failures keep occurring, though health is " : ", health stays at ") + figures;
  }
  if (model::IsOfStrike(outage.setup) && !outage.is_metastable) return after + ", the recovery does not go on.";
  if (model::IsHeldTest(outage.setup)) return after + ", the recovery fails and starts over, again and again.";
  if (outage.IsMeasured() && !outage.persists.empty())
    return after + ", failures keep occurring; the soak reports no health.";
  const auto health = std::ranges::find_if(outage.course.rates, [](const auto& line) { return !line.fault; });
  if (health == outage.course.rates.end()) return after + ", the outage goes on.";
  const Rise rise = RiseOf(outage.course, *health);
  return fmt::format("{}, the outage goes on, with health at {} ({} before).", after, FormatRate(rise.after),
                     FormatRate(rise.before));
}

std::string StayedDown(const Confirmation& outage, const model::Prevention& line) {
  return fmt::format("{} of {} stayed down{}", line.with, Counted(static_cast<size_t>(line.with_of), "instance"),
                     WithLength(outage, outage.ablated_ns));
}

// Lines that prevent an outage only together are not each necessary to it, so they stand here and in no list.
std::string Together(const Catalogue& catalogue, const Confirmation& outage) {
  std::string text;
  for (const model::Prevention& line : std::span(outage.prevented_by).subspan(1)) {
    const Condition condition = ConditionOf(catalogue, line.fault);
    text += fmt::format(", and the {} {}", condition.Name(), condition.cannot);
  }
  return text + "; one of these changes alone is not enough";
}

std::string Cause(const Catalogue& catalogue, const Confirmation& outage) {
  const bool open = outage.explanation == model::Explanation::kOpen;
  if (model::IsOfStrike(outage.setup)) return "Runs of the test without this event did not do that.";
  if (!outage.prevented_by.empty()) {
    const model::Prevention& line = outage.prevented_by.front();
    const Condition condition = ConditionOf(catalogue, line.fault);
    return fmt::format("It {} when this {} {}{} ({}).{}", line.with == 0 ? "does not happen" : "happens less often",
                       condition.noun, condition.cannot, line.jointly ? Together(catalogue, outage) : "",
                       StayedDown(outage, line),
                       open ? " Further ablations are still to be made; `csnake soak` makes them." : "");
  }
  if (open) return "The ablations that name the line to fix are still to be made; `csnake soak` makes them.";
  if (outage.amplifier)
    return fmt::format("{}, so one fix may not be enough.",
                       outage.knock_outs == 0 ? "No suspect could be disabled" : "No ablation has prevented it");
  if (model::ShowsNoWork(outage))
    return outage.stopped.empty() ? "No extra work was seen, so the trials cannot tell a hang from a loop of work."
                                  : "No extra work was seen, so this is a hang, and not a loop of work.";
  const std::string advice = RebuildAdvice(catalogue, outage);
  if (outage.knock_outs == 0)
    return advice.empty() ? "No suspect could be disabled, so its cause is not known." : advice;
  return Counted(static_cast<size_t>(outage.knock_outs), "ablation") +
         " found no line to fix, so its cause is not known." + (advice.empty() ? "" : " " + advice);
}

// Lambdas go by the name of the function around them, so neighbours of the path may have one name.
std::vector<std::string> Callees(const Catalogue& catalogue, const Confirmation& outage) {
  const auto name = [&](model::FunctionId function) { return FunctionPhrase(catalogue, function); };
  auto names = outage.path | std::views::transform(name) | std::ranges::to<std::vector>();
  const auto repeated = std::ranges::unique(names);
  names.erase(repeated.begin(), repeated.end());
  if (!names.empty()) names.erase(names.begin());
  return names;
}

std::string Round(const Catalogue& catalogue, const Confirmation& outage) {
  const model::Prevention& line = outage.prevented_by.front();
  const Condition condition = ConditionOf(catalogue, line.fault);
  const model::Rate* rate = model::RateOfLine(outage);
  std::string text = fmt::format("The {} {} {}", condition.noun, condition.occurs,
                                 !line.keeps_firing ? "only around the trigger"
                                 : rate == nullptr  ? "long after the trigger"
                                                    : HowOften(*rate));
  const std::vector<std::string> callees = Callees(catalogue, outage);
  if (const std::string callers = rate == nullptr ? "" : Callers(catalogue, *rate); !callers.empty())
    text += callers + (callees.empty() ? "" : ",");
  for (size_t i = 0; i < callees.size(); ++i)
    text += (i == 0 ? " and is followed by calls of " : ", then ") + callees[i];
  return text + (outage.work.empty() ? "." : ". " + WorkPhrase(catalogue, outage.work.front()) + ".");
}

std::vector<std::string> FunctionsOf(const Catalogue& catalogue, const std::vector<FaultInWords>& faults) {
  std::vector<std::string> names;
  for (const FaultInWords& one : faults)
    if (const std::string name = Code(StepOf(catalogue, one.fault).who);
        !model::IsActivity(one.fault) && std::ranges::count(names, name) == 0)
      names.push_back(name);
  return names;
}

std::string Persisting(const Catalogue& catalogue, const Account& account) {
  const auto failing = FunctionsOf(catalogue, account.failures), working = FunctionsOf(catalogue, account.work);
  std::string failures = failing.empty() ? "" : "The failures are in " + Enumerate(failing) + ".";
  for (const auto* faults : {&account.failures, &account.work})
    if (const auto first = std::ranges::find_if(*faults, model::IsActivity, &FaultInWords::fault);
        first != faults->end())
      failures += (failures.empty() ? "" : " ") + Capital(first->words) + ".";
  if (working.empty()) return failures;
  return fmt::format("{}{}{} {} more to do.", failures, failures.empty() ? "" : " ", Enumerate(working),
                     working.size() == 1 ? "has" : "have");
}

std::string Amplification(const Catalogue& catalogue, const Confirmation& outage, const model::Amplifier& amplifier) {
  const Condition condition = ConditionOf(catalogue, amplifier.fault);
  const auto rate = std::ranges::find(outage.failures, amplifier.fault, &model::Rate::fault);
  // A timed wait and its error are two sites of one line.
  const bool is_told = !outage.prevented_by.empty() &&
                       ConditionOf(catalogue, outage.prevented_by.front().fault).Name() == condition.Name();
  return fmt::format(
      "The {} amplifies the work: forcing it for {} in a healthy instance gave {} {} extra iterations ({} a second are "
      "usual).{}",
      condition.Name(), FormatSpan(amplifier.forced_ns), Code(StepOf(catalogue, amplifier.work.fault).who),
      FormatRate(amplifier.work.iterations), FormatRate(amplifier.work.usual),
      is_told || rate == outage.failures.end()
          ? ""
          : fmt::format(" In the outage it {} {}.", condition.occurs, HowOften(*rate)));
}

std::string Shortest(const Confirmation& outage) {
  if (WithLength(outage, outage.repeated_ns).empty()) return "";
  return fmt::format(" With {}, {} of {} stayed down.", FormatSpan(outage.trigger.length_ns), outage.shortest,
                     outage.shortest_of);
}

std::string TippingPoint(const Confirmation& outage) {
  if (outage.trigger.length_ns == 0 || model::IsOfStrike(outage.setup)) return "";
  const std::string survived = FormatSpan(outage.recovered_ns);
  const std::string stayed = FormatSpan(outage.trigger.length_ns);
  if (outage.with < outage.with_of && outage.recovered_ns > 0)
    return fmt::format("A trigger of {} was survived, which may be chance.", survived);
  if (outage.rough)
    return outage.recovered_ns > 0 ? fmt::format("The tipping point lies between {} and {}.", survived, stayed)
                                   : "The shortest trigger that causes it is not known yet.";
  return outage.recovered_ns > 0 ? fmt::format("A trigger of {} would have been survived.", survived)
                                 : "The system survived none of the shorter triggers that were tried.";
}

void AddLists(const Catalogue& catalogue, const Confirmation& outage, Account& account) {
  for (size_t i = 1; i < outage.prevented_by.size() && !outage.prevented_by.front().jointly; ++i) {
    const model::Prevention& line = outage.prevented_by[i];
    account.also_necessary.push_back(
        {line.fault, fmt::format("{} ({}{})", ConditionOf(catalogue, line.fault).Whole(),
                                 line.jointly ? "only as part of a group that was disabled together; " : "",
                                 StayedDown(outage, line))});
  }
  for (const model::Rate& rate : outage.IsMeasured() ? outage.failures : RatesOfCourse(outage, true))
    account.failures.push_back({rate.fault, model::IsActivity(rate.fault)
                                                ? ActivityRate(catalogue, rate)
                                                : ConditionOf(catalogue, rate.fault).Whole() +
                                                      (rate.per_second > 0 ? ", " + HowOften(rate) : "")});
  for (const model::Rate& rate : outage.IsMeasured() ? outage.work : RatesOfCourse(outage, false))
    account.work.push_back({rate.fault, WorkPhrase(catalogue, rate)});
  for (const model::Trigger& trigger : outage.others)
    account.other_triggers.push_back(TriggerPhrase(catalogue, trigger, true) + TriggerPlace(catalogue, trigger));
  for (const model::Condition& other : outage.other_conditions)
    account.other_conditions.push_back(PhraseOf(catalogue, other));
}

}  // namespace

std::string StuckServer(const Catalogue& catalogue, const std::string& unready,
                        const std::vector<model::Fault>& stopped) {
  if (!unready.empty()) return Code(unready) + " is stuck: it runs, but does not become ready.";
  std::vector<std::string> silent;
  for (const model::Fault& messages : stopped)
    if (const std::string_view name = model::OwnerOf(catalogue, messages.site).name; !name.empty())
      silent.push_back(Code(std::string(name)));
  if (silent.empty()) return "";
  return fmt::format("{} hardly {} any more.", fmt::join(silent, " and "),
                     silent.size() == 1 ? "sends or receives" : "send or receive");
}

std::string Account::Paragraph() const {
  if (!brief.empty()) return brief + (healing.empty() ? "" : " " + healing);
  return symptom + " " + cause + (round.empty() ? "" : " " + round) + (healing.empty() ? "" : " " + healing);
}

std::string Account::Whole() const {
  if (!brief.empty()) return Paragraph() + (condition.empty() ? "" : " " + condition);
  return (condition.empty() ? "" : condition + " ") + title + ". " + Paragraph();
}

Account AccountOf(const Catalogue& catalogue, const Confirmation& outage) {
  Account account{.title = Title(catalogue, outage, false),
                  .lasting_title = Title(catalogue, outage, true),
                  .headline = Headline(catalogue, outage),
                  .symptom = Symptom(catalogue, outage),
                  .cause = Cause(catalogue, outage),
                  .systems = fmt::format("In {}: {} of {} instances stayed down with {}{}, and {} of {} without it.{}",
                                         PhraseOf(catalogue, outage.setup), outage.with, outage.with_of,
                                         TriggerOfLength(outage, outage.repeated_ns, "the trigger"),
                                         TriggerPlace(catalogue, outage.trigger), outage.without, outage.without_of,
                                         Shortest(outage)),
                  .tipping_point = TippingPoint(outage)};
  (outage.IsConditional() ? account.condition : account.healing) = VulnerabilityOf(catalogue, outage);
  AddLists(catalogue, outage, account);
  account.round = outage.prevented_by.empty() ? Persisting(catalogue, account) : Round(catalogue, outage);
  if (const std::string stuck = StuckServer(catalogue, outage.unready, outage.stopped); !stuck.empty())
    account.symptom += " " + stuck;
  if (outage.amplifier) account.cause += " " + Amplification(catalogue, outage, *outage.amplifier);
  if (outage.diagnosis) account.brief = BriefOf(catalogue, outage).Paragraph();
  // That a server logs and connects again and again, its failing round shows step by step.
  if (TellsLog(outage.diagnosis.get()))
    std::erase_if(account.failures, [](const FaultInWords& one) {
      return model::IsActivity(one.fault) && model::ActivityOf(one.fault.site) != model::Activity::kSignal;
    });
  return account;
}

std::string TitleOf(const Catalogue& catalogue, const Confirmation& outage) { return Title(catalogue, outage, false); }

std::string TitleOf(const Catalogue& catalogue, const model::Damage& damage) {
  return "Permanent failure after " + TriggerPhrase(catalogue, damage.trigger, true);
}

std::string WordsOf(const Catalogue& catalogue, const model::Damage& damage) {
  const std::string stuck = StuckServer(catalogue, damage.unready, damage.stopped);
  std::string others;
  for (const auto& [ending, trials] : damage.other_endings)
    others += fmt::format(". In {} of the others: {}", trials, Words(ending));
  return Capital(fmt::format("{}{} does not recover after {}{}, in {} of {}{}{}{}{}", PhraseOf(catalogue, damage.setup),
                             damage.setup.condition.IsNone() ? "" : ",", TriggerPhrase(catalogue, damage.trigger, true),
                             TriggerPlace(catalogue, damage.trigger), damage.with,
                             Counted(static_cast<size_t>(damage.with_of), "trial"), damage.why.empty() ? "" : ": ",
                             Words(damage.why), stuck.empty() ? "" : ". " + stuck.substr(0, stuck.size() - 1), others));
}

std::vector<model::Fault> LeadingFaults(const Confirmation& outage) {
  if (outage.prevented_by.empty()) return outage.persists;
  std::vector<model::Fault> faults = {outage.prevented_by.front().fault};
  if (!outage.work.empty()) faults.push_back(outage.work.front().fault);
  return faults;
}

model::Course LeadingCourse(const Confirmation& outage, size_t most) {
  const std::vector<model::Fault> leading = LeadingFaults(outage);
  model::Course course = outage.course;
  size_t kept = 0;
  std::erase_if(course.rates, [&](const model::RateLine& rate) {
    return rate.fault && (std::ranges::count(leading, *rate.fault) == 0 || ++kept > most);
  });
  return course;
}

}  // namespace csnake::report
