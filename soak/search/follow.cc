#include "soak/search/follow.h"

#include <algorithm>
#include <numbers>
#include <numeric>
#include <ranges>
#include <set>
#include <tuple>

#include "disturb/stress.h"
#include "model/activity.h"
#include "soak/judge/judge.h"
#include "soak/judge/levels.h"
#include "soak/search/peers.h"
#include "soak/search/shrink.h"
#include "soak/search/suspects.h"

namespace csnake::soak {
namespace {

using model::Clock;
using model::Outcome;
using model::Trial;
using model::TrialRole;
using model::Trigger;

// Damage has its evidence, so one more system has to do. It shows whether the first was only slow.
constexpr Rule kDamageRule{.stays = 1, .controls = 1, .luck = 1, .lost_stays = true};

std::string FirstLine(const std::string& text) { return text.substr(0, text.find('\n')); }

State StateOf(Answer answer) {
  if (answer == Answer::kOpen) return State::kUnconfirmed;
  if (answer == Answer::kConfirmed) return State::kConfirmed;
  return answer == Answer::kUnclear ? State::kUnclear : State::kRefuted;  // A lost process is followed up by itself.
}

class Follower {
 public:
  Follower(const Table& table, Trials seen, Clock fastest)
      : table_(table),
        first_(*seen.front()),
        row_(table.Row(first_.setup.condition, first_.trigger)),
        trials_(table.WithControls(first_.setup.condition, first_.trigger)),
        fastest_(fastest),
        outage_{.condition = first_.setup.condition, .seen = std::move(seen), .trigger = first_.trigger} {}

  Outage Run(const model::Catalogue& catalogue, const Leads& leads) {
    const bool works = std::ranges::any_of(outage_.seen, [](const Trial* one) { return MayWork(*one); });
    if (first_.outcome == Outcome::kDown) {
      Damaged(FirstLine(first_.note));
    } else if (!first_.trigger.IsFromOutside()) {
      outage_.state = State::kDamage;
      outage_.why = "it stays down, but only after a forced internal error, which may be an impossible state";
    } else if (!works && !IsAsConfigured()) {
      outage_.state = State::kDamage;
    } else if (HasSteadyCost() && !IsBegun(first_, row_) && IsInControls(table_, first_)) {
      outage_.state = State::kRefuted;
    } else if (IsBegun(first_, row_) || !(IsAsConfigured()  ? AskSameAge() || AskShorter()
                                          : HasSteadyCost() ? AskLowerCost() || AskControl()
                                                            : AskEachPart())) {
      works ? ConfirmAtSomeLength() : Damaged(FirstLine(first_.note) + ", and no loop has more to do than before");
    }
    if (outage_.state == State::kConfirmed ? HasFaded() : !IsAsConfigured() && table_.IsOverloaded(outage_.condition)) {
      outage_.state = State::kRefuted;
      outage_.missing.clear();
    }
    if (outage_.state == State::kConfirmed) Explain(catalogue, leads);
    outage_.is_note =
        outage_.state == State::kConfirmed && HasSteadyCost() &&
        LevelsOf(table_, outage_.condition, outage_.trigger).value_or(Levels()).vulnerability.IsNearCapacity();
    return std::move(outage_);
  }

 private:
  bool IsAsConfigured() const { return outage_.condition.IsNone(); }

  bool Has(const auto& test) const {
    return std::ranges::any_of(row_, [&](const Trial* one) { return test(*one); });
  }

  bool HasSteadyCost() const { return outage_.condition.slowed && outage_.condition.recovery_ns == 0; }

  bool HasFaded() const {
    return outage_.condition.slowed &&
           std::ranges::any_of(outage_.seen, [&](const Trial* one) { return IsHealed(*one, outage_.series.stayed); });
  }

