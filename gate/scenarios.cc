#include "gate/scenarios.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <optional>
#include <string_view>

#include "model/trials/held_test.h"
#include "report/text/outage.h"

namespace csnake::gate {
namespace {

using model::Code;
using model::Fail;
using model::Result;

constexpr int64_t kMillisecond = 1'000'000;
// Near the tipping point chance decides, so a shorter trigger is doubled. A longer one would cost minutes.
constexpr int64_t kDoubledBelowMs = 6'000;
// The baseline file does not say how long a slowed recovery takes. The search slows none for longer than this.
constexpr int64_t kRecoveryNs = 16'000 * kMillisecond, kSimulatedRecoveryNs = 160'000 * kMillisecond;

void ReadProcess(const std::string& process, model::Trigger& trigger) {
  constexpr std::string_view kOf = " of ";
  const size_t of = process.find(kOf);
  if (of == std::string::npos) return;
  std::from_chars(process.data(), process.data() + of, trigger.instance);
  trigger.program = process.substr(of + kOf.size());
}

// An outage of the baseline file, in the form of a guard.
Result<Guard> AsGuard(const Story& story, const Margin& margin, const Committed& committed,
                      const model::Catalogue& catalogue) {
  const auto soak =
      std::ranges::find(committed.soaks, margin.soak, [](const SoakOutline& one) { return report::NameOf(one.setup); });
  if (soak == committed.soaks.end()) return Fail(Code::kUnavailable, "csnake.yml has no " + margin.soak);
  Guard guard{.id = story.id, .setup = soak->setup};
  model::Condition& condition = guard.setup.condition;
  if (const std::optional<Condition>& under = story.condition) {
    condition = {.rate = under->rate,
                 .slowed_in = under->slowed_in,
                 .cost_ns = under->cost_ns,
                 .clock_factor = under->clock_factor,
                 .scales = under->scales};
    if (under->slowed && under->share == 0)
      condition.recovery_ns = under->clock == model::Clock::kReal ? kRecoveryNs : kSimulatedRecoveryNs;
    guard.slowed = under->slowed;
    guard.clock = under->clock;
  }
  guard.trigger.length_ns =
      (margin.stayed_ms < kDoubledBelowMs ? 2 : 1) * margin.stayed_ms * kMillisecond / condition.clock_factor;
  if (!story.condition && margin.stayed_ms > kRealTimeMaxMs) guard.clock = model::Clock::kSimulated;
  ReadProcess(margin.process, guard.trigger);
  if (margin.trigger.starts_with(kEventTrigger)) {
    guard.trigger.event = margin.trigger.substr(kEventTrigger.size());
    if (soak->fixed.contains(guard.trigger.event))
      guard.trigger.length_ns = margin.stayed_ms * kMillisecond / condition.clock_factor;
    return guard;
  }
  guard.place = PlaceFromText(margin.trigger);
  if (!guard.place) return Fail(Code::kUnavailable, "its trigger cannot be repeated");
  // Only these two kinds confirm an outage, and the place does not tell which it was.
  guard.trigger.fault = {.site = {}, .kind = model::Kind::kDelay, .value = 0};
  if (!TriggerIn(guard, catalogue)) guard.trigger.fault->kind = model::Kind::kLibraryError;
  return guard;
}

Result<model::TrialPlan> PlanOf(const Guard& guard, const Committed& committed, const model::Catalogue& catalogue) {
  const auto soak = std::ranges::find(committed.soaks, AsConfigured(guard.setup), &SoakOutline::setup);
  const std::string name = report::NameOf(guard.setup);
  if (soak == committed.soaks.end()) return Fail(Code::kUnavailable, "csnake.yml has no " + name);
  if (!guard.trigger.fault && !soak->events.contains(guard.trigger.event))
    return Fail(Code::kUnavailable, name + " has no event " + guard.trigger.event);
  if (guard.setup.condition.rate > 0 && !soak->has_rate) return Fail(Code::kUnavailable, name + " has no {rate}");
  for (const auto& [scale, value] : guard.setup.condition.scales)
    if (!soak->scales.contains(scale))
      return Fail(Code::kUnavailable, fmt::format("{} has no scale {{{}}}", name, scale));
  const auto setup = SetupIn(guard, catalogue);
  if (!setup) return std::unexpected(setup.error());
  const auto trigger = TriggerIn(guard, catalogue);
  if (!trigger) return std::unexpected(trigger.error());
  return model::TrialPlan{.setup = *setup, .trigger = *trigger, .clock = guard.clock};
}

bool IsConditional(const Guard& guard) { return guard.slowed || !guard.setup.condition.IsNone(); }

}  // namespace

Scenarios ScenariosOf(const Committed& committed, const model::Catalogue& catalogue) {
  Scenarios scenarios;
  const auto add = [&](const std::string& id, const Result<Guard>& guard) {
    const auto plan = guard ? PlanOf(*guard, committed, catalogue) : std::unexpected(guard.error());
    if (plan)
      scenarios.possible.push_back({id, *plan});
    else
      scenarios.impossible.push_back({id, plan.error().message});
  };
  for (const Guard& guard : committed.guards)
    if (committed.conditional || !IsConditional(guard)) add(guard.id, guard);
  // A gate holds no tests.
  for (const Story& story : committed.stories)
    if (story.margin && !story.margin->soak.starts_with(model::kHeldTest) && !story.damage &&
        (committed.conditional || !story.condition))
      add(story.id, AsGuard(story, *story.margin, committed, catalogue));
  return scenarios;
}

bool CanRecur(const CellKey& key, std::span<const SoakOutline> soaks, const Places& code) {
  const auto soak =
      std::ranges::find(soaks, key.soak, [](const SoakOutline& one) { return report::NameOf(one.setup); });
  if (soak == soaks.end()) return false;
  if (key.trigger.starts_with(kEventTrigger)) return soak->events.contains(key.trigger.substr(kEventTrigger.size()));
  const std::optional<Place> place = PlaceFromText(key.trigger);
  return place && !Find(*place, code).empty();
}

void AddUncheckedGuards(std::span<const Guard> guards, std::span<const model::Unmade> unmade, Judgement& judgement) {
  for (const model::Unmade& one : unmade) {
    const auto guard = std::ranges::find(guards, one.id, &Guard::id);
    const auto tells = [&](const Finding& finding) { return finding.story.id == one.id; };
    if (guard == guards.end() || std::ranges::any_of(judgement.findings, tells)) continue;
    const auto verdict = IsConditional(*guard) ? model::Verdict::kConditional : model::Verdict::kConfirmed;
    judgement.findings.push_back({.story = {.id = one.id, .verdict = verdict, .words = guard->story},
                                  .status = Status::kNotChecked,
                                  .note = one.why});
  }
}

std::vector<DueGuard> DueGuards(const Committed& committed, const model::Catalogue& catalogue,
                                std::span<const model::Unmade> unmade, const Known& known, const Rules& rules,
                                Judgement& judgement) {
  std::vector<DueGuard> due;
  for (const Guard& guard : committed.guards) {
    const auto plan = PlanOf(guard, committed, catalogue);
    const auto in_vain = std::ranges::find(unmade, guard.id, &model::Unmade::id);
    const auto decision = std::ranges::find(known.decisions, guard.id, &Decision::id);
    if (decision != known.decisions.end() && !IsExpired(*decision, rules.today)) {
      AddUncheckedGuard(guard, "its finding has a triage decision", judgement);
    } else if (!plan || in_vain != unmade.end()) {
      judgement.unchecked_guards.push_back(guard.id);
      AddGap(fmt::format("the guard {} could not run: {}; correct its file, or delete it", guard.id,
                         plan ? in_vain->why : plan.error().message),
             judgement);
    } else {
      due.push_back({guard, *plan});
    }
  }
  return due;
}

void AddUncheckedGuard(const Guard& guard, const std::string& why, Judgement& judgement) {
  judgement.unchecked_guards.push_back(guard.id);
  AddLimit(guard.setup, "the guard " + guard.id + " was not checked: " + why, judgement);
}

}  // namespace csnake::gate
