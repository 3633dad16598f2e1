#include "gate/match/story.h"

#include <algorithm>
#include <cmath>
#include <ranges>
#include <set>

#include "gate/match/damage.h"
#include "model/figures.h"
#include "model/runs/activity.h"
#include "model/trials/cause.h"
#include "model/trials/diagnosis_key.h"
#include "model/trials/equal_nodes.h"

namespace csnake::gate {
namespace {

using model::Fault;

constexpr int64_t kMillisecond = 1'000'000;
constexpr size_t kWork = 3;  // Loops of an outage's extra work; later ones serve other work too.

void AddPlace(const model::Catalogue& catalogue, const Fault& fault, std::vector<Place>& places) {
  Place place = PlaceOf(catalogue, InFirstNode(catalogue, fault).site);
  if (std::ranges::find(places, place) == places.end()) places.push_back(std::move(place));
}

// What was really slowed or made: structural hops follow from the code.
std::vector<Place> LoopsOf(const model::Catalogue& catalogue, const model::Findings& findings,
                           const model::Cycle& cycle) {
  std::vector<Place> loops, errors;
  for (const size_t index : cycle.edges)
    if (const model::Edge& edge = findings.edges[index]; !model::IsStructural(edge.type))
      AddPlace(catalogue, edge.cause, edge.cause.kind == model::Kind::kDelay ? loops : errors);
  return loops.empty() ? errors : loops;
}

std::vector<std::string> TestsOf(const model::Findings& findings, const model::Cycle& cycle) {
  std::set<std::string> tests;
  for (const size_t index : cycle.edges)
    if (!model::IsStructural(findings.edges[index].type)) tests.insert(findings.edges[index].workload);
  return {tests.begin(), tests.end()};
}

// Errors tell outages apart better than work, which much has in common.
std::vector<Place> KeepsOf(const model::Catalogue& catalogue, const std::vector<Fault>& persists) {
  std::vector<Place> errors, work;
  for (const Fault& fault : persists) AddPlace(catalogue, fault, fault.kind == model::Kind::kDelay ? work : errors);
  return errors.empty() ? work : errors;
}

Margin MarginOf(const model::Catalogue& catalogue, const model::SoakSetup& setup, const model::Trigger& trigger) {
  return {.soak = store::SoakKeyOf(setup),
          .trigger = TriggerKeyOf(catalogue, trigger),
          .process = store::ProcessKeyOf(trigger),
          .stayed_ms = trigger.length_ns / kMillisecond,
          .fault = trigger.fault.transform([](const Fault& fault) { return fault.kind; })};
}

std::vector<Place> LinesOf(const model::Catalogue& catalogue, std::span<const model::Prevention> prevented_by) {
  std::vector<Place> lines;
  for (const model::Prevention& one : prevented_by) AddPlace(catalogue, one.fault, lines);
  return lines;
}

// Steps of 5 % keep the baseline file quiet.
std::optional<double> ShareOf(const std::optional<model::HealthChange>& health) {
  if (!health || health->before <= 0) return std::nullopt;
  return health->back ? 1 : std::round(20 * std::clamp(health->after / health->before, 0.0, 1.0)) / 20;
}

// Story::triggers of damage or a trial.
std::set<TriggerKey> AsOfFirstPeer(const model::Catalogue& catalogue, const model::Trigger& trigger) {
  const model::Trigger first = InFirstNode(catalogue, trigger);
  if (first == trigger) return {};
  return {TriggerKeyOf(catalogue, first)};
}

void AddExtent(const model::Catalogue& catalogue, const model::Confirmation& outage, Story& story) {
  story.triggers = {TriggerKeyOf(catalogue, InFirstNode(catalogue, outage.trigger))};
  for (const model::Trigger& other : outage.others)
    story.triggers.insert(TriggerKeyOf(catalogue, InFirstNode(catalogue, other)));
  story.health = ShareOf(outage.health);
  story.by_chance = outage.with < outage.with_of;
  story.only_signs = !model::CauseOf(outage) && std::ranges::all_of(outage.persists, model::IsActivity);
  story.shows_no_work = store::MayPassForDamage(outage);
}

std::string IdFrom(const char* prefix, const std::string& fingerprint) { return prefix + fingerprint.substr(0, 12); }

// A committed file may know it by its signs.
void AddIdBySigns(const std::string& id, Story& finding) {
  finding.id_by_signs = id;
  finding.former_ids.push_back(id);
}

// The id of the finding that has this outage, also as a variant.
std::string IdOfFindingWith(const model::Findings& findings, const model::Confirmation& outage) {
  const auto is_it = [&](const model::Confirmation& one) {
    return one.setup == outage.setup && one.trigger == outage.trigger;
  };
  for (const model::Cluster& cluster : findings.clusters) {
    if (!cluster.confirmation) continue;
    const model::Confirmation& leader = findings.confirmations[*cluster.confirmation];
    if (is_it(leader) || std::ranges::any_of(leader.variants, is_it)) return cluster.id;
  }
  return "";
}

void AddDiagnosis(const model::Catalogue& catalogue, const model::Confirmation& outage, Story& finding) {
  finding.diagnosis = model::KeyOf(catalogue, outage.diagnosis);
  if (finding.id == IdFrom("c-", model::FingerprintOfDiagnosis(catalogue, outage)))
    AddIdBySigns(IdFrom("c-", model::FingerprintOfVariant(catalogue, outage)), finding);
  for (const model::Confirmation& variant : outage.variants)
    if (const std::string signs = model::FingerprintOfVariant(catalogue, variant); !signs.empty())
      finding.variant_ids.insert(IdFrom("c-", signs));
  finding.variant_ids.erase(IdBySigns(finding));
}

void AddDiagnosis(const model::Catalogue& catalogue, const model::Damage& damage, Story& finding) {
  finding.diagnosis = model::KeyOf(catalogue, damage.diagnosis);
  if (!finding.diagnosis) return;
  const SoakKey soak = store::SoakKeyOf(damage.setup);
  for (const model::Trigger& other : damage.others) {
    const TriggerKey trigger = TriggerKeyOf(catalogue, InFirstNode(catalogue, other));
    finding.triggers.insert({TriggerKeyOf(catalogue, InFirstNode(catalogue, damage.trigger)), trigger});
    finding.variant_ids.insert(finding.former_ids.emplace_back(DamageIdOf(soak, trigger)));
  }
  if (!damage.prevented_by.empty()) return;
  AddIdBySigns(finding.id, finding);
  finding.id = IdFrom("d-", model::FingerprintOfKey(*finding.diagnosis, ToText(soak), finding.id));
}

Story StoryOf(const model::Catalogue& catalogue, const model::Damage& damage, const Wording& wording) {
  const Margin margin = MarginOf(catalogue, damage.setup, damage.trigger);
  const std::string trigger =
      damage.trigger.fault ? wording.fault(catalogue, *damage.trigger.fault) : ToText(margin.trigger);
  return {
      .id = DamageIdOf(margin.soak, TriggerKeyOf(catalogue, InFirstNode(catalogue, damage.trigger))),
      .verdict = model::Verdict::kConfirmed,
      .words = ToText(margin.soak) + " stayed down after " + trigger + (damage.why.empty() ? "" : ": " + damage.why),
      .margin = margin,
      .prevented_by = LinesOf(catalogue, damage.prevented_by),
      .damage = true,
      .triggers = AsOfFirstPeer(catalogue, damage.trigger),
      .watched_ms = damage.watched_ns / kMillisecond};
}

}  // namespace

std::string Span(int64_t ms) { return model::FormatSpan(ms * kMillisecond); }

std::vector<Story> StoriesOf(const model::Catalogue& catalogue, const model::Findings& findings,
                             const Wording& wording) {
  std::vector<Story> stories;
  for (const model::Cluster& cluster : findings.clusters) {
    const model::Cycle& first = findings.cycles[cluster.cycles.front()];
    Story& story = stories.emplace_back();
    story.id = cluster.id;
    story.verdict = first.verdict;
    story.doubtful = model::IsDoubtful(first);
    story.words = wording.finding(catalogue, findings, first);
    story.loops = LoopsOf(catalogue, findings, first);
    story.tests = TestsOf(findings, first);
    if (!cluster.confirmation) continue;
    const model::Confirmation& outage = findings.confirmations[*cluster.confirmation];
    // Clusters that share a cycle may have outages of both kinds.
    story.verdict = outage.IsConditional() ? model::Verdict::kConditional : model::Verdict::kConfirmed;
    if (outage.BeginsUnderStress()) story.condition = ConditionOf(catalogue, outage);
    story.production = wording.production(catalogue, outage);
    story.is_metastable = outage.is_metastable;
    story.watched_ms = outage.watched_ns / kMillisecond;
    story.is_note = outage.IsNote();
    story.keeps = KeepsOf(catalogue, outage.persists);
    story.margin = MarginOf(catalogue, outage.setup, outage.trigger);
    story.margin->survived_ms = outage.recovered_ns / kMillisecond;
    story.prevented_by = LinesOf(catalogue, outage.prevented_by);
    if (!story.condition) AddExtent(catalogue, outage, story);
    story.open = outage.explanation == model::Explanation::kOpen;
    for (const model::Rate& rate : outage.work | std::views::take(kWork)) AddPlace(catalogue, rate.fault, story.work);
    story.callers = model::CallersOf(catalogue, outage);
    if (outage.prevented_by.empty() && outage.amplifier)
      story.amplifier = PlaceOf(catalogue, outage.amplifier->fault.site);
    story.former_ids = store::AliasesOf(catalogue, findings, outage, kWork);
    AddDiagnosis(catalogue, outage, story);
    if (outage.split_from) story.split_from = IdOfFindingWith(findings, *outage.split_from);
  }
  for (const model::Damage& damage : DamageOf(findings))
    AddDiagnosis(catalogue, damage, stories.emplace_back(StoryOf(catalogue, damage, wording)));
  return stories;
}

std::vector<model::Damage> DamageOf(const model::Findings& findings) {
  std::vector<model::Damage> damage = findings.damage;
  std::erase_if(damage, [](const model::Damage& one) { return !one.setup.condition.IsNone(); });
  return damage;
}

Story StoryOf(const model::Catalogue& catalogue, const model::Trial& trial) {
  return {.keeps = KeepsOf(catalogue, trial.persists),
          .margin = MarginOf(catalogue, trial.setup, trial.trigger),
          .triggers = AsOfFirstPeer(catalogue, trial.trigger),
          .health = ShareOf(trial.health),
          .crash = trial.outcome == model::Outcome::kDown,
          .only_signs = std::ranges::all_of(trial.persists, model::IsActivity),
          .open = true,
          .is_suspicion = model::HasSuspicion(trial)};
}

Recovery RecoveryOf(const model::Catalogue& catalogue, const model::Trial& trial) {
  const Margin made = MarginOf(catalogue, trial.setup, trial.trigger);
  return {made.soak, made.trigger, made.process, made.stayed_ms, made.fault};
}

}  // namespace csnake::gate