  // Under a condition damage is not followed up: the condition may be its cause.
  void Damaged(std::string why) {
    outage_.state = State::kDamage;
    outage_.why = std::move(why);
    if (!IsAsConfigured()) return;
    const bool lost = first_.outcome == Outcome::kDown;
    Rule rule = kDamageRule;
    rule.explores = lost;
    rule.clock = Clock::kReal;
    rule.timeout_ns = table_.longest_timeout_ns;
    const Series& series = outage_.series =
        lost ? Confirm(first_.setup, outage_.trigger, trials_, rule)
             : ConfirmOnBothClocks(first_.setup, outage_.trigger, trials_, rule, fastest_);
    FindSlowRecovery();
    outage_.missing = series.missing;
    if (series.answer == Answer::kConfirmed) return;
    // A lost process is never excused by a system that keeps it. Anything else may have come with the system's age.
    if (series.untriggered.down == 0 &&
        (lost ||
         (!series.stayed.empty() && series.stayed.front()->clock == Clock::kReal && series.answer != Answer::kRefuted)))
      return;
    outage_.state = StateOf(series.answer);
    outage_.why = series.why;
  }

  // Failures at full health mostly come from a checkpoint or an expiry, which a control of the same age has too.
  bool AskSameAge() {
    const bool is_old = first_.watched_ns >= kUsualTimeoutNs && !first_.failures.empty();
    if (HasLostHealth(first_) || !(is_old || std::ranges::any_of(first_.failures, model::IsActivity))) return false;
    const Trigger wait{.length_ns = ControlNs(0, {&first_})};
    const auto is_as_old = [&](const Trial* one) { return one->trigger.length_ns >= wait.length_ns; };
    if (std::ranges::any_of(table_.Controls({}), is_as_old)) return false;
    outage_.missing = {{.setup = first_.setup, .trigger = wait, .role = TrialRole::kControl, .clock = fastest_}};
    return true;
  }

  // Each second of a trigger costs a confirmation minutes, so the shorter lengths that fire its time-outs come first.
  // In real time they run side by side, and a long event would take more time than it saves.
  bool AskShorter() {
    if (first_.fixed_length) return false;
    for (const int64_t length_ns : ShorterLengths(*outage_.seen.back(), true) | std::views::reverse) {
      if (length_ns >= first_.trigger.length_ns) break;
      if (fastest_ == Clock::kReal && !first_.trigger.fault && length_ns > kPatientNs && HasLostHealth(first_)) break;
      if (SweepIn(row_, length_ns) == nullptr)
        outage_.missing.push_back(
            {.setup = first_.setup, .trigger = WithLength(first_.trigger, length_ns), .clock = fastest_});
      else if (!first_.trigger.fault)
        outage_.missing.clear();  // It has survived this pause.
    }
    if (!outage_.missing.empty() && (fastest_ == Clock::kSimulated || first_.trigger.fault)) outage_.missing.resize(1);
    return !outage_.missing.empty();
  }

  // Near its capacity a backlog passes for an outage, a system tips over by itself, and each of several time-outs keeps
  // it down alone. At the very edge any small help ends it. So the cost goes down by two steps at most, and the last at
  // which the system stays down is followed up instead.
  bool AskLowerCost() {
    const model::Condition& own = outage_.condition;
    const Trigger& trigger = outage_.seen.back()->trigger;
    model::Condition lower = own;
    lower.cost_ns = RoundLevel(static_cast<double>(own.cost_ns) / std::midpoint(kTippingRatio, std::numbers::sqrt2));
    int higher = 0;
    for (const auto& [key, row] : table_.Slowing(own)) {
      if (!SameTrigger(key.second, first_.trigger) || SweepIn(row, trigger.length_ns) == nullptr) continue;
      if (key.first.cost_ns >= lower.cost_ns && key.first.cost_ns < own.cost_ns) return false;
      higher += key.first.cost_ns > own.cost_ns && FeedsSlowedLoop(*SweepIn(row, trigger.length_ns)) ? 1 : 0;
    }
    if (higher >= kFewFresh || lower == own) return false;
    outage_.missing = {table_.Next({.setup = table_.With(lower), .trigger = trigger, .clock = fastest_})};
    return true;
  }

