#include "gate/match/compare.h"

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <set>
#include <unordered_map>

#include "gate/match/diagnosed.h"
#include "gate/match/likeness.h"
#include "gate/match/worse.h"

namespace csnake::gate {
namespace {

// Two places that are the same agree in two of their three parts, so they have one of these keys in common.
std::array<size_t, 3> KeysOf(const Place& place) {
  const std::hash<std::string> hash;
  const size_t function = hash(place.function), file = 3 * hash(place.file), text = 5 * hash(place.text);
  return {function ^ file, function ^ text, file ^ text};
}

// The older stories by id and by place, so that a finding is compared only with those that it has something in common
// with. Outages are few, and each is compared with all others.
class Older {
 public:
  explicit Older(std::span<const Story> stories) : stories_(stories) {
    for (size_t i = 0; i < stories.size(); ++i) {
      by_id_.emplace(stories[i].id, i);
      if (stories[i].margin) outages_.push_back(i);
    }
  }

  std::set<size_t> CandidatesFor(const Story& now) {
    const auto same_id = by_id_.find(now.id);
    if (same_id != by_id_.end() && !now.margin) return {same_id->second};
    if (by_place_.empty()) IndexPlaces();
    std::set<size_t> near = Near(now.loops);
    if (same_id != by_id_.end()) near.insert(same_id->second);
    for (const std::string& id : now.former_ids)
      if (const auto former = by_id_.find(id); former != by_id_.end()) near.insert(former->second);
    if (now.margin) near.insert(outages_.begin(), outages_.end());
    return near;
  }

 private:
  void IndexPlaces() {
    for (size_t i = 0; i < stories_.size(); ++i)
      for (const Place& place : stories_[i].loops)
        for (const size_t key : KeysOf(place)) by_place_.emplace_back(key, i);
    std::ranges::sort(by_place_);
  }

  std::set<size_t> Near(std::span<const Place> places) const {
    std::set<size_t> near;
    for (const Place& place : places)
      for (const size_t key : KeysOf(place))
        for (const auto& entry : std::ranges::equal_range(by_place_, key, {}, &std::pair<size_t, size_t>::first))
          near.insert(entry.second);
    return near;
  }

