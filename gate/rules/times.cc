#include "gate/rules/times.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <utility>

#include "gate/rules/verdict.h"
#include "model/figures.h"

namespace csnake::gate {
namespace {

using model::RecoveryTimes;

constexpr int64_t kNanosInMs = 1'000'000;
constexpr int64_t kAnyDowntimeMs = 1'000;  // Less is one late value of health.
// So many instances have to be slow. If one in five meets a split vote, that happens in 1 % of the gates.
constexpr int kSlowInstances = 3;
// A server that an event names is the leader in one instance of three. So many in a row are 1 % of the gates of 21 cells.
constexpr int kSlowOfAnyRole = 7;
constexpr int kInstancesMax = 15;  // With one leader among three servers, 92 % of such series strike it three times.
constexpr int kRepeatsAtOnce = 2;  // Most slow instances are chance, which the first repeats show.

struct Slowdown {
  std::string words = {};
  bool is_downtime = false;
  int64_t limit_ms = 0;
  int64_t measured_ms = 0;
};

struct Before : CellTimes {
  int64_t slowest_return_ms = 0;  // Of the same victim, after any fault of the same length.
};

// The one rule for a slower recovery. Absent: neither time of this instance is clearly longer.
std::optional<Slowdown> SlowdownOf(const Before& before, const Cell& cell, const RecoveryTimes& now) {
  const auto rose = [&](bool is_downtime, int64_t before_ms, int64_t now_ms, int64_t limit_ms) {
    return Slowdown{fmt::format("{}: the {} with {} rose from {} to {}", ToText(cell.key.soak),
                                is_downtime ? "downtime" : "recovery time", CellText(cell.key), SecondsText(before_ms),
                                SecondsText(now_ms)),
                    is_downtime, limit_ms, now_ms};
  };
  if (before.downtime_ms && now.downtime_ns) {
    const int64_t before_ms = *before.downtime_ms, now_ms = *now.downtime_ns / kNanosInMs;
    const int64_t length_ns = cell.result.trigger.length_ns;
    const bool lost_failover = cell.result.no_failover && model::LastsThrough(*now.downtime_ns, length_ns) &&
                               !model::LastsThrough((before_ms + model::kTimeNoiseMs) * kNanosInMs, length_ns);
    if (lost_failover || now_ms > model::ClearlyLongerMs(before_ms)) {
      Slowdown slowdown = rose(true, before_ms, now_ms, lost_failover ? before_ms : model::ClearlyLongerMs(before_ms));
      if (lost_failover) slowdown.words += ", so its failover is lost";
      return slowdown;
    }
  }
  if (!before.recovery_ms) return std::nullopt;
  const int64_t now_ms = now.recovery_ns / kNanosInMs;
  const int64_t limit_ms =
      std::max(model::ClearlyLongerMs(*before.recovery_ms), before.slowest_return_ms + model::kTimeNoiseMs);
  if (now_ms <= limit_ms) return std::nullopt;
  return rose(false, *before.recovery_ms, now_ms, limit_ms);
}

const CellTimes* StoredFor(const Cell& cell, const Outcomes& before, const Places& code) {
  const auto found =
      std::ranges::find_if(before.times, [&](const CellTimes& one) { return IsSame(one.key, cell.key, code); });
  return found == before.times.end() ? nullptr : &*found;
}

// Absent for a stall, and for an event with a name of its own.
std::optional<std::string> VictimOf(const Cell& cell) {
  const std::string& event = cell.result.trigger.event;
  if (cell.result.kind.empty() || !event.starts_with(cell.result.kind + " ")) return std::nullopt;
  return event.substr(cell.result.kind.size() + 1);
}

// A server often has a quick and a slow way back, such as a partial and a full copy, and chance chooses between them.
// The baseline has one instance of each cell, so its other absences of that server show what the slow way takes.
Before BeforeOf(const CellTimes& stored, const Cell& cell, std::span<const Cell> now, const Outcomes& outcomes,
                const Places& code) {
  Before before{stored};
  for (const Cell& other : now)
    if (VictimOf(cell) && VictimOf(other) == VictimOf(cell) && other.key.soak == cell.key.soak &&
        other.key.length_ms == cell.key.length_ms)
      if (const CellTimes* times = StoredFor(other, outcomes, code); times != nullptr)
        before.slowest_return_ms = std::max(before.slowest_return_ms, times->recovery_ms.value_or(0));
  return before;
}

// What the instances of a cell say against its stored times.
struct Votes {
  Slowdown worst = {};
  int slow = 0;
  int quick = 0;
  int needed = kSlowInstances;
  bool has_downtime = false;  // In a slow instance.
};

// With `skips_bystanders`, an instance without downtime has no vote: its victim did not hold the role that matters.
Votes VotesOn(const Before& before, const Cell& cell, bool skips_bystanders = false) {
  Votes votes;
  for (const RecoveryTimes& instance : cell.result.instances) {
    const bool has_downtime = instance.downtime_ns >= kAnyDowntimeMs * kNanosInMs;
    const std::optional<Slowdown> slowdown = SlowdownOf(before, cell, instance);
    if (!slowdown) {
      votes.quick += has_downtime || !skips_bystanders ? 1 : 0;
      continue;
    }
    ++votes.slow;
    votes.has_downtime = votes.has_downtime || has_downtime;
    if (slowdown->measured_ms > votes.worst.measured_ms) votes.worst = *slowdown;
  }
  if (votes.slow > 0) votes.slow += cell.result.stayed_down + cell.result.failed_permanently;
  return votes;
}

class TimesCheck {
 public:
  TimesCheck(const Baseline& before, std::span<const Cell> now, const Places& code, Judgement& judgement)
      : before_(before), now_(now), code_(code), judgement_(judgement) {}