  // A system under strain often fails by itself, which a control shows much sooner than a long watch ends. It is as long
  // as that watch will be.
  bool AskControl() {
    if (!table_.Controls(outage_.condition).empty()) return false;
    Trial watch = first_;
    watch.watched_ns = LongWatchNs(first_.trigger.length_ns, fastest_);
    const Trigger wait{.length_ns = ControlNs(first_.trigger.length_ns, {&watch})};
    outage_.missing = {{.setup = first_.setup, .trigger = wait, .role = TrialRole::kControl, .clock = fastest_}};
    return true;
  }

  // One slow device tells an operator more than several. If it is enough, its outage stands for this one.
  bool AskEachPart() {
    const model::SiteId joint = disturb::SlowedSite(outage_.condition, {});
    for (const disturb::Stress* part : disturb::PartsOf(joint)) {
      model::Condition alone = outage_.condition;
      alone.slowed = model::SiblingOf(joint, part->activity);
      if (table_.Row(alone, first_.trigger).empty())
        outage_.missing.push_back({.setup = table_.With(alone), .trigger = first_.trigger, .clock = fastest_});
    }
    return !outage_.missing.empty();
  }

  // The system may have healed only after the watch in which it seemed to stay down.
  void FindSlowRecovery() {
    const auto slow = std::ranges::find_if(row_, [&](const Trial* one) {
      return one->role == TrialRole::kLongWatch && one->trigger == outage_.trigger &&
             one->outcome == Outcome::kRecovered && 2 * one->recovery_ns >= first_.watched_ns;
    });
    outage_.slow = slow == row_.end() ? nullptr : *slow;
  }

  // A search meets many outages under conditions, and none fails a gate by itself, so fewer systems confirm them. A
  // series begins anew when its soak has turned out to need real time.
  void ConfirmUnderStress() {
    const bool is_real = outage_.condition.clock_factor > 1 ||
                         Has([](const Trial& one) { return model::Repeats(one.role) && one.clock == Clock::kReal; }) ||
                         !Has([](const Trial& one) { return one.clock == Clock::kSimulated; });
    Rule rule{.explores = true, .clock = is_real ? Clock::kReal : Clock::kSimulated, .watches_long = true};
    outage_.series = Confirm(first_.setup, outage_.trigger, trials_, rule);
    if (outage_.series.answer != Answer::kOpen) return;
    outage_.further = std::move(outage_.series.missing);
    // The system that first stayed down may have had a shorter trigger.
    rule.stays = IsWatchedLong() && first_.trigger != outage_.trigger ? 1 : kBackedRule.stays;
    rule.controls = kBackedRule.controls;
    rule.luck = kBackedRule.luck;
    outage_.series = Confirm(first_.setup, outage_.trigger, trials_, rule);
    // A system under strain often fails by itself, so its control goes first.
    std::ranges::stable_partition(outage_.series.missing, &Trigger::IsNothing, &model::TrialPlan::trigger);
    // RuleOutCatchingUp() will ask for it, and real time has room beside the long watch.
    if (!is_real || outage_.series.answer != Answer::kOpen || !SlowsRecovery(outage_.condition)) return;
    if (const auto less = WithLessStress(Clock::kReal)) outage_.series.missing.push_back(*less);
  }

  // Absent: such a trial has recovered, or no lower level is left.
  std::optional<model::TrialPlan> WithLessStress(Clock clock) const {
    const Levels levels = LevelsOf(table_, outage_.condition, outage_.trigger).value_or(Levels());
    if (levels.vulnerability.heals_below > 0 || !levels.next) return std::nullopt;
    return table_.Next({table_.With(*levels.next), outage_.trigger, TrialRole::kBisect, {}, 0, clock});
  }

  Answer ConfirmAt(int64_t length_ns) {
    outage_.trigger.length_ns = length_ns;
    outage_.further.clear();
    if (IsAsConfigured()) {
      const bool is_doubled = length_ns > 0 && length_ns == 2 * first_.trigger.length_ns && length_ns < 2 * kStallNs[1];
      FindSlowRecovery();
      const Rule rule{.has_collapsed = is_doubled && HasLostHealth(first_) && outage_.slow == nullptr,
                      .timeout_ns = table_.longest_timeout_ns};
      outage_.series = ConfirmOnBothClocks(first_.setup, outage_.trigger, trials_, rule, fastest_);
    } else {
      ConfirmUnderStress();
    }
    outage_.missing = outage_.series.missing;
    FindSlowRecovery();
    return outage_.series.answer;
  }

