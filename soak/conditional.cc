#include "soak/conditional.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

namespace csnake::soak {
namespace {

using model::Condition;
using model::Trial;

// The other levels have only the single trials of a descent.
bool IsSearched(const Condition& condition, const Trials& trials) {
  return (!condition.slowed && condition.rate == 0) ||
         std::ranges::count(trials, model::TrialRole::kSweep, &Trial::role) > 0;
}

// Whether all that `less` changes is changed by `more` as well, and as far.
bool NeedsNoMore(const Condition& less, const Condition& more) {
  return less.clock_factor <= more.clock_factor && less.rate <= more.rate &&
         (!less.slowed || (less.slowed == more.slowed && less.cost_ns <= more.cost_ns));
}

// The line to repair tells two outages apart once both have one.
bool AreOne(const Outage& a, const Outage& b) { return HaveSameLine(a, b).value_or(HaveSameFailures(a, b)); }

// What has prevented an outage alone under a condition other than this one.
std::set<model::Fault> ProvenBeside(const Condition& own, const Family& family) {
  std::set<model::Fault> proven;
  for (const auto& [condition, trials] : family.under())
    for (const Trial* trial : trials)
      if (condition != own && trial->knocked_out.size() == 1 && trial->outcome == model::Outcome::kRecovered)
        proven.insert(trial->knocked_out.front());
  return proven;
}

bool FeedsItself(const Condition& condition, const Trial& trial) {
  return !condition.slowed || std::ranges::count(trial.persists, *condition.slowed) > 0;
}

bool IsSecondChance(const Outage& outage, const Trials& trials) {
  const auto is_as_long = [&](const Trial* trial) { return trial->trigger.length_ns >= outage.trigger.length_ns; };
  return std::ranges::none_of(outage.seen, is_as_long) && std::ranges::any_of(trials, [&](const Trial* trial) {
           return trial->role == model::TrialRole::kConfirm && SameTrigger(trial->trigger, outage.trigger) &&
                  !is_as_long(trial);
         });
}

// What was begun is finished first. Then comes what loses health, and needs one change, the shortest disturbance and the
// least cost: it is the most likely to come true, and the quickest to confirm.
auto PlaceOf(const Conditioned& one) {
  const Trial& seen = *one.outage.seen.front();
  const int64_t length_ns = std::max(seen.trigger.length_ns, one.condition.recovery_ns);
  return std::tuple(!one.condition.IsNone(), one.outage.state != State::kConfirmed, one.outage.series.with.empty(),
                    !IsPromising(one) || one.second_chance, !LosesHealth(one), !FeedsItself(one.condition, seen),
                    one.condition.slowed && one.condition.rate > 0, length_ns * one.condition.clock_factor,
                    one.condition.cost_ns, seen.made_ns);
}

}  // namespace

bool IsLive(const Outage& outage) { return outage.state == State::kConfirmed || outage.state == State::kUnconfirmed; }

bool LosesHealth(const Conditioned& one) {
  return std::ranges::any_of(one.outage.seen, [](const Trial* seen) { return seen->health && !seen->health->back; });
}

bool IsPromising(const Conditioned& one) {
  const Trial& seen = *one.outage.seen.front();
  return HasExtraWork(seen) && (FeedsItself(one.condition, seen) || LosesHealth(one));
}

bool HaveSameFailures(const Outage& a, const Outage& b) {
  const std::vector<model::Fault>&mine = a.seen.front()->failures, &theirs = b.seen.front()->failures;
  // A few failures that any recovery has do not stand for an outage with many more.
  const auto [fewer, more] = std::minmax({mine.size(), theirs.size()});
  return SameOutage(mine, theirs) && static_cast<double>(fewer) >= kSameOutage * static_cast<double>(more);
}

std::vector<Conditioned> OutagesUnderConditions(const model::Catalogue& catalogue, const Family& family,
                                                std::span<const model::Fault> first) {
  std::vector<Conditioned> all, kept;
  for (const auto& [condition, trials] : family.under())
    if (IsSearched(condition, trials))
      for (Outage& outage : OutagesOf(catalogue, trials, {first, ProvenBeside(condition, family)}))
        if (condition.IsNone() || outage.state != State::kDamage) {
          const bool second_chance = IsSecondChance(outage, trials);
          all.push_back({condition, std::move(outage), second_chance});
        }
  std::ranges::stable_sort(all, {}, PlaceOf);
  for (Conditioned one : all) {
    if (std::ranges::any_of(all, [&](const Conditioned& other) {
          return other.outage.state == State::kConfirmed && other.condition != one.condition &&
                 !one.condition.IsNone() && NeedsNoMore(other.condition, one.condition) &&
                 AreOne(other.outage, one.outage);
        }))
      continue;
    for (const Conditioned& other : kept) {
      if (other.condition == one.condition || !IsLive(other.outage) || !AreOne(other.outage, one.outage)) continue;
      one.repeats = true;
      one.same_loop = one.same_loop || (one.condition.slowed && other.condition.slowed == one.condition.slowed);
    }
    if (one.outage.state == State::kConfirmed) one.descent = Descend(family, one.condition, one.outage.trigger);
    kept.push_back(std::move(one));
  }
  return kept;
}

}  // namespace csnake::soak
