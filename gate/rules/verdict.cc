#include "gate/rules/verdict.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <iterator>
#include <set>

#include "gate/match/diagnosed.h"
#include "gate/match/worse.h"
#include "gate/rules/gaps.h"

namespace csnake::gate {
namespace {

// What was survived before is not any more.
std::string ShrunkMargin(const Story& before, const Story& now) {
  if (!before.margin || !now.margin || before.condition || now.condition || before.margin->soak != now.margin->soak ||
      before.margin->trigger != now.margin->trigger || now.margin->stayed_ms == 0)
    return "";
  if (kTippingFactor * static_cast<double>(now.margin->stayed_ms) > static_cast<double>(before.margin->survived_ms))
    return "";
  return fmt::format("its tipping point fell: {} of {} was survived before, now {} is not",
                     Span(before.margin->survived_ms), ToText(before.margin->trigger), Span(now.margin->stayed_ms));
}

// An id stands there once for each soak and slowed loop, and only shares of the same one compare.
std::string ShrunkDistance(const Story& before, const std::string& id, std::span<const Story> stories,
                           const Places& code) {
  if (!before.condition || !before.margin) return "";
  for (const Story& now : stories)
    if (now.id == id && now.condition && now.margin && now.margin->soak == before.margin->soak &&
        IsSameKind(*before.condition, *now.condition, code) && IsClearlyNearer(*before.condition, *now.condition))
      return fmt::format("its distance shrank: with {} the system was vulnerable from {} before, and is from {} now",
                         KindText(*now.condition), LevelText(*before.condition), LevelText(*now.condition));
  return "";
}

// How a finding differs from its entry in the baseline.
std::string ChangeOf(const Story& before, const Story& now, std::span<const Story> stories, const Tried& tried) {
  if (!now.margin) return "";
  if (!before.margin)
    return fmt::format("it is {} now; the baseline file lists it only as plausible", model::ToName(now.verdict));
  if (before.condition && !now.condition)
    return "it needs no condition now; the baseline file lists it only with " + KindText(*before.condition);
  if (OutgrewItsNote(before, now))
    return "the baseline file lists it only as a note on spare capacity, from " + LevelText(*before.condition);
  if (before.condition) return ShrunkDistance(before, now.id, stories, tried.code);
  if (std::string doubt = DoubtAbout(before, now, tried.code); !doubt.empty()) return doubt;
  if (!now.condition) return ShrunkMargin(before, now);
  const std::string why = WhyNotChecked(before, tried);
  return fmt::format("it {} better: the baseline file lists it as {}, and it {} now{}", why.empty() ? "is" : "may be",
                     VerdictName(before), OutlastsStress(now) ? "needs a stress to begin" : "is only conditional",
                     why.empty() ? "" : ", but " + why);
}

// Each trigger once.
std::vector<Margin> StayedDown(std::span<const Story> stories, const Tried& tried) {
  std::vector<Margin> down;
  for (const Story& trial : tried.unconfirmed) {
    const Margin& margin = *trial.margin;
    const auto same = [&](const auto& other) {
      return other.soak == margin.soak && other.trigger == margin.trigger && other.process == margin.process;
    };
    const auto tells = [&](const Story& story) {
      return story.margin && !story.condition && (same(*story.margin) || IsSame(story, trial, tried.code)) &&
             WhyWorse(story, trial, tried).empty();
    };
    if (std::ranges::none_of(down, same) && std::ranges::none_of(stories, tells)) down.push_back(margin);
  }
  return down;
}

using DecisionsById = std::map<std::string_view, const Decision*>;

const Decision* DecisionAbout(const Compared& one, const Story& story, const Known& known,
                              const DecisionsById& decisions) {
  if (one.before && one.status == Status::kNew) return nullptr;
  std::vector<std::string> ids;
  // A new outage under an id of the baseline has another line to repair than the one that was decided on.
  const bool taken =
      !one.before && story.margin && std::ranges::count(known.baseline.stories, story.id, &Story::id) > 0;
  if (!taken) ids.push_back(story.id);
  if (one.before) ids.push_back(known.baseline.stories[*one.before].id);
  std::ranges::move(FormerIdsOutside(known.baseline, story), std::back_inserter(ids));
  for (const std::string& id : ids)
    if (const auto found = decisions.find(id); found != decisions.end()) return found->second;
  return nullptr;
}

std::string GoneNote(const Story& before, const Tried& tried) {
  const std::vector<Place> gone = GonePlaces(before, tried);
  if (gone.empty()) return "";
  if (gone.size() == 1) return "the baseline file names a site that is gone: " + ToText(gone.front());
  return fmt::format("the baseline file names {} sites that are gone, such as {}", gone.size(), ToText(gone.front()));
}

// Whether the finding would fail the build as a plausible one, had no soak shown its outage.
bool FailsAsCycle(const Finding& finding, const Known& known, const Tried& tried, const Rules& rules) {
  const Story& story = finding.story;
  if (!story.condition || story.loops.empty() || !rules.Has(kNewPlausible)) return false;
  const Story cycle{.id = story.id, .loops = story.loops};
  return finding.expired ||
         std::ranges::none_of(known.baseline.stories, [&](const Story& old) { return IsSame(old, cycle, tried.code); });
}

// An outage without an entry is no fault of this build if the baseline's campaign has seen it and not got to confirm it.
// If that campaign never tried its trigger, nobody knows.
void CompareWithOutcomes(const Baseline& baseline, const Places& code, Finding& finding) {
  const Story& story = finding.story;
  if (!story.margin || story.condition || baseline == Baseline()) return;
  if (const CellFailure* seen = UnconfirmedFailureOf(story, baseline.outcomes, code)) {
    finding.status = Status::kKnown;
    finding.note = "the baseline's build did not recover from " + CellText(seen->key) + " either";
    return;
  }
  const auto has_failed = [&](const CellFailure& one) { return ListsTrigger(story, one.key, code); };
  finding.may_be_old =
      !WasSurvived(story, baseline.outcomes, code) && std::ranges::none_of(baseline.outcomes.failures, has_failed);
}

Finding Judged(const Compared& one, const Known& known, const DecisionsById& decisions, std::span<const Story> stories,
               const Tried& tried, const Rules& rules) {
  Finding finding{.story = one.now ? stories[*one.now] : known.baseline.stories[*one.before],
                  .status = one.status,
                  .now = one.now,
                  .note = one.why};
  const Decision* decision = DecisionAbout(one, finding.story, known, decisions);
  // A false alarm about a system that still served excuses no system that has ceased to, though both have one id.
  if (decision != nullptr && decision->state == State::kFalsePositive && one.before && one.now &&
      finding.story.only_signs && finding.story.health == 0 && known.baseline.stories[*one.before].health > 0) {
    finding.status = Status::kNew;
    finding.note = "the system serves nothing any more; it still did when this was called a false positive";
    decision = nullptr;
  }
  if (decision != nullptr) {
    finding.decision = *decision;
    finding.expired = IsExpired(*decision, rules.today);
  }
  if (!one.now) return finding;
  if (finding.story.damage) finding.damage = std::ranges::count(stories.first(*one.now), true, &Story::damage);
  if (one.before) {
    if (finding.note.empty())
      finding.note = ChangeOf(known.baseline.stories[*one.before], finding.story, stories, tried);
    finding.is_new_again = finding.status == Status::kNew;
  }
  if (!one.before && finding.status == Status::kNew) {
    finding.note = OtherFlawNote(known.baseline.stories, finding.story);
    CompareWithOutcomes(known.baseline, tried.code, finding);
  }
  // A decision counts for more than the baseline.
  const bool open = decision == nullptr ? finding.status == Status::kNew : finding.expired;
  // That a known outage turns out to outlast its stress is no change of the build, so its entry's verdict counts.
  const bool is_as_listed = one.before && finding.status == Status::kKnown && OutlastsStress(finding.story) &&
                            known.baseline.stories[*one.before].condition;
  const Story& ruled = is_as_listed ? known.baseline.stories[*one.before] : finding.story;
  const bool is_forbidden = rules.Has("new-" + std::string(VerdictName(ruled))) && !finding.story.is_note;
  finding.fatal = open && (is_forbidden || FailsAsCycle(finding, known, tried, rules));
  if (finding.story.is_note && finding.note.empty())
    finding.note = "it is only a note, because production would hardly meet its stress";
  return finding;
}

// Decisions about what does not occur. What was not looked for may come back.
std::vector<std::string> Unused(const Known& known, std::span<const Finding> findings) {
  std::vector<std::string> notes;
  std::set<std::string_view> used, ids;
  for (const Finding& one : findings) {
    if (one.status == Status::kFixed) continue;
    ids.insert(one.story.id);
    if (one.is_new_again) used.insert(one.story.id);
    if (one.decision) used.insert(one.decision->id);
  }
  for (const Decision& decision : known.decisions) {
    if (used.contains(decision.id)) continue;
    if (const auto whole = ids.upper_bound(decision.id); whole != ids.end() && whole->starts_with(decision.id))
      notes.push_back(fmt::format(
          "the decision about {} does not count: the triage file needs the whole id, such as {}", decision.id, *whole));
    else
      notes.push_back(fmt::format(
          "the decision about {} ({}) is not needed: the finding does not occur; `csnake triage clear {}` removes it",
          decision.id, ToName(decision.state), decision.id));
  }
  return notes;
}

}  // namespace

Judgement Judge(const Known& known, std::span<const Story> stories, const Tried& tried, const Rules& rules) {
  Judgement judgement;
  DecisionsById decisions;
  for (const Decision& decision : known.decisions) decisions.emplace(decision.id, &decision);
  std::set<std::string> seen;  // One outage under several loads is told once.
  std::vector<Compared> compared = Compare(known.baseline.stories, stories, tried);
  // An outage that needs no condition speaks for its id, and of these one that is worse than its entry.
  std::ranges::stable_partition(compared, [](const Compared& one) { return one.now && !one.why.empty(); });
  std::ranges::stable_partition(compared, [&](const Compared& one) {
    return one.now && stories[*one.now].margin && !stories[*one.now].condition && !stories[*one.now].damage;
  });
  for (const Compared& one : compared) {
    Finding finding = Judged(one, known, decisions, stories, tried, rules);
    if (const auto gone = one.before ? GoneNote(known.baseline.stories[*one.before], tried) : ""; !gone.empty())
      finding.note += (finding.note.empty() ? "" : "; ") + gone;
    if (seen.insert(finding.story.id).second) judgement.findings.push_back(std::move(finding));
  }
  std::ranges::stable_sort(judgement.findings, {},
                           [](const Finding& one) { return std::pair(!one.fatal, one.status); });
  judgement.stayed_down = StayedDown(stories, tried);
  judgement.basis = tried.basis;
  if (tried.basis) judgement.gaps = GapsOf(*tried.basis, rules);
  std::ranges::move(UnconfirmedGaps(judgement.stayed_down, known, tried, rules), std::back_inserter(judgement.gaps));
  std::ranges::move(ConditionalGaps(judgement.findings, known, tried, rules), std::back_inserter(judgement.gaps));
  judgement.notes = Unused(known, judgement.findings);
  return judgement;
}

void AddGap(const std::string& gap, Judgement& judgement) {
  if (std::ranges::none_of(judgement.gaps, [&](const std::string& other) { return other.ends_with(gap); }))
    judgement.gaps.push_back(gap);
}

void AddLimit(const model::SoakSetup& setup, const std::string& limit, Judgement& judgement) {
  if (!judgement.basis) return;
  for (model::SoakBasis& soak : judgement.basis->soaks)
    if (soak.setup == AsConfigured(setup)) soak.notes.push_back(limit);
}

std::string TriggerText(const Margin& margin) {
  return fmt::format("{}{}{}", margin.stayed_ms == 0 ? "" : Span(margin.stayed_ms) + " of ", ToText(margin.trigger),
                     margin.process.program.empty() ? "" : ", in process " + ToText(margin.process));
}

Ending Conclude(const Judgement& judgement) {
  const auto any = [&](Again again) {
    return std::ranges::any_of(judgement.findings, [&](const Finding& one) { return one.fatal && one.again == again; });
  };
  if (!judgement.other_build.empty()) return Ending::kInconclusive;
  if (std::ranges::any_of(judgement.findings, &Finding::fails) || !judgement.violations.empty()) return Ending::kFail;
  return any(Again::kCannot) || any(Again::kNotTried) || !judgement.gaps.empty() ? Ending::kInconclusive
                                                                                 : Ending::kPass;
}

}  // namespace csnake::gate