  // Near the tipping point chance decides, so a short trigger is doubled at first, and any after a refutation that may
  // be chance. A confirmed series comes first, then an open one, then the longest.
  void ConfirmAtSomeLength() {
    const int64_t shortest_ns = first_.trigger.length_ns;
    std::set<int64_t> lengths;
    for (const Trial* trial : row_)
      if (IsBegun(first_, {trial})) lengths.insert(trial->trigger.length_ns);
    const size_t tried = lengths.size();
    const bool doubles = !first_.fixed_length && !outage_.condition.slowed && shortest_ns < kStallNs[1] &&
                         !lengths.contains(2 * shortest_ns);
    std::erase_if(lengths, [&](int64_t one_ns) { return one_ns > shortest_ns && ConfirmAt(one_ns) == Answer::kLost; });
    if (lengths.empty()) lengths.insert(doubles ? 2 * shortest_ns : shortest_ns);
    const int64_t length_ns = std::ranges::max(lengths, {}, [&](int64_t one_ns) {
      const Answer answer = ConfirmAt(one_ns);
      return std::tuple(answer == Answer::kConfirmed, answer == Answer::kOpen, one_ns);
    });
    if (ConfirmAt(length_ns) == Answer::kRefuted) {
      const int64_t longest_ns = outage_.seen.back()->trigger.length_ns;
      if (longest_ns > length_ns)
        ConfirmAt(longest_ns);
      else if (length_ns > 0 && !first_.fixed_length && tried < kFresh &&
               (length_ns < kStallNs[0] || !outage_.series.stayed.empty()) && !lengths.contains(2 * length_ns))
        ConfirmAt(2 * length_ns);
    }
    outage_.state = StateOf(outage_.series.answer);
    outage_.why = outage_.series.why;
  }

  void Explain(const model::Catalogue& catalogue, Leads leads) {
    const Trials& stayed = outage_.series.stayed;
    if (2 * std::ranges::count_if(stayed, [](const Trial* one) { return MayWork(*one); }) <= std::ssize(stayed)) {
      outage_.state = State::kDamage;
      outage_.why = FirstLine(stayed.front()->note) + ", and no loop has more to do than before";
      return;
    }
    // A knock-out is compared with trials on its own clock, so that the clock cannot pass for its effect.
    const bool shows_simulated = Has([&](const Trial& one) {
      return one.clock == Clock::kSimulated && one.outcome == Outcome::kStayed && one.knocked_out.empty();
    });
    outage_.clock = !IsAsConfigured() ? stayed.front()->clock : shows_simulated ? Clock::kSimulated : Clock::kReal;
    if (HasSteadyCost()) outage_.amplifiers = AmplifiersOf(catalogue, table_, stayed);
    for (const model::Amplifier& one : outage_.amplifiers.found) leads.amplifiers.push_back(one.fault);
    const Search& search = outage_.search = KnockOuts(catalogue, outage_.series, trials_, leads, outage_.clock);
    outage_.missing = search.missing;
    if (outage_.clock == Clock::kSimulated) outage_.explaining = search.others;
    outage_.further.insert(outage_.further.end(), search.again.begin(), search.again.end());
    // Checks that prevent it only together have each been cleared alone.
    if (search.nothing_sustains && !search.prevented_by.empty() &&
        std::ranges::none_of(search.prevented_by, &model::Prevention::keeps_firing)) {
      outage_.state = State::kDamage;
      outage_.why = "nothing sustains it: all that is necessary to it happens only during the trigger or soon after";
    } else if (NeedsLine(catalogue) && (search.prevented_by.empty() || !IsRenewed(search.prevented_by.front()))) {
      outage_.state = search.missing.empty() ? State::kRefuted : State::kUnconfirmed;
    } else if (search.prevented_by.empty() && search.missing.empty()) {
      RuleOutCatchingUp();
      ExplainAtTippingPoint(catalogue, leads);
      RuleOutLatchedError();
    } else if (search.prevented_by.empty() && IsWatchedBriefly()) {
      RuleOutCatchingUp();
    }
    // These take about as long as one knock-out, and tell which to try first.
    if (IsLive(outage_) && !outage_.amplifiers.missing.empty()) outage_.missing = outage_.amplifiers.missing;
  }

