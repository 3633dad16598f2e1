#include "gate/match/update.h"

#include <algorithm>
#include <map>
#include <set>

#include "gate/match/compare.h"

namespace csnake::gate {
namespace {

// One entry stands for all outages with its id.
void Widen(const Story& other, Story& entry) {
  if (other.id != entry.id || entry.triggers.empty()) return;
  entry.triggers.insert(other.triggers.begin(), other.triggers.end());
  if (other.health) entry.health = std::min(*other.health, entry.health.value_or(1));
  entry.by_chance = entry.by_chance || other.by_chance;
}

// A campaign may end before it has a diagnosis or a cure, or before it lifts the stress.
void KeepDiagnosis(const Story& before, Story& entry) {
  if (OutlastsStress(before) && entry.condition && !entry.diagnosis) entry.verdict = before.verdict;
  if (!before.diagnosis) return;
  entry.variant_ids.insert_range(before.variant_ids);
  entry.variant_ids.insert(IdBySigns(before));
  entry.variant_ids.erase(IdBySigns(entry));
  if (entry.diagnosis && (entry.diagnosis->cure || !before.diagnosis->cure)) return;
  entry.diagnosis = before.diagnosis;
  if (before.id_by_signs.empty() || before.damage != entry.damage || CauseOf(entry)) return;
  entry.id_by_signs = entry.margin ? IdBySigns(entry) : before.id_by_signs;
  entry.id = before.id;
}

// What a campaign did not get to stays as it was: the outage of a cycle, or the explanation of an outage.
Story BroughtUpToDate(const Story& before, const Story& now, const Tried& tried) {
  if (now.condition && before.margin && !before.condition && !WhyNotChecked(before, tried).empty()) return before;
  if (IsNewAgain(before, now)) return now;
  if (now.open && (before.damage || !before.prevented_by.empty()) && now.prevented_by.empty()) return before;
  if (now.open && before.amplifier && !CauseOf(now)) return before;
  Story story = now;
  KeepDiagnosis(before, story);
  if (!story.triggers.empty() || !now.margin) story.triggers.insert(before.triggers.begin(), before.triggers.end());
  if (!before.margin || now.margin) return story;
  story.verdict = before.verdict;
  story.keeps = before.keeps;
  story.margin = before.margin;
  story.condition = before.condition;
  story.prevented_by = before.prevented_by;
  story.work = before.work;
  story.callers = before.callers;
  story.amplifier = before.amplifier;
  story.health = before.health;
  story.by_chance = before.by_chance;
  return story;
}

// Each story of now that is reported, as the baseline is to hold it.
std::vector<std::pair<Compared, Story>> Updated(const Baseline& before, std::span<const Story> now,
                                                std::span<const Compared> compared, const Tried& tried) {
  std::set<size_t> outages;  // Older ones that stayed down again. A cycle with such an id is only a cycle now.
  for (const Compared& one : compared)
    if (one.now && one.before && now[*one.now].margin) outages.insert(*one.before);
  std::set<size_t> renamed;  // Older ones that go on under the id of a diagnosis. No conditional outage keeps them too.
  for (const Compared& one : compared)
    if (one.now && one.before && !now[*one.now].condition && !now[*one.now].id_by_signs.empty())
      renamed.insert(*one.before);
  std::vector<std::pair<Compared, Story>> updated;
  for (const Compared& one : compared) {
    if (!one.now) continue;
    const Story& story = now[*one.now];
    const bool continues = one.before && one.why.empty() && (story.margin || !outages.contains(*one.before)) &&
                           !(story.condition && renamed.contains(*one.before));
    updated.emplace_back(one, continues ? BroughtUpToDate(before.stories[*one.before], story, tried) : story);
  }
  return updated;
}

// It is fixed, or no campaign can show it again.
bool IsObsolete(const Compared& one, const Baseline& before, const Tried& tried) {
  if (one.status != Status::kNotChecked) return one.status == Status::kFixed;
  return CannotRecur(before.stories[*one.before], tried);
}

}  // namespace

Baseline Accept(Baseline baseline, const Story& story, std::span<const Story> now) {
  baseline = Remove(std::move(baseline), story.id);
  baseline.stories.push_back(story);
  for (const Story& other : now) Widen(other, baseline.stories.back());
  // An entry under the id of its signs would hide further flaws, so it goes once each that it covers has its own.
  const auto needs_it = [&](const Story& other) {
    return IdBySigns(other) == story.id_by_signs &&
           (other.id == story.id_by_signs || std::ranges::count(baseline.stories, other.id, &Story::id) == 0);
  };
  if (!story.id_by_signs.empty() && std::ranges::none_of(now, needs_it))
    baseline = Remove(std::move(baseline), story.id_by_signs);
  std::ranges::sort(baseline.stories, {}, &Story::id);
  return baseline;
}

Baseline Remove(Baseline baseline, const std::string& id) {
  std::erase_if(baseline.stories, [&](const Story& other) { return other.id == id; });
  return baseline;
}

Baseline Update(const Baseline& before, std::span<const Story> now, const Tried& tried) {
  Baseline after{.stories = {}, .outcomes = before.outcomes};
  std::map<std::string, Story> stories;
  const auto compared = Compare(before.stories, now, tried);
  // One outage under several loads: the first is the best, unless it needs a condition and a later one does not.
  for (const auto& [one, story] : Updated(before, now, compared, tried))
    if (Story& kept = stories.try_emplace(story.id, story).first->second; LostItsCondition(kept, story)) kept = story;
  for (const Story& story : now)
    if (const auto entry = stories.find(story.id); entry != stories.end()) Widen(story, entry->second);
  for (const Compared& one : compared)
    if (!one.now && !IsObsolete(one, before, tried))
      stories.try_emplace(before.stories[*one.before].id, before.stories[*one.before]);
  for (auto& [id, story] : stories) after.stories.push_back(std::move(story));
  return after;
}

Baseline Prune(const Baseline& before, std::span<const Story> now, const Tried& tried) {
  std::set<std::string> fixed;
  for (const Compared& one : Compare(before.stories, now, tried))
    if (IsObsolete(one, before, tried)) fixed.insert(before.stories[*one.before].id);
  Baseline after = before;
  std::erase_if(after.stories, [&](const Story& story) { return fixed.contains(story.id); });
  return after;
}

std::vector<std::pair<std::string, std::string>> ChangedIds(const Baseline& before, std::span<const Story> now,
                                                            const Tried& tried) {
  std::vector<std::pair<std::string, std::string>> changed;
  for (const auto& [one, story] : Updated(before, now, Compare(before.stories, now, tried), tried)) {
    if (one.before && story.id != before.stories[*one.before].id)
      changed.emplace_back(before.stories[*one.before].id, story.id);
    for (const std::string& id : FormerIdsOutside(before, story)) changed.emplace_back(id, story.id);
  }
  return changed;
}

}  // namespace csnake::gate