  std::span<const Story> stories_;
  std::unordered_map<std::string_view, size_t> by_id_;
  std::vector<std::pair<size_t, size_t>> by_place_;  // A key of KeysOf() and a story, sorted.
  std::vector<size_t> outages_;
};

// What the instrumenter leaves out cannot occur. It is still in the code, so no other place has taken its part.
Story WithoutLeftOut(Story story, const Tried& tried) {
  const auto left_out = [&](const Place& place) { return tried.left_out.contains(place); };
  std::erase_if(story.keeps, left_out);
  std::erase_if(story.prevented_by, left_out);
  // A line that is gone tells nothing about the line of now, so the entry is compared as one without a line.
  if (!story.prevented_by.empty() && Find(story.prevented_by.front(), tried.code).empty()) story.prevented_by.clear();
  return story;
}

struct Match {
  double likeness = 0;
  size_t before = 0, now = 0;
};

// The best evidence comes first. What needs a condition comes after all else: it must not change how the others pair.
std::vector<Match> MatchesOf(std::span<const Story> before, std::span<const Story> now, const Tried& tried) {
  std::vector<Match> matches;
  Older older(before);
  for (size_t i = 0; i < now.size(); ++i)
    for (const size_t old : older.CandidatesFor(now[i]))
      if (const double likeness = Likeness(WithoutLeftOut(before[old], tried), now[i], tried.code);
          likeness > 0 && !HasOtherFlaw(before[old], now[i], now))
        matches.push_back({likeness, old, i});
  std::ranges::stable_sort(matches, std::greater(), &Match::likeness);
  std::ranges::stable_partition(
      matches, [&](const Match& match) { return WhyWorse(before[match.before], now[match.now], tried).empty(); });
  std::ranges::stable_partition(
      matches, [&](const Match& match) { return !before[match.before].condition && !now[match.now].condition; });
  return matches;
}

// One finding may stand there once for each load, and the baseline holds only the first. One of them that is known
// under a condition does not make the others known, and an entry without a condition counts for more.
void ShareWithinIds(std::span<const Story> before, std::span<const Story> now,
                    std::vector<std::optional<size_t>>& older) {
  std::unordered_map<std::string_view, std::optional<size_t>> by_id;
  const std::vector<std::optional<size_t>> own = older;
  for (size_t i = 0; i < now.size(); ++i)
    if (const auto old = older[i]; old && !now[i].condition && !before[*old].condition)
      by_id.emplace(IdBySigns(now[i]), old);
  for (size_t i = 0; i < now.size(); ++i) {
    const auto shared = by_id.find(IdBySigns(now[i]));
    const auto old = older[i];
    if (shared != by_id.end() && (!old || (before[*old].condition && !now[i].condition))) older[i] = shared->second;
  }
  for (size_t i = 0; i < now.size(); ++i)
    if (older[i]) by_id.emplace(IdBySigns(now[i]), older[i]);
  for (size_t i = 0; i < now.size(); ++i)
    if (!older[i] && now[i].condition) older[i] = by_id[IdBySigns(now[i])];
  for (size_t i = 0; i < now.size(); ++i)
    if (const auto old = older[i]; old && HasOtherFlaw(before[*old], now[i], now)) older[i] = own[i];
}

// Two outages of one build. Loops that follow each other have extra work in both, but only the slow one leads.
bool HaveOneWork(const Story& one, const Story& other) {
  return one.work.empty() || other.work.empty() ||
         (std::ranges::count(other.work, one.work.front()) > 0 && std::ranges::count(one.work, other.work.front()) > 0);
}

// For each story of now, the older one that it is.
std::vector<std::optional<size_t>> Pair(std::span<const Story> before, std::span<const Story> now, const Tried& tried) {
  std::vector<std::optional<size_t>> older(now.size());
  std::unordered_map<size_t, size_t> explained_by;  // An older outage without a line, and one of now that has one.
  std::map<std::pair<size_t, SoakKey>, std::string> covered;  // An older outage and a soak: the id of its finding.
  std::unordered_map<size_t, size_t> best;                    // An older outage, and the first that it covers.
  for (const Match& match : MatchesOf(before, now, tried)) {
    if (older[match.now]) continue;
    const Story &old = before[match.before], &story = now[match.now];
    if (old.margin && old.prevented_by.empty() && !story.prevented_by.empty()) {
      const size_t first = explained_by.try_emplace(match.before, match.now).first->second;
      if (!IsSame(now[first], story, tried.code)) continue;
    }
    // An entry covers the one finding that fits it best, and the same loop once in each other soak. So it hides no other
    // behind the same time-out.
    if ((old.margin || CauseOf(old)) && CauseOf(story) && story.margin && !story.damage) {
      const Story& first = now[best.try_emplace(match.before, match.now).first->second];
      if ((first.id != story.id && !HaveOneWork(first, story)) ||
          covered.try_emplace({match.before, story.margin->soak}, story.id).first->second != story.id)
        continue;
    }
    older[match.now] = match.before;
  }
  ShareWithinIds(before, now, older);
  return older;
}

// Two findings that only their diagnoses tell apart.
bool AreOneBySigns(const Story& one, const Story& other) {
  return one.split_from == other.id || other.split_from == one.id ||
         (!one.split_from.empty() && one.split_from == other.split_from);
}

// An entry without a diagnosis does not say which of them it was, so it covers them all.
void CoverSplitFindings(std::span<const Story> before, std::span<const Story> now, const Tried& tried,
                        std::vector<Compared>& compared) {
  for (const Compared& known : compared) {
    if (known.status != Status::kKnown || !known.before || !now[*known.now].diagnosis) continue;
    const Story& entry = before[*known.before];
    for (Compared& one : compared) {
      const Story& finding = now[*one.now];
      if (one.status != Status::kNew || entry.diagnosis || (entry.condition && !finding.condition) ||
          (one.before && before[*one.before].diagnosis) || !AreOneBySigns(now[*known.now], finding))
        continue;
      Story whole = finding;  // The one that leads them all may still be worse than the entry.
      whole.triggers.insert_range(now[*known.now].triggers);
      if (finding.split_from.empty() && !WhyWorse(entry, whole, tried).empty()) continue;
      one = {.status = Status::kKnown,
             .now = one.now,
             .why = "the baseline file has no diagnosis of " + entry.id + ", which may be this finding"};
    }
  }
}

}  // namespace

std::string_view ToName(Status status) {
  switch (status) {
    case Status::kNew:
      return "new";
    case Status::kKnown:
      return "known";
    case Status::kFixed:
      return "fixed";
    case Status::kNotChecked:
      return "not-checked";
  }
  return "unknown";
}

bool IsSame(const Story& before, const Story& now, const Places& code) { return Likeness(before, now, code) > 0; }

std::vector<Compared> Compare(std::span<const Story> before, std::span<const Story> now, const Tried& tried) {
  std::vector<Compared> compared;
  std::vector<bool> known(before.size()), died_out(before.size());
  const auto older = Pair(before, now, tried);
  for (size_t i = 0; i < now.size(); ++i) {
    const auto old = older[i];
    if (old) (MayFeedItself(now[i]) ? known : died_out)[*old] = true;
    const std::string worse = old ? WhyWorse(before[*old], now[i], tried) : "";
    const bool is_known = old && worse.empty() && !IsNewAgain(before[*old], now[i]);
    if (MayFeedItself(now[i]) && (old || !now[i].doubtful))
      compared.push_back({.status = is_known ? Status::kKnown : Status::kNew, .before = old, .now = i, .why = worse});
  }
  CoverSplitFindings(before, now, tried, compared);
  for (size_t i = 0; i < before.size(); ++i) {
    const auto absorbs = [&](const Story& one) { return IsAbsorbedBy(before[i], one, tried.code); };
    if (known[i] || (before[i].margin && std::ranges::any_of(now, absorbs))) continue;
    // That its edges die out under the load of a test says nothing about an outage that soak trials made happen.
    std::string why = died_out[i] && !before[i].margin ? "" : WhyNotChecked(before[i], tried);
    compared.push_back(
        {.status = why.empty() ? Status::kFixed : Status::kNotChecked, .before = i, .now = {}, .why = std::move(why)});
  }
  return compared;
}

}  // namespace csnake::gate