  void Run(const Rules& rules) {
    for (const Cell& cell : now_) {
      const CellTimes* stored = StoredFor(cell, before_.outcomes, code_);
      if (stored == nullptr) continue;
      if (rules.Has(kNewConfirmed) && HasSpread(cell))
        Decide(cell, SpreadVotes(cell), true);
      else if (const Votes votes = SlowVotes(*stored, cell); votes.slow > 0 && rules.Has(kSlowerRecovery))
        Decide(cell, votes, false);
      else if (votes.slow > 0)
        judgement_.notes.push_back(votes.worst.words);
    }
    if (!judgement_.violations.empty()) {
      std::ranges::move(undecided_, std::back_inserter(judgement_.notes));
      judgement_.repeats.clear();
      return;
    }
    for (const std::string& words : undecided_)
      AddGap(words + "; `csnake gate` repeats it to rule out a split vote", judgement_);
  }

 private:
  // The worst stored times of the same fault on any server that an event names. Absent: it has only this victim.
  std::optional<CellTimes> OnAnyServer(const Cell& cell) const {
    CellTimes worst{.recovery_ms = 0};
    int victims = 0;
    for (const Cell& other : now_) {
      if (!other.result.strikes_by_name || other.result.kind != cell.result.kind || other.key.soak != cell.key.soak ||
          other.key.length_ms != cell.key.length_ms)
        continue;
      ++victims;
      if (const CellTimes* stored = StoredFor(other, before_.outcomes, code_)) {
        worst.downtime_ms = std::max(worst.downtime_ms, stored->downtime_ms);
        worst.recovery_ms =
            worst.recovery_ms && stored->recovery_ms ? std::max(worst.recovery_ms, stored->recovery_ms) : std::nullopt;
      }
    }
    return victims > 1 || cell.result.has_equals ? std::optional(worst) : std::nullopt;
  }

  // A server that an event names may have been a follower in the baseline's instance, and the leader now. That is ruled
  // out if it is slower than the baseline's leader too, and otherwise takes many instances.
  Votes SlowVotes(const CellTimes& stored, const Cell& cell) const {
    const Before before = BeforeOf(stored, cell, now_, before_.outcomes, code_);
    Votes own = VotesOn(before, cell);
    const auto any = own.slow > 0 && cell.result.strikes_by_name ? OnAnyServer(cell) : std::nullopt;
    if (!any) return own;
    if (const Votes wide = VotesOn({*any, before.slowest_return_ms}, cell, own.has_downtime);
        wide.slow > 0 && any->downtime_ms >= kAnyDowntimeMs)
      return wide;
    own.needed = kSlowOfAnyRole;
    return own;
  }