  // A longer trigger also fires time-outs that no knock-out reaches, and each may sustain the outage alone. Near the
  // edge systems recover by chance, so as many have to stay down there as in a confirmation.
  void ExplainAtTippingPoint(const model::Catalogue& catalogue, const Leads& leads) {
    const Bisection lengths = LengthsOf(table_, outage_.condition, outage_.trigger);
    if (lengths.Next() || lengths.fails() == 0 || lengths.fails() == outage_.trigger.length_ns) return;
    const Trigger shortest = WithLength(outage_.trigger, lengths.fails());
    Series series{.controls = outage_.series.controls};
    for (const Trial* one : row_) {
      if (one->trigger != shortest || !one->knocked_out.empty()) continue;
      if (one->clock != outage_.clock || one->earlier || !Stays(*one, table_.Ordinary(outage_.condition))) return;
      series.stayed.push_back(one);
    }
    if (series.stayed.size() < kFresh) {
      outage_.explaining = {table_.Next({first_.setup, shortest, TrialRole::kBisect, {}, 0, outage_.clock})};
      return;
    }
    Search search = KnockOuts(catalogue, series, trials_, leads, outage_.clock);
    if (search.is_hopeful) outage_.explaining = search.missing;
    if (!search.missing.empty() || search.prevented_by.empty() || !search.prevented_by.front().keeps_firing) return;
    search.trials += outage_.search.trials;
    outage_.search = std::move(search);
  }

  // A store that turns read-only after one failed write keeps its clients retrying, and no knock-out ends that. A
  // sustaining loop has a line, or at least a trigger that is too short for it. A bisection may never get to the
  // shortest one: a longer error can bring a failover, which replaces the damaged node.
  void RuleOutLatchedError() {
    const std::optional<model::Fault>& fault = outage_.trigger.fault;
    if (!IsAsConfigured() || !fault || !model::IsError(fault->kind) || outage_.search.trials == 0 ||
        !outage_.search.prevented_by.empty() || !outage_.explaining.empty())
      return;
    const Votes::Result stays = LengthsOf(table_, outage_.condition, outage_.trigger).FailsAt(kShortestNs);
    const Trigger shortest = WithLength(outage_.trigger, kShortestNs);
    if (stays == Votes::Result::kOpen)
      outage_.explaining = {table_.Next({first_.setup, shortest, TrialRole::kBisect, {}, 0, outage_.clock})};
    if (stays != Votes::Result::kYes) return;
    outage_.state = State::kDamage;
    outage_.why = "the system keeps this error: the shortest trigger is enough, and no ablation prevents the outage";
  }

  // No knock-out shows that work is done again. The backlog of a stall is gone within its watch if the loop's capacity
  // bounds the cost. But a loop without a capacity, a restart or a join may have work of any size. So a lower cost has to
  // recover first, and much sooner than this one was watched. So has a lower scale. PaceNs() relies on it too.
  void RuleOutCatchingUp() {
    if (!outage_.condition.slowed && outage_.condition.scales.empty()) return;
    const Levels levels = LevelsOf(table_, outage_.condition, outage_.trigger).value_or(Levels());
    const bool bears_any_cost = levels.vulnerability.capacity > 0 && levels.vulnerability.bound == model::Bound::kNone;
    const auto watched_ns = std::ranges::max(outage_.series.stayed, {}, &Trial::watched_ns)->watched_ns;
    if (outage_.condition.slowed && outage_.trigger.length_ns > 0 && !bears_any_cost && !IsWatchedBriefly()) return;
    const Trial* plain = SweepIn(table_.Row({}, outage_.trigger), outage_.trigger.length_ns);
    if (2 * CatchUpNs(table_, outage_.condition, outage_.trigger) > watched_ns && !OutlastsBacklogWithLess()) {
      outage_.state = State::kRefuted;
    } else if (const auto less = WithLessStress(outage_.clock)) {
      outage_.state = State::kUnconfirmed;
      outage_.missing = {*less};
    } else if (levels.vulnerability.heals_below == 0 && (plain == nullptr || plain->outcome != Outcome::kRecovered)) {
      outage_.state = State::kUnclear;
      outage_.why = "no trial with less stress has recovered, so it may only have a long backlog";
    }
  }

