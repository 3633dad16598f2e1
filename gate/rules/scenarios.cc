#include "gate/rules/scenarios.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

namespace csnake::gate {
namespace {

using model::Code;
using model::Fail;
using model::Result;

constexpr int64_t kMillisecond = 1'000'000;
// Near the tipping point chance decides, so a shorter trigger is doubled. A longer one would cost minutes.
constexpr int64_t kDoubledBelowMs = 6'000;

const SoakOutline* FindSoak(std::span<const SoakOutline> soaks, const SoakKey& key) {
  const auto soak = std::ranges::find(soaks, key, [](const SoakOutline& one) { return store::SoakKeyOf(one.setup); });
  return soak == soaks.end() ? nullptr : &*soak;
}

// An outage of the baseline file, in the form of a guard.
Guard AsGuard(const Story& entry, std::span<const SoakOutline> soaks, const model::Catalogue& catalogue) {
  const Margin& scenario = *entry.margin;
  const Condition under = entry.condition.value_or(Condition());
  const SoakOutline* soak = FindSoak(soaks, scenario.soak);
  const bool is_doubled =
      scenario.stayed_ms < kDoubledBelowMs && !(soak && soak->fixed.contains(scenario.trigger.event));
  Guard guard{
      .id = entry.id,
      .setup = {scenario.soak.name, scenario.soak.settings},
      .place = scenario.trigger.place,
      .trigger = {.event = scenario.trigger.event,
                  .program = scenario.process.program,
                  .instance = scenario.process.instance,
                  .length_ns = (is_doubled ? 2 : 1) * scenario.stayed_ms * kMillisecond},
      .slowed = under.slowed,
      .clock = !entry.condition && scenario.stayed_ms > kRealTimeMaxMs ? model::Clock::kSimulated : under.clock};
  guard.setup.condition = {.rate = under.rate,
                           .slowed_in = under.slowed_in,
                           .cost_ns = under.cost_ns,
                           .recovery_ns = under.recovery_ns,
                           .scales = under.scales};
  if (!guard.place) return guard;
  guard.trigger.fault = {.site = {}, .kind = scenario.fault.value_or(model::Kind::kDelay), .value = 0};
  // Only two kinds confirm an outage, so an entry that names none means the one that its place has.
  if (!scenario.fault && !TriggerIn(guard, catalogue)) guard.trigger.fault->kind = model::Kind::kLibraryError;
  return guard;
}

bool IsConditional(const Guard& guard) { return guard.slowed || !guard.setup.condition.IsNone(); }

Result<model::TrialPlan> PlanOf(const Guard& guard, std::span<const SoakOutline> soaks,
                                const model::Catalogue& catalogue) {
  const SoakOutline* soak = FindSoak(soaks, store::SoakKeyOf(guard.setup));
  const std::string name = ToText(store::SoakKeyOf(guard.setup));
  if (soak == nullptr) return Fail(Code::kUnavailable, "csnake.yml has no " + name);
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

// A guard that was saved without a diagnosis has an id that several flaws may share. Its trigger tells which it is of.
const Decision* DecisionOn(const Guard& guard, const Known& known) {
  const TriggerKey trigger{guard.trigger.event, guard.place};
  std::vector ids = {guard.id};
  for (const Story& entry : known.baseline.stories)
    if (entry.id_by_signs == guard.id && entry.margin &&
        (entry.margin->trigger == trigger || entry.triggers.contains(trigger)))
      ids.push_back(entry.id);
  const auto found = std::ranges::find_first_of(known.decisions, ids, {}, &Decision::id);
  return found == known.decisions.end() ? nullptr : &*found;
}

}  // namespace

Scenarios ScenariosOf(const Committed& committed, const model::Catalogue& catalogue) {
  Scenarios scenarios;
  const auto add = [&](const Guard& guard) {
    const auto plan = PlanOf(guard, committed.soaks, catalogue);
    if (plan)
      scenarios.possible.push_back({guard.id, *plan});
    else
      scenarios.impossible.push_back({guard.id, plan.error().message});
  };
  for (const Guard& guard : committed.guards)
    if (committed.conditional || !IsConditional(guard)) add(guard);
  // A gate holds no tests.
  for (const Story& entry : committed.stories)
    if (entry.margin && entry.margin->soak.held_test.empty() && !entry.damage &&
        (committed.conditional || !entry.condition))
      add(AsGuard(entry, committed.soaks, catalogue));
  return scenarios;
}

bool CanRecur(const CellKey& key, std::span<const SoakOutline> soaks, const Places& code) {
  const SoakOutline* soak = FindSoak(soaks, key.soak);
  if (soak == nullptr) return false;
  return key.trigger.place ? !Find(*key.trigger.place, code).empty() : soak->events.contains(key.trigger.event);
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
    const auto plan = PlanOf(guard, committed.soaks, catalogue);
    const auto in_vain = std::ranges::find(unmade, guard.id, &model::Unmade::id);
    if (const Decision* decision = DecisionOn(guard, known);
        decision != nullptr && !IsExpired(*decision, rules.today)) {
      AddUncheckedGuard(guard, "its finding has a triage decision", judgement);
    } else if (!plan || in_vain != unmade.end()) {
      judgement.unchecked_guards.push_back(guard.id);
      const std::string gap = fmt::format(
          "the guard {} could not run: {}; correct its file, save it again with `csnake guard FP`, or delete it",
          guard.id, plan ? in_vain->why : plan.error().message);
      AddGap(gap, judgement);
      if (!plan) judgement.broken_guards.push_back(gap);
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
