#include "report/text/sustaining_loop.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <sstream>
#include <utility>

#include "model/runs/activity.h"
#include "model/trials/cause.h"
#include "model/trials/held_test.h"
#include "model/trials/log_lines.h"
#include "model/trials/strike.h"
#include "report/internal/activity_phrase.h"
#include "report/internal/characters.h"
#include "report/internal/outage_phrase.h"
#include "report/internal/phrase.h"
#include "report/text/brief.h"
#include "report/text/condition.h"
#include "report/text/log_text.h"
#include "report/text/outage.h"
#include "report/text/retry.h"
#include "report/text/timeline.h"

namespace csnake::report {
namespace {

// A long log line mostly lists fields, which would hide its message in a small box.
std::string WithoutFields(const std::string& line) {
  constexpr size_t kLongLine = 120;
  if (line.size() <= kLongLine) return line;
  std::istringstream words(line);
  std::string text;
  for (std::string word; words >> word;) {
    if (word.find_first_of("#=") != std::string::npos) word = "...";
    if (word != "..." || !text.ends_with("...")) text += (text.empty() ? "" : " ") + word;
  }
  return text;
}

class LoopFinder {
 public:
  LoopFinder(const model::Catalogue& catalogue, const model::Confirmation& outage)
      : catalogue_(catalogue), outage_(outage), failures_(outage.failures), work_(outage.work) {
    if (outage.IsMeasured()) return;
    for (const model::Fault& fault : outage.persists)
      (model::IsError(fault.kind) ? failures_ : work_).push_back({.fault = fault});
  }

  SustainingLoop Find() const {
    const std::optional<model::Fault> failure = Failure();
    auto [slow, repeated] = Work(failure);
    SustainingLoop loop{.nodes = {TriggerNode()}};
    if (outage_.BeginsUnderStress())
      loop.stress =
          NameOf(catalogue_, outage_.setup.condition) + (outage_.outlasts_stress ? ", but the outage outlasts it" : "");
    if (slow) loop.nodes.push_back(SlowNode(*slow));
    if (failure)
      loop.nodes.push_back(FailureNode(*failure));
    else if (!outage_.log.empty())
      loop.nodes.push_back(LogNode(model::MostTelling(outage_.log, 1).front()));
    // The retry takes the place of the loop that it feeds, and comes before any other work.
    const model::Rate* retry = failure == model::CauseOf(outage_) ? RetryOf(catalogue_, outage_) : nullptr;
    if (retry != nullptr && retry->fault != slow) {
      loop.nodes.push_back(NodeOf(Role::kRepeatedWork, model::IsError(retry->fault.kind) ? "retry" : "repeated work",
                                  retry->fault, RateWords(retry->fault)));
      if (repeated && Surrounds(*repeated, failure)) repeated.reset();
    }
    if (repeated) loop.nodes.push_back(NodeOf(Role::kRepeatedWork, "repeated work", *repeated, RateWords(*repeated)));
    const bool has_work = loop.nodes.back().role == Role::kRepeatedWork || (slow && HasMoreWork(*slow));
    const bool closes = has_work && (failure || !outage_.log.empty());
    if (!closes)
      loop.nodes.push_back({Role::kSymptom, "symptom", "the outage", "", ToPlain(EffectSentence(catalogue_, outage_))});
    for (size_t from = 0; from + (closes ? 0 : 1) < loop.nodes.size(); ++from) {
      const size_t to = from + 1 < loop.nodes.size() ? from + 1 : 1;
      const std::string proof = Proof(loop.nodes[from], loop.nodes[to]);
      loop.arrows.push_back({from, to, !proof.empty(),
                             proof.empty() ? "both occur in the outage; no experiment tested this step" : proof});
    }
    return loop;
  }

 private:
  using Node = SustainingLoop::Node;
  using Role = SustainingLoop::Role;
  using MaybeFault = std::optional<model::Fault>;

  template <class Predicate>
  static MaybeFault FirstOf(const std::vector<model::Rate>& rates, Predicate is_wanted) {
    const auto found = std::ranges::find_if(rates, is_wanted, &model::Rate::fault);
    return found == rates.end() ? MaybeFault() : found->fault;
  }

  const model::Rate* FindRate(const model::Fault& fault) const {
    for (const auto* rates : {&failures_, &work_})
      if (const auto found = std::ranges::find(*rates, fault, &model::Rate::fault); found != rates->end())
        return &*found;
    return nullptr;
  }