  // Whether a known outage follows this cell, which no entry accounts for. Where chance decides, each campaign sees
  // an outage in other cells, and so it does near the tipping point.
  bool HasSpread(const Cell& cell) const {
    if (cell.result.stayed_down + cell.result.failed_permanently == 0) return false;
    const CellKey key{cell.key.soak, cell.first_peer, cell.key.process, cell.key.length_ms};
    const auto is_known = [&](const Finding& one) {
      return one.now && one.status == Status::kKnown && !one.story.by_chance && ListsTrigger(one.story, key, code_);
    };
    const auto accounts = [&](const Story& entry) {
      if (!entry.margin || entry.condition || entry.margin->soak != key.soak) return false;
      const bool was_survived =
          IsSameTrigger(entry.margin->trigger, cell.key.trigger, code_) && key.length_ms > 0 &&
          kTippingFactor * static_cast<double>(key.length_ms) <= static_cast<double>(entry.margin->survived_ms);
      return entry.by_chance || (ListsTrigger(entry, key, code_) && !was_survived);
    };
    const auto failed = [&](const CellFailure& one) { return IsSame(one.key, key, code_); };
    return std::ranges::any_of(judgement_.findings, is_known) && std::ranges::none_of(before_.stories, accounts) &&
           std::ranges::none_of(before_.outcomes.failures, failed);
  }

  static Votes SpreadVotes(const Cell& cell) {
    return {.worst = {fmt::format("{}: a known outage now also follows {}, from which the baseline's build recovered",
                                  ToText(cell.key.soak), CellText(cell.key))},
            .slow = cell.result.stayed_down + cell.result.failed_permanently,
            .quick = cell.result.recovered};
  }

  void Decide(const Cell& cell, const Votes& votes, bool has_spread) {
    const int instances = static_cast<int>(cell.result.trials.size());
    const std::string words = fmt::format("{} (in {} of {})", votes.worst.words, votes.slow,
                                          model::Counted(cell.result.trials.size(), "instance"));
    if (votes.slow >= votes.needed && votes.slow > 2 * votes.quick) {
      judgement_.violations.push_back({.kind = has_spread ? "spread" : "slower",
                                       .subject = ToText(cell.key.soak) + ", " + CellText(cell.key),
                                       .words = words,
                                       .with = votes.slow,
                                       .with_of = instances,
                                       .bound_ms = votes.worst.limit_ms,
                                       .measured_ms = votes.worst.measured_ms});
      if (!has_spread)
        judgement_.overruns.push_back({cell.setup, cell.result.trigger.event, cell.result.trigger.length_ns,
                                       votes.worst.is_downtime, votes.worst.limit_ms * kNanosInMs});
    } else if (votes.quick > 0 || instances >= kInstancesMax) {
      judgement_.notes.push_back(words + "; the other instances were as before, so it may be chance");
    } else {
      undecided_.push_back(words);
      AskForRepeats(cell, votes.needed - votes.slow);
    }
  }

  void AskForRepeats(const Cell& cell, int missing) {
    const std::pair effort(missing, cell.key.length_ms);
    if (!judgement_.repeats.empty() && effort >= least_effort_) return;
    least_effort_ = effort;
    model::TrialPlan plan = std::ranges::max(cell.result.trials, {}, &model::TrialPlan::repeat);
    plan.role = model::TrialRole::kSweep;
    plan.is_required = true;
    judgement_.repeats.clear();
    for (int i = 0; i < std::min(missing, kRepeatsAtOnce); ++i) {
      ++plan.repeat;
      judgement_.repeats.push_back(plan);
    }
  }

