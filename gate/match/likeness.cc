#include "gate/match/likeness.h"

#include <algorithm>
#include <optional>
#include <span>
#include <vector>

#include "gate/match/damage.h"
#include "gate/match/diagnosed.h"

namespace csnake::gate {
namespace {

// What each kind of evidence is worth. That of the errors stays below all of these.
constexpr double kByDiagnosis = 50, kById = 40, kByIdOfSigns = 39, kByLine = 30, kByFormerId = 20, kByLoops = 10;

// Of the strongest errors that keep occurring. In targets/regionkv two outages of one soak share none of them, and one
// outage shows all of them again under two other loads.
constexpr double kSameErrors = 2.0 / 3;
// Enough where the trigger or a loop agrees too: a later build may have a site for the time-out behind an error.
constexpr double kSomeErrors = 0.5;

bool IsAmong(const Place& before, std::span<const Place> now, const Places& code) {
  return std::ranges::any_of(now, [&](const Place& place) { return IsSame(before, place, code); });
}

bool WasAmong(const Place& now, std::span<const Place> before, const Places& code) {
  return std::ranges::any_of(before, [&](const Place& place) { return IsSame(place, now, code); });
}

// Either all of `before` belong to `now`, or the other way round.
bool ShareLoops(std::span<const Place> before, std::span<const Place> now, const Places& code) {
  if (before.empty() || now.empty()) return false;
  if (before.size() <= now.size())
    return std::ranges::all_of(before, [&](const Place& place) { return IsAmong(place, now, code); });
  return std::ranges::all_of(now, [&](const Place& place) { return WasAmong(place, before, code); });
}

// Both have one. Of two necessary lines, chance may decide which comes first.
bool ShareLine(const Story& before, const Story& now, const Places& code) {
  return IsAmong(before.prevented_by.front(), now.prevented_by, code) ||
         WasAmong(now.prevented_by.front(), before.prevented_by, code);
}

// These two tell outages behind one time-out apart. What is gone from the code, or is not in the older entry, says nothing.
bool HaveOtherCallers(const Story& before, const Story& now, const Places& code) {
  const auto [old, fresh] = std::ranges::mismatch(before.callers, now.callers);
  return old != before.callers.end() && fresh != now.callers.end() &&
         std::ranges::count(code, *old, &Place::function) > 0 && std::ranges::count(now.callers, *old) == 0;
}

bool HaveOtherWork(const Story& before, const Story& now, const Places& code) {
  return !before.work.empty() && !now.work.empty() && code.contains(before.work.front()) &&
         !IsAmong(before.work.front(), now.work, code) && !WasAmong(now.work.front(), before.work, code);
}

// One loop may have several amplifiers and lines, and each has callers of its own.
bool AreOtherLoops(const Story& before, const Story& now, const Places& code) {
  const std::optional<Place> old = CauseOf(before), fresh = CauseOf(now);
  return old && fresh &&
         (HaveOtherWork(before, now, code) || (IsSame(*old, *fresh, code) && HaveOtherCallers(before, now, code)));
}

// The trigger is the same, or a loop of `before` has the extra work.
bool ShareCause(const Story& before, const Margin& scenario, const Story& now, const Places& code) {
  if (now.margin && IsSameTrigger(scenario.trigger, now.margin->trigger, code)) return true;
  std::vector<Place> loops = before.loops;
  if (scenario.trigger.place) loops.push_back(*scenario.trigger.place);
  return std::ranges::any_of(loops, [&](const Place& loop) { return IsAmong(loop, now.work, code); });
}

// Of two outages of one soak, of which at most one has a line to repair.
double LikenessOfErrors(const Story& before, const Story& now, bool same_cause, const Places& code) {
  const auto occurs = [&](const Place& place) {
    return IsAmong(place, now.keeps, code) || IsAmong(place, now.work, code);
  };
  if (!before.prevented_by.empty()) {
    const Place& line = before.prevented_by.front();
    if (std::ranges::count(before.keeps, line) > 0 && !occurs(line)) return 0;
  }
  const auto strongest = std::span(before.keeps).first(std::min(kKeeps, before.keeps.size()));
  const auto common = static_cast<double>(std::ranges::count_if(strongest, occurs));
  // A site that is gone cannot occur, so it says nothing.
  const auto possible = static_cast<double>(
      std::ranges::count_if(strongest, [&](const Place& place) { return code.contains(place) || occurs(place); }));
  if (possible == 0) return same_cause && before.prevented_by.empty() ? kSomeErrors : 0;
  // Either list may hold bystanders that the other lacks.
  const double share = std::min(1.0, common / std::clamp(static_cast<double>(now.keeps.size()), 1.0, possible));
  const bool has_line = !now.prevented_by.empty() && WasAmong(now.prevented_by.front(), strongest, code);
  const bool same = common >= kSameErrors * possible || (same_cause && share >= kSomeErrors) ||
                    (share >= kSameErrors && (has_line || now.prevented_by.empty()));
  return same ? share + (has_line ? 1 : 0) + (same_cause ? 1 : 0) : 0;
}

// One of the two is damage. After a crash requests fail alike whatever the cause, so errors say nothing here.
double LikenessOfDamage(const Story& before, const Story& now, const Places& code) {
  if (!before.margin || !now.margin) return 0;
  if (!now.damage && !MayHaveBeen(before, now)) return 0;
  if (!before.prevented_by.empty() && !now.prevented_by.empty()) return ShareLine(before, now, code) ? kByLine : 0;
  if (before.margin->soak != now.margin->soak) return 0;
  if (ShareTrigger(before, now, code)) return 1;
  // Such an entry names only the trigger that came first.
  return LackedOnlyWork(before) && now.shows_no_work && now.only_signs ? kSomeErrors : 0;
}

std::set<TriggerKey> TriggersOf(const Story& finding) {
  std::set<TriggerKey> triggers = finding.triggers;
  if (finding.margin) triggers.insert(finding.margin->trigger);
  return triggers;
}

}  // namespace

bool ShareTrigger(const Story& before, const Story& now, const Places& code) {
  const std::set<TriggerKey> old = TriggersOf(before), fresh = TriggersOf(now);
  const auto same = [&](const TriggerKey& one, const TriggerKey& other) { return IsSameTrigger(one, other, code); };
  return std::ranges::find_first_of(old, fresh, same) != old.end();
}

double Likeness(const Story& before, const Story& now, const Places& code) {
  if (KinshipOf(before, now) == model::Kinship::kOther) return 0;
  if (HaveOneDiagnosis(before, now)) return kByDiagnosis + (before.id == now.id ? 1 : 0);
  const bool same_id = !now.id.empty() && (before.id == now.id || IdBySigns(before) == IdBySigns(now));
  const double by_id = before.id == now.id ? kById : kByIdOfSigns;
  if (before.damage || now.damage) return same_id ? by_id : LikenessOfDamage(before, now, code);
  // The id of a stitched finding is that of its loops, which two outages may share.
  const bool have_lines = !before.prevented_by.empty() && !now.prevented_by.empty();
  if (have_lines && !ShareLine(before, now, code)) return 0;
  if (same_id) return by_id;
  if (AreOtherLoops(before, now, code)) return 0;
  if (have_lines)
    return kByLine +
           LikenessOfErrors(before, now, before.margin && ShareCause(before, *before.margin, now, code), code);
  if (ShareLoops(before.loops, now.loops, code)) return kByLoops;
  const bool had_id = std::ranges::count(now.former_ids, IdBySigns(before)) > 0;
  // No cycle is attached to an outage without a line, though one that the project knows may persist in it as a whole.
  if (!before.margin) return had_id && now.prevented_by.empty() ? kByFormerId : 0;
  if (!now.margin || before.margin->soak != now.margin->soak) return 0;
  if (had_id && before.prevented_by.empty()) return kByFormerId;
  // A diagnosis has joined outages with these signs, and this campaign may lack it.
  if (before.diagnosis && before.variant_ids.contains(IdBySigns(now))) return kByFormerId;
  const double errors = LikenessOfErrors(before, now, ShareCause(before, *before.margin, now, code), code);
  // A server near saturation shows its signs and its work in one campaign, and hides them in the next.
  const bool one_hides =
      now.only_signs && !CauseOf(before) && (now.shows_no_work || now.keeps.empty() || before.work.empty());
  return errors == 0 && one_hides && !before.condition && !now.condition && ShareTrigger(before, now, code)
             ? kSomeErrors
             : errors;
}

}  // namespace csnake::gate