  // A slowed loop is listed even if it is too saturated to iterate more. Forcing the amplifier then shows its extra work.
  bool HasMoreWork(const model::Fault& fault) const {
    const model::Rate* rate = FindRate(fault);
    return (rate != nullptr && rate->per_second > rate->usual) ||
           (outage_.amplifier && outage_.amplifier->work.fault == fault);
  }

  // A line that fires only around the trigger starts the outage, and is no part of its loop.
  MaybeFault Failure() const {
    const MaybeFault cause = model::CauseOf(outage_);
    if (cause && (outage_.prevented_by.empty() || outage_.prevented_by.front().keeps_firing)) return cause;
    return FirstOf(failures_, [&](const model::Fault& fault) { return !model::IsActivity(fault) && fault != cause; });
  }

  // The slow work and the repeated work. Without a stress, the busiest work is the slow one only if other work retries.
  std::pair<MaybeFault, MaybeFault> Work(const MaybeFault& failure) const {
    const MaybeFault slowed = outage_.setup.condition.slowed;
    // Forcing the amplifier was measured in the slowed work itself, so no step lies between the two.
    if (slowed && outage_.prevented_by.empty() && outage_.amplifier) return {slowed, {}};
    // The outage of a held test is that its slowed work starts again.
    if (slowed && model::IsHeldTest(outage_.setup)) return {slowed, {}};
    const MaybeFault main = slowed || work_.empty() ? slowed : work_.front().fault;
    MaybeFault retries = FirstOf(work_, [&](const auto& fault) { return fault != main && Surrounds(fault, failure); });
    if (!retries) retries = FirstOf(failures_, IsNewAttempt);
    if (slowed) return {slowed, retries ? retries : FirstOf(work_, [&](const auto& fault) { return fault != main; })};
    if (retries && main && work_.front().more_time > 0) return {main, retries};
    // The trigger has shown that the stalled work fires the check, so that work is no bystander if it stays busier.
    const MaybeFault stalled = outage_.trigger.fault;
    if (main && stalled && stalled != main && Surrounds(*main, failure) && !model::IsError(stalled->kind) &&
        HasMoreWork(*stalled))
      return {stalled, main};
    return {{}, main ? main : retries};
  }

  // Whether the loop lies in the failure's function, in one of its callers, or in a call that follows the failure.
  bool Surrounds(const model::Fault& loop, const MaybeFault& failure) const {
    const model::Site* site = catalogue_.Find(loop.site);
    const model::Rate* rate = failure ? FindRate(*failure) : nullptr;
    if (site == nullptr || rate == nullptr || model::IsActivity(loop)) return false;
    return std::ranges::count(model::StackOf(catalogue_, *rate), site->function) > 0 ||
           (failure == model::CauseOf(outage_) && std::ranges::count(outage_.path, site->function) > 0);
  }

  static bool IsNewAttempt(const model::Fault& fault) {
    using enum model::Activity;
    const auto activity = model::ActivityOf(fault.site);
    return activity == kConnect || activity == kAccept || activity == kProcess;
  }

  std::string RateWords(const model::Fault& fault) const {
    const model::Rate* rate = FindRate(fault);
    if (rate == nullptr || rate->per_second == 0) return "";
    return model::IsActivity(fault) ? ActivityRate(catalogue_, *rate) : HowOften(*rate);
  }

  Node NodeOf(Role role, std::string_view label, const model::Fault& fault, const std::string& measured) const {
    const bool is_code = !model::IsActivity(fault);
    const Step step = StepOf(catalogue_, fault);
    return {.role = role,
            .label = std::string(label),
            .name = is_code ? OneLine(step.who) : ToPlain(ActivityName(catalogue_, fault)),
            .place = is_code ? OneLine(step.place) : "",
            .measured = measured.empty() ? "stays above its usual rate" : ToPlain(measured),
            .fault = fault};
  }

  Node TriggerNode() const {
    const model::Trigger trigger = outage_.trigger;
    const std::string length = trigger.length_ns > 0 ? "for " + FormatSpan(trigger.length_ns) : "once";
    if (const auto& held = outage_.setup.held; held && !model::IsOfStrike(outage_.setup))
      return {Role::kTrigger, "trigger", "a recovery in a test", "", "the test " + OneLine(held->test) + " starts it"};
    if (!trigger.fault) return {Role::kTrigger, "trigger", OneLine(trigger.event), "", "is applied " + length};
    const bool stalls = trigger.fault->kind == model::Kind::kDelay;
    return NodeOf(Role::kTrigger, "trigger", *trigger.fault,
                  (stalls ? "stalls" : StepOf(catalogue_, *trigger.fault).does) + " " + length);
  }