  const Baseline& before_;
  std::span<const Cell> now_;
  const Places& code_;
  Judgement& judgement_;
  std::vector<std::string> undecided_;
  std::pair<int, int64_t> least_effort_;  // Of the cell whose repeats the judgement has.
};

// A rule that has nothing to compare cannot fail. That is a gap if the project counts on the rule: it has named it, or
// its baseline file has times of this soak. Otherwise the last line says so.
void AddUncompared(const Outcomes& before, std::span<const Cell> now, const Places& code, const Rules& rules,
                   Judgement& judgement) {
  std::map<SoakKey, bool> is_compared;
  for (const Cell& cell : now) {
    const CellTimes* stored = StoredFor(cell, before, code);
    if (!cell.result.instances.empty()) is_compared[cell.key.soak] |= stored != nullptr && stored->recovery_ms;
  }
  if (is_compared.empty() && rules.names_rules)
    AddGap("gate.fail_on has slower-recovery, and no trial recovered from a trigger", judgement);
  for (const auto& [soak, compared] : is_compared) {
    if (compared) continue;
    const bool has_events = std::ranges::any_of(before.times, [&](const CellTimes& one) {
      return one.key.soak == soak && one.downtime_ms && !one.key.trigger.event.empty();
    });
    if (rules.names_rules || has_events)
      AddGap(fmt::format("the baseline file has no times of the trials of {}; `csnake baseline update` adds them",
                         ToText(soak)),
             judgement);
    else
      judgement.uncompared.push_back(ToText(soak));
  }
}

}  // namespace

void CheckTimes(const Baseline& before, std::span<const Cell> now, const Places& code, const Rules& rules,
                Judgement& judgement) {
  TimesCheck(before, now, code, judgement).Run(rules);
  for (const Cell& cell : now)
    if (const CellKey key{cell.key.soak, cell.key.trigger};
        cell.result.no_failover && std::ranges::count(judgement.no_failover, key) == 0)
      judgement.no_failover.push_back(key);
  if (rules.one_shard) return;
  if (rules.Has(kSlowerRecovery)) AddUncompared(before.outcomes, now, code, rules, judgement);
  if (before != Baseline())
    std::ranges::move(OneSidedTimes(before.outcomes, now, code, "the baseline file", "this campaign"),
                      std::back_inserter(judgement.notes));
}

std::vector<std::string> SlowerCells(const Outcomes& before, std::span<const Cell> now, const Places& code) {
  std::vector<std::string> lines;
  for (const Cell& cell : now)
    if (const CellTimes* stored = StoredFor(cell, before, code))
      if (const Votes votes = VotesOn(BeforeOf(*stored, cell, now, before, code), cell); votes.slow > 0)
        lines.push_back(votes.worst.words);
  return lines;
}

std::vector<std::string> OneSidedTimes(const Outcomes& before, std::span<const Cell> now, const Places& code,
                                       const std::string& old_side, const std::string& new_side) {
  std::map<std::string, std::vector<CellKey>> lists;  // By the words that introduce them.
  const auto add = [&](const CellKey& key, const std::string& side, std::string_view what) {
    lists[fmt::format("{}: only {} has the {} of", ToText(key.soak), side, what)].push_back(key);
  };
  std::set<const CellTimes*> measured;
  for (const Cell& cell : now) {
    if (cell.result.instances.empty()) continue;
    const CellTimes* stored = StoredFor(cell, before, code);
    measured.insert(stored);
    if (stored == nullptr || !stored->recovery_ms)
      add(cell.key, new_side, "times");
    else if (stored->downtime_ms.has_value() != cell.result.downtime_ns.has_value())
      add(cell.key, stored->downtime_ms ? old_side : new_side, "downtime");
  }
  for (const CellTimes& stored : before.times)
    if (!measured.contains(&stored)) add(stored.key, old_side, "times");
  std::vector<std::string> lines;
  lines.reserve(lists.size());
  for (const auto& [words, keys] : lists) lines.push_back(words + " " + ListOf(keys));
  return lines;
}

}  // namespace csnake::gate
