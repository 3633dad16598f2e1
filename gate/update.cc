#include "gate/update.h"

#include <algorithm>
#include <map>
#include <set>

#include "gate/compare.h"

namespace csnake::gate {
namespace {

Story BroughtUpToDate(const Story& before, const Story& now) {
  Story story = now;
  if (!before.margin || now.margin) return story;
  story.verdict = before.verdict;
  story.keeps = before.keeps;
  story.margin = before.margin;
  return story;
}

}  // namespace

Baseline Accept(Baseline baseline, const Story& story) {
  baseline = Remove(std::move(baseline), story.id);
  baseline.stories.push_back(story);
  std::ranges::sort(baseline.stories, {}, &Story::id);
  return baseline;
}

Baseline Remove(Baseline baseline, const std::string& id) {
  std::erase_if(baseline.stories, [&](const Story& other) { return other.id == id; });
  return baseline;
}

Baseline Update(const Baseline& before, std::span<const Story> now, const Tried& tried) {
  Baseline after{.stories = {}, .recoveries = before.recoveries};
  std::map<std::string, Story> stories;
  std::set<std::string> known;  // One outage under several loads: the first is the best.
  for (const Compared& one : Compare(before.stories, now, tried)) {
    if (one.status == Status::kFixed || (one.now && !known.insert(now[*one.now].id).second)) continue;
    const Story& story = one.now ? now[*one.now] : before.stories[*one.before];
    stories[story.id] = one.now && one.before ? BroughtUpToDate(before.stories[*one.before], story) : story;
  }
  for (auto& [id, story] : stories) after.stories.push_back(std::move(story));
  return after;
}

Baseline Prune(const Baseline& before, std::span<const Story> now, const Tried& tried) {
  std::set<std::string> fixed;
  for (const Compared& one : Compare(before.stories, now, tried))
    if (one.status == Status::kFixed) fixed.insert(before.stories[*one.before].id);
  Baseline after = before;
  std::erase_if(after.stories, [&](const Story& story) { return fixed.contains(story.id); });
  return after;
}

std::vector<std::pair<std::string, std::string>> ChangedIds(const Baseline& before, std::span<const Story> now,
                                                            const Tried& tried) {
  std::vector<std::pair<std::string, std::string>> changed;
  for (const Compared& one : Compare(before.stories, now, tried))
    if (one.now && one.before && now[*one.now].id != before.stories[*one.before].id)
      changed.emplace_back(before.stories[*one.before].id, now[*one.now].id);
  return changed;
}

}  // namespace csnake::gate
