#include "soak/findings/outages.h"

#include <algorithm>
#include <tuple>

#include "model/disturb/stress.h"
#include "model/runs/activity.h"

namespace csnake::soak {
namespace {

using model::Outcome;
using model::Trial;
using model::TrialRole;

// The trials of a row that did not come back, the shortest trigger first. A crash is an outage of its own, because a
// long stall may kill a server that a short stall only overloads.
Trials SeenIn(const Table& table, const Trials& row, bool has_crashed) {
  const model::Condition& condition = row.front()->setup.condition;
  Trials seen = row;
  std::erase_if(seen, [&](const Trial* trial) {
    const bool is_open =
        trial->outcome == Outcome::kUndecided && trial->role == TrialRole::kSweep && trial->trigger.IsFromOutside();
    return trial->role == TrialRole::kKnockOut ||
           !(has_crashed ? trial->outcome == Outcome::kDown : is_open || Stays(*trial, table.Ordinary(condition)));
  });
  std::ranges::stable_sort(seen, {}, [](const Trial* trial) { return trial->trigger.length_ns; });
  if (!condition.slowed || seen.empty()) return seen;
  // Under a cost, the backlog of a short trigger may outlast a brief window. So a length is left out if it has fewer
  // signs than a longer trigger, or if its repeat has healed.
  const auto has_all_signs = [](const Trial* trial) { return SignsOf(*trial) == 2; };
  if (std::ranges::any_of(seen, has_all_signs))
    std::erase_if(seen, [&](const Trial* trial) { return trial->role == TrialRole::kSweep && !has_all_signs(trial); });
  while (seen.front()->trigger != seen.back()->trigger && HasHealed(*seen.front(), row, table.Ordinary(condition)))
    std::erase_if(seen, [healed = seen.front()](const Trial* trial) { return trial->trigger == healed->trigger; });
  return seen;
}

// How much is known of an outage. The first four are only for outages under stress.
enum class Progress : uint8_t { kLine, kJointLines, kAmplifier, kConfirmed, kBegun, kSeen, kSeenInSeveralDevices };

Progress ProgressOf(const Outage& outage) {
  const std::vector<model::Prevention>& lines = outage.search.prevented_by;
  const bool is_joint = !disturb::PartsOf(disturb::SlowedSite(outage.condition, {})).empty();
  if (!outage.is_begun) return is_joint ? Progress::kSeenInSeveralDevices : Progress::kSeen;
  if (outage.state != State::kConfirmed || outage.condition.IsNone()) return Progress::kBegun;
  if (outage.is_note) return Progress::kConfirmed;
  if (lines.empty()) return outage.amplifiers.found.empty() ? Progress::kConfirmed : Progress::kAmplifier;
  return lines.front().jointly ? Progress::kJointLines : Progress::kLine;
}

// The first outage in this order leads its group. The soak as configured comes first, so that nothing hides it from a
// gate. Of outages with a line the oldest leads, so that a finding keeps its id while the search goes on. Then come the
// most likely and the quickest to confirm. Of two trials that ran at once the first to end leads, because its follow-up
// may be under way.
auto PlaceOf(const Outage* outage) {
  const Trial& trial = outage->first();
  const bool is_stressed = !outage->condition.IsNone();
  const Progress progress = ProgressOf(*outage);
  return std::tuple(is_stressed, !trial.trigger.IsFromOutside(), progress,
                    progress < Progress::kConfirmed ? outage->series.stayed.front()->made_ns : 0,
                    is_stressed ? -static_cast<int>(SignsOf(trial)) : 0,
                    is_stressed ? std::max(trial.trigger.length_ns, outage->condition.recovery_ns) : 0,
                    outage->condition.cost_ns, trial.made_ns + (outage->is_begun ? 0 : trial.real_ns));
}

}  // namespace

bool HasCollapsed(const Trial& trial) { return trial.outcome == Outcome::kDown || HasLostHealth(trial); }

size_t SignsOf(const Trial& trial) {
  const bool works = FeedsSlowedLoop(trial);
  const bool is_well = trial.health && !HasCollapsed(trial) &&
                       std::ranges::none_of(trial.failures, model::IsActivity) &&
                       !(works && trial.setup.condition.recovery_ns > 0);
  return (is_well ? 0U : 1U) + (works ? 1U : 0U);
}

// A follow-up reads the trials with its trigger or its slowed work, the controls and the probes.
void Outages::Add(const Trial& trial) {
  const std::optional<model::Fault>& slowed = trial.setup.condition.slowed;
  std::erase_if(rows_, [&](const auto& row) {
    return trial.trigger.IsNothing() || model::IsProbe(trial.role) || SameTrigger(row.first->second, trial.trigger) ||
           (slowed && row.first->first.slowed == slowed);
  });
}

std::vector<Distinct> Outages::All(const model::Catalogue& catalogue, const Table& table, model::Clock fastest) {
  std::vector<const Outage*> outages;
  for (const auto& [key, row] : table.rows()) {
    // Trials that only shrink an outage show no outage of their own.
    if (key.second.IsNothing() || std::ranges::count(row, Outcome::kRecovered, &Trial::outcome) == std::ssize(row) ||
        std::ranges::count(row, TrialRole::kBisect, &Trial::role) == std::ssize(row))
      continue;
    const auto [followed, is_new] = rows_.try_emplace(&key);
    for (const bool has_crashed : {false, true})
      if (Trials seen = is_new ? SeenIn(table, row, has_crashed) : Trials(); !seen.empty())
        followed->second.push_back(Follow(catalogue, table, std::move(seen), fastest));
    // What the stress itself explains is left out.
    for (const Outage& outage : followed->second)
      if (key.first.IsNone() || outage.is_begun || outage.state != State::kRefuted) outages.push_back(&outage);
  }
  std::ranges::stable_sort(outages, {}, PlaceOf);
  std::vector<Distinct> groups;
  for (const Outage* outage : outages) Group(catalogue, table, *outage, groups);
  return groups;
}

}  // namespace csnake::soak