  // The hardest case may lie far beyond the edge, where even a backlog would fill the watch. A lower cost tells more.
  bool OutlastsBacklogWithLess() const {
    if (!SlowsRecovery(outage_.condition)) return false;
    for (const auto& [key, row] : table_.Slowing(outage_.condition) | std::views::reverse)
      for (const Trial* one : row) {
        if (key.first.cost_ns >= outage_.condition.cost_ns || one->trigger != outage_.trigger ||
            !one->knocked_out.empty())
          continue;
        if (HasOutageOf(table_, outage_.condition, outage_.trigger, *one) != true) return false;
        if (2 * CatchUpNs(table_, key.first, outage_.trigger) <= one->watched_ns) return true;
      }
    return false;
  }

  // A limit that only cuts work into batches prevents any backlog when it is knocked out, and throws nothing away.
  // A virtual call hides the limit behind a predicate. Without a cost no backlog lasts, so its reversed answer will do.
  bool IsRenewed(const model::Prevention& line) const {
    const Trials& stayed = outage_.series.stayed;
    const bool refuses =
        IsAsConfigured() && line.fault.kind == model::Kind::kNegation && IsReversed(*stayed.front(), line.fault);
    return line.keeps_firing &&
           (!IsWatchedLong() || refuses || std::ranges::count(InMost(stayed, &Trial::failures), line.fault) > 0);
  }

  bool IsWatchedBriefly() const {
    return SlowsRecovery(outage_.condition) &&
           std::ranges::max(outage_.series.stayed, {}, &Trial::watched_ns)->watched_ns <
               FullWatchNs(std::max(outage_.trigger.length_ns, outage_.condition.recovery_ns));
  }

  bool IsWatchedLong() const { return std::ranges::count(row_, TrialRole::kLongWatch, &Trial::role) > 0; }

  // At full health an outage is work that is thrown away and done again, so a knock-out has to end it. Releases without
  // the long watch asked that only under a condition. Without hooks, its signs have to do. A slowed loop that has no
  // time for more than its usual work may just keep its backlog for ever.
  bool NeedsLine(const model::Catalogue& catalogue) const {
    if (std::ranges::any_of(InMostOfAnyPeer(catalogue, outage_.series.stayed, &Trial::failures), model::IsActivity))
      return false;
    if (IsAsConfigured() && outage_.series.stayed.front()->hides_work) return false;
    if (IsWatchedLong() && ShareOfItsWork(*outage_.series.stayed.front())) return true;
    return (!IsAsConfigured() || IsWatchedLong()) && std::ranges::all_of(outage_.series.stayed, [](const Trial* one) {
             return one->health && one->health->back;
           });
  }

  const Table& table_;
  const Trial& first_;
  const Trials& row_;
  Trials trials_;  // The row, and its controls.
  Clock fastest_;
  Outage outage_;
};

}  // namespace

bool IsBegun(const Trial& seen, const Trials& row) {
  const int64_t least_ns = seen.setup.condition.slowed ? seen.trigger.length_ns : 0;
  return std::ranges::any_of(
      row, [&](const Trial* one) { return model::Repeats(one->role) && one->trigger.length_ns >= least_ns; });
}

bool IsInControls(const Table& table, const Trial& seen) {
  const Trials& controls = table.Controls(seen.setup.condition);
  return !controls.empty() &&
         std::ranges::all_of(controls, [&](const Trial* one) { return HasMostOfItsWork(*one, seen); });
}

Outage Follow(const model::Catalogue& catalogue, const Table& table, Trials seen, const Leads& leads, Clock fastest) {
  return Follower(table, std::move(seen), fastest).Run(catalogue, leads);
}

}  // namespace csnake::soak
