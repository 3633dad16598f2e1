#include "gate/rules/gaps.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "gate/match/worse.h"
#include "model/figures.h"

namespace csnake::gate {
namespace {

using model::Counted;

// How a gap that lacks only time is closed.
std::string MoreTime(const model::Basis& basis) {
  const std::string goes_on = "`csnake soak` goes on, and a gate ";
  if (basis.enough_budget_s == 0) return goes_on + "needs a larger budget";
  const bool known = std::ranges::all_of(basis.soaks, [](const auto& soak) { return soak.required.surveyed; });
  return fmt::format("{}{} `--budget {}m`", goes_on, known ? "has enough time with" : "needs about",
                     basis.enough_budget_s / 60);
}

// Of a soak without a trial that has a result.
std::string WhyNoTrial(const model::SoakBasis& soak, const model::Basis& basis, const Rules& rules) {
  if (soak.undecided > 0)
    return fmt::format("has no trial with a result: {} ended undecided; `csnake soak -v` says why",
                       Counted(soak.undecided, "trial"));
  if (!soak.required.why.empty()) return "has no trial with a result: " + soak.required.why;
  if (soak.not_made > 0)
    return fmt::format("has no trial: its load did not reach the site in {}; does it stand still?",
                       Counted(soak.not_made, "attempt"));
  if ((soak.left == 0U || (soak.required.begun && soak.required.surveyed)) && soak.required.open == 0)
    return rules.one_shard ? "" : "has no trial: none was planned, as no trigger that its load reaches was chosen";
  return "has no trial: the budget ended first, or it was never started; " + MoreTime(basis);
}

// Empty when the soak has no gap.
std::string GapOf(const model::SoakBasis& soak, const model::Basis& basis, const Rules& rules) {
  if (!soak.failure.empty()) return "did not run: " + soak.failure;
  if (soak.fails_by_itself)
    return "fails without any trigger, so its trials say nothing; lower its load, or give it the machine alone: "
           "`csnake soak --fresh --jobs 1`";
  if (soak.trials == 0) return WhyNoTrial(soak, basis, rules);
  const model::RequiredSet& set = soak.required;
  if (set.open > 0)
    return fmt::format("lacks {} of {}{}", set.open, Counted(set.trials, "required trial"),
                       set.why.empty() ? ", cut off or not begun; " + MoreTime(basis) : ": " + set.why);
  if (!set.surveyed) return "has not been surveyed, so some kinds of thread may lack their stall; " + MoreTime(basis);
  return "";
}

// Whether the project lives with this outage, so that it would not fail the build if it were confirmed.
bool IsKnown(const Story& outage, const Known& known, const Tried& tried, const Rules& rules) {
  if (UnconfirmedFailureOf(outage, known.baseline.outcomes, tried.code) != nullptr) return true;
  return std::ranges::any_of(known.baseline.stories, [&](const Story& entry) {
    if ((entry.condition && !outage.condition) || !IsSame(entry, outage, tried.code)) return false;
    if (!WhyWorse(entry, outage, tried).empty()) return false;
    const auto decision = std::ranges::find(known.decisions, entry.id, &Decision::id);
    return decision == known.decisions.end() || !IsExpired(*decision, rules.today);
  });
}

// Empty when the soak has no gap.
std::string ConditionalGapOf(const model::SoakBasis& soak, const Rules& rules) {
  if (const size_t left = soak.conditional_left.value_or(0); left > 0)
    return fmt::format("has {} under conditions left", Counted(left, "trial"));
  if (soak.conditional_left) return "";
  if (soak.conditional_trials > 0) return "has not been searched under conditions since its last change";
  return rules.one_shard ? "" : "has no trial under a condition with a result";
}

}  // namespace

std::vector<std::string> GapsOf(const model::Basis& basis, const Rules& rules) {
  std::vector<std::string> gaps;
  if (!basis.missing_shards.empty() && !rules.one_shard)
    gaps.push_back(fmt::format("the soak trials of shard {} were not made or not merged; merge them. Otherwise {}",
                               fmt::join(basis.missing_shards, ", "), MoreTime(basis)));
  for (const model::SoakBasis& soak : basis.soaks)
    if (const std::string gap = GapOf(soak, basis, rules); !gap.empty())
      gaps.push_back(ToText(store::SoakKeyOf(soak.setup)) + " " + gap);
  if (basis.empty_runs > 0)
    gaps.push_back(fmt::format("{} of {} recorded nothing. {} `csnake run` makes lost runs again, `--fresh` all runs",
                               basis.empty_runs, Counted(basis.runs, "run"), basis.empty_why));
  if (rules.Has(kNewPlausible) && basis.faults == 0 && basis.experiments_left + basis.unprofiled > 0)
    gaps.emplace_back(
        "gate.fail_on asks for findings of the tests, and no fault was injected in a test; `csnake run` or a larger "
        "budget does that");
  return gaps;
}

std::string WhyNothingCanFail(const Means& means, const Rules& rules) {
  const bool judges_soaks = means.has_bounds_or_guards || rules.Has(kNewConfirmed) || rules.Has(kNewDamage) ||
                            rules.Has(kNewConditional) || rules.Has(kSlowerRecovery);
  if ((means.has_soaks && judges_soaks) || (means.has_tests && rules.Has(kNewPlausible)) ||
      (means.has_strikes && rules.Has(kNewConfirmed)) || (means.has_held_tests && rules.Has(kNewConditional)))
    return "";
  return means.has_soaks ? "this gate could not have failed: gate.fail_on has no rule for soaks, and there is no bound "
                           "and no guard; remove gate.fail_on from csnake.yml"
                         : "this gate could not have failed: csnake.yml has no soak, and no strike was made in its "
                           "tests; add a soak, give the gate a budget of time, or gate the findings of the tests with "
                           "`gate: {fail_on: [new-plausible]}`";
}

std::vector<std::string> UnconfirmedGaps(std::span<const Margin> stayed_down, const Known& known, const Tried& tried,
                                         const Rules& rules) {
  std::vector<std::string> gaps;
  if (!rules.Has(kNewConfirmed) && !rules.Has(kNewDamage)) return gaps;
  for (const Margin& down : stayed_down) {
    const auto is_open = [&](const Story& outage) {
      const Margin scenario = outage.margin.value_or(Margin{});
      return scenario.soak == down.soak && scenario.trigger == down.trigger && scenario.process == down.process &&
             !IsKnown(outage, known, tried, rules);
    };
    if (const auto open = std::ranges::find_if(tried.unconfirmed, is_open); open != tried.unconfirmed.end())
      gaps.push_back(
          fmt::format("{} {}, and new instances have neither confirmed nor refuted that; {}. The trigger was {}, and "
                      "`csnake runs --failed` shows {}",
                      ToText(down.soak),
                      open->is_suspicion ? "recovered with a suspicion, because work keeps failing" : "stayed down",
                      MoreTime(tried.basis.value_or(model::Basis())), TriggerText(down),
                      open->is_suspicion ? "that work" : "what stayed down"));
  }
  return gaps;
}

std::vector<std::string> ConditionalGaps(std::span<const Finding> findings, const Known& known, const Tried& tried,
                                         const Rules& rules) {
  std::vector<std::string> gaps;
  if (!rules.Has(kNewConditional)) return gaps;
  for (const model::SoakBasis& soak : tried.basis ? std::span(tried.basis->soaks) : std::span<const model::SoakBasis>())
    if (const std::string gap = ConditionalGapOf(soak, rules); !gap.empty())
      gaps.push_back(fmt::format(
          "{} {}, and gate.fail_on has new-conditional; `csnake soak` or a larger budget goes on, `conditions: []` "
          "leaves the soak out",
          ToText(store::SoakKeyOf(soak.setup)), gap));
  for (const Story& outage : tried.unconfirmed_conditional)
    if (outage.margin && outage.condition && !IsKnown(outage, known, tried, rules))
      gaps.push_back(
          fmt::format("{} stayed down with {}, and new instances have neither confirmed nor refuted that; `csnake "
                      "soak` or a larger "
                      "budget goes on with it. The trigger was {}",
                      ToText(outage.margin->soak), KindText(*outage.condition), TriggerText(*outage.margin)));
  for (const Finding& one : findings)
    if (one.status == Status::kNotChecked && one.story.condition && !rules.one_shard && (!one.decision || one.expired))
      gaps.push_back(fmt::format("the conditional finding {} was not checked: {}", one.story.id, one.note));
  return gaps;
}

}  // namespace csnake::gate
