#include "gate/compare.h"

#include <algorithm>
#include <array>
#include <set>
#include <unordered_map>

#include "gate/baseline.h"

namespace csnake::gate {
namespace {

// Of the strongest errors that keep occurring. In targets/regionkv two outages of one soak share none of them, and one
// outage shows all of them again under two other loads.
constexpr double kSameErrors = 2.0 / 3;

bool IsAmong(const Place& before, std::span<const Place> now, const Places& code) {
  return std::ranges::any_of(now, [&](const Place& place) { return IsSame(before, place, code); });
}

// Either all of `before` belong to `now`, or the other way round.
bool ShareLoops(std::span<const Place> before, std::span<const Place> now, const Places& code) {
  if (before.empty() || now.empty()) return false;
  if (before.size() <= now.size())
    return std::ranges::all_of(before, [&](const Place& place) { return IsAmong(place, now, code); });
  return std::ranges::all_of(now, [&](const Place& place) {
    return std::ranges::any_of(before, [&](const Place& old) { return IsSame(old, place, code); });
  });
}

bool ShareErrors(const Story& before, const Story& now, const Places& code) {
  if (!before.margin || !now.margin || before.margin->soak != now.margin->soak || before.keeps.empty()) return false;
  const auto strongest = std::span(before.keeps).first(std::min(kKeeps, before.keeps.size()));
  const auto common =
      std::ranges::count_if(strongest, [&](const Place& place) { return IsAmong(place, now.keeps, code); });
  return static_cast<double>(common) >= kSameErrors * static_cast<double>(strongest.size());
}

// Two places that are the same agree in two of their three parts, so they have one of these keys in common.
std::array<size_t, 3> KeysOf(const Place& place) {
  const std::hash<std::string> hash;
  const size_t function = hash(place.function), file = 3 * hash(place.file), text = 5 * hash(place.text);
  return {function ^ file, function ^ text, file ^ text};
}

// The older stories by id and by place, so that a finding is compared only with those that it has something in common
// with.
class Older {
 public:
  explicit Older(std::span<const Story> stories) : stories_(stories) {
    for (size_t i = 0; i < stories.size(); ++i) by_id_.emplace(stories[i].id, i);
  }

  // The older story that `now` is, if there is one: what tells most decides first.
  std::optional<size_t> Find(const Story& now, const Places& code) {
    if (const auto found = by_id_.find(now.id); found != by_id_.end()) return found->second;
    if (by_place_.empty()) IndexPlaces();
    for (const size_t i : Near(now.loops))
      if (ShareLoops(stories_[i].loops, now.loops, code)) return i;
    for (const size_t i : Near(now.keeps))
      if (ShareErrors(stories_[i], now, code)) return i;
    return std::nullopt;
  }

 private:
  void IndexPlaces() {
    for (size_t i = 0; i < stories_.size(); ++i)
      for (const auto* places : {&stories_[i].loops, &stories_[i].keeps})
        for (const Place& place : *places)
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
};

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

bool IsSame(const Story& before, const Story& now, const Places& code) {
  return before.id == now.id || ShareLoops(before.loops, now.loops, code) || ShareErrors(before, now, code);
}

std::vector<Compared> Compare(std::span<const Story> before, std::span<const Story> now, const Tried& tried) {
  std::vector<Compared> compared;
  std::vector<bool> known(before.size()), died_out(before.size());
  Older older(before);
  for (size_t i = 0; i < now.size(); ++i) {
    const auto old = older.Find(now[i], tried.code);
    if (old) (MayFeedItself(now[i]) ? known : died_out)[*old] = true;
    if (MayFeedItself(now[i]) && (old || !now[i].doubtful))
      compared.push_back({.status = old ? Status::kKnown : Status::kNew, .before = old, .now = i});
  }
  for (size_t i = 0; i < before.size(); ++i) {
    if (known[i]) continue;
    // That its edges die out under the load of a test says nothing about an outage that soak trials made happen.
    std::string why = died_out[i] && !before[i].margin ? "" : WhyNotChecked(before[i], tried);
    compared.push_back(
        {.status = why.empty() ? Status::kFixed : Status::kNotChecked, .before = i, .now = {}, .why = std::move(why)});
  }
  return compared;
}

}  // namespace csnake::gate