  Node SlowNode(const model::Fault& fault) const {
    const model::Condition& condition = outage_.setup.condition;
    const std::string rate = RateWords(fault);
    if (condition.slowed != fault) return NodeOf(Role::kSlowWork, "slow work", fault, rate);
    const auto cost_ns = static_cast<double>(condition.cost_ns);
    std::string measured = FormatCost(cost_ns) + " slower in each iteration" + (rate.empty() ? "" : "; " + rate);
    if (model::IsActivity(fault)) measured = rate.empty() ? ActivityCost(catalogue_, fault, cost_ns) : rate;
    return NodeOf(Role::kSlowWork, "slow work, under stress", fault, measured);
  }

  Node FailureNode(const model::Fault& fault) const {
    const Condition condition = ConditionOf(catalogue_, fault);
    const std::string rate = RateWords(fault);
    return NodeOf(Role::kFailure, condition.noun, fault, condition.source + (rate.empty() ? "" : ": " + rate));
  }

  static Node LogNode(const model::LogLine& line) {
    return {Role::kLogLine, "repeated log line", OneLine(WithoutFields(CleanText(line.text))), "",
            HowOften({.fault = {}, .per_second = line.per_second, .usual = line.usual})};
  }

  // Empty: no experiment changed the step `from`.
  std::string Proof(const Node& from, const Node& to) const {
    if (from.role == Role::kTrigger) return TriggerProof("this trigger");
    if (from.role == Role::kFailure) return FailureProof(from, to);
    if (from.role != Role::kSlowWork) return "";
    const auto& levels = outage_.vulnerability;
    if (from.fault == outage_.setup.condition.slowed && levels && levels->knob == model::Vulnerability::Knob::kCost &&
        levels->heals_below > 0)
      return fmt::format("the system recovered at {}, and stayed down at {}", FormatLevel(*levels, levels->heals_below),
                         FormatLevel(*levels, levels->stays_from));
    return from.fault == outage_.trigger.fault ? TriggerProof("a stall of this work") : "";
  }

  std::string TriggerProof(std::string_view trigger) const {
    if (outage_.without_of == 0) return "";
    return fmt::format("{} of {} instances stayed down with {}, and {} of {} without it", outage_.with, outage_.with_of,
                       TriggerOfLength(outage_, outage_.repeated_ns, trigger), outage_.without, outage_.without_of);
  }

  std::string FailureProof(const Node& from, const Node& to) const {
    if (!outage_.prevented_by.empty() && outage_.prevented_by.front().fault == from.fault) {
      const model::Prevention& line = outage_.prevented_by.front();
      const std::string trigger = TriggerOfLength(outage_, outage_.ablated_ns, "");
      return fmt::format("with this {} disabled{}, {} of {} instances stayed down{}", from.label,
                         line.jointly ? " together with other checks" : "", line.with, line.with_of,
                         trigger.empty() ? "" : " after " + trigger);
    }
    const auto& amplifier = outage_.amplifier;
    if (!amplifier || amplifier->fault != from.fault || amplifier->work.fault != to.fault) return "";
    return fmt::format("forcing this {} for {} caused {} extra iterations", from.label,
                       FormatSpan(amplifier->forced_ns), FormatRate(amplifier->work.iterations));
  }

  const model::Catalogue& catalogue_;
  const model::Confirmation& outage_;
  std::vector<model::Rate> failures_, work_;
};

}  // namespace

SustainingLoop SustainingLoopOf(const model::Catalogue& catalogue, const model::Confirmation& outage) {
  return LoopFinder(catalogue, outage).Find();
}

nlohmann::ordered_json LoopJson(const SustainingLoop& loop) {
  constexpr std::array kRoles = {"trigger", "slow_work", "failure", "log_line", "repeated_work", "symptom"};
  auto nodes = nlohmann::ordered_json::array(), arrows = nodes;
  for (const SustainingLoop::Node& node : loop.nodes) {
    nodes.push_back({{"role", kRoles.at(std::to_underlying(node.role))},
                     {"label", node.label},
                     {"name", node.name},
                     {"place", node.place},
                     {"measured", node.measured}});
    if (node.fault) nodes.back()["site"] = model::ToHex(node.fault->site.value);
  }
  for (const SustainingLoop::Arrow& arrow : loop.arrows)
    arrows.push_back(
        {{"from", arrow.from}, {"to", arrow.to}, {"proved", arrow.is_proved}, {"evidence", arrow.evidence}});
  return {{"nodes", std::move(nodes)}, {"arrows", std::move(arrows)}, {"stress", loop.stress}};
}

}  // namespace csnake::report
