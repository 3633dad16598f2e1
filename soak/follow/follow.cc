#include "soak/follow/follow.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <tuple>

#include "model/disturb/stress.h"
#include "model/runs/activity.h"
#include "model/runs/failures.h"
#include "model/trials/held_test.h"
#include "soak/evidence/peers.h"
#include "soak/follow/shrink.h"
#include "soak/follow/suspects.h"
#include "soak/invariant.h"
#include "soak/judge/levels.h"

namespace csnake::soak {
namespace {

using model::Clock;
using model::Outcome;
using model::Trial;
using model::TrialPlan;
using model::TrialRole;
using model::Trigger;

// Why a follow-up goes no further: it has its result, or it lacks trials.
struct Stop {
  State state = State::kUnconfirmed;
  std::string why = {};
  std::vector<TrialPlan> missing = {};
};
using Step = std::optional<Stop>;  // Absent: the next step follows.

Step Needs(std::vector<TrialPlan> plans) { return plans.empty() ? Step() : Stop{.missing = std::move(plans)}; }

// A lost process is followed up by itself.
Step StopOf(const Series& series) {
  if (series.answer == Answer::kConfirmed) return std::nullopt;
  if (series.answer == Answer::kOpen) return Needs(series.missing);
  return Stop{series.answer == Answer::kUnclear ? State::kUnclear : State::kRefuted, series.why};
}

std::string FirstLine(const Trial& trial) { return trial.note.substr(0, trial.note.find('\n')); }
// The remarks on a trial follow its verdict after a semicolon, and are no part of the reason.
std::string WithoutWork(const Trial& trial) {
  return trial.note.substr(0, trial.note.find_first_of(";\n")) + ", and no loop has more to do than before";
}
bool Works(const Trial* trial) { return MayWork(*trial); }

// Whether a system under stress has lost what the stress does not account for. Steady work that is slowed and keeps running
// may have no time left for its backlog.
bool IsBroken(const Trial* trial) {
  const model::Rate* slowed = trial->setup.condition.recovery_ns == 0 ? RateOfSlowed(*trial) : nullptr;
  const bool is_strained = slowed != nullptr && kMoved * slowed->per_second > slowed->usual && trial->unready.empty();
  return trial->outcome == Outcome::kDown || (HasLostHealth(*trial) && !is_strained);
}

// The last third of a window decides its verdict, so a backlog has to be gone before that begins.
bool Outlasts(const Trial& trial, int64_t backlog_ns) { return 3 * backlog_ns <= 2 * trial.watched_ns; }

class FollowUp {
 public:
  FollowUp(const model::Catalogue& catalogue, const Table& table, Trials seen, Clock fastest)
      : catalogue_(catalogue),
        table_(table),
        first_(*seen.front()),
        row_(table.Row(first_.setup.condition, first_.trigger)),
        trials_(table.WithControls(first_.setup.condition, first_.trigger)),
        fastest_(fastest),
        outage_{.condition = first_.setup.condition, .seen = std::move(seen), .trigger = first_.trigger} {}

  Outage Run() {
    outage_.is_begun = Has([&](const Trial& trial) { return IsRepeat(trial); });
    Step stop;
    for (const auto step : {&FollowUp::SetAsideWhatStressExplains, &FollowUp::TryCheaperTrials, &FollowUp::ConfirmCrash,
                            &FollowUp::Confirm, &FollowUp::RequireWork, &FollowUp::Ablate, &FollowUp::RequireLine,
                            &FollowUp::RuleOutBacklog, &FollowUp::RuleOutLatchedError})
      if (!stop) stop = (this->*step)();
    Stop end = stop.value_or(Stop{.state = State::kConfirmed, .missing = outage_.search.missing});
    if (outage_.series.answer != Answer::kConfirmed && !IsAsConfigured() && table_.IsOverloaded(outage_.condition))
      end = {State::kRefuted};
    if (end.state == State::kUnconfirmed && outage_.series.answer == Answer::kOpen && IsDoubtful())
      end.state = State::kDoubtful;
    outage_.state = end.state;
    outage_.why = std::move(end.why);
    outage_.missing = std::move(end.missing);
    // Amplifiers take about as long as one ablation, and tell which to try first.
    if (IsLive(outage_) && !outage_.amplifiers.missing.empty()) outage_.missing = outage_.amplifiers.missing;
    if (outage_.state == State::kConfirmed && LacksClue())
      outage_.log_watch = {first_.setup, outage_.trigger, TrialRole::kLogWatch, {}, 0, stayed().front()->clock};
    outage_.is_note = outage_.state == State::kConfirmed && HasSteadyCost() && Threshold().IsNearCapacity();
    Invariant(outage_.state != State::kUnconfirmed || !outage_.missing.empty(), "an open outage asks for a trial");
    return std::move(outage_);
  }

 private:
  // ---- The steps, in their order. ----

  // An error that CSnake forced may itself be the cause of a permanent failure. Under a stress, errors are common that
  // cost neither health nor work.
  Step SetAsideWhatStressExplains() {
    const bool is_forced = !HasCrashed() && !first_.trigger.IsFromOutside();
    if (is_forced && IsAsConfigured())
      return Stop{State::kDamage,
                  "it stays down, but only after a forced internal error, which may be an impossible state"};
    const auto harms = [](const Trial* one) { return Works(one) || IsBroken(one); };
    if (is_forced || (!IsAsConfigured() && std::ranges::none_of(outage_.seen, harms))) return Stop{State::kRefuted};
    return std::nullopt;
  }

  // A confirmation takes several full windows, so whatever may spare or shorten it comes first.
  Step TryCheaperTrials() {
    if (outage_.is_begun) return std::nullopt;
    if (HasCrashed()) return IsAsConfigured() ? Step() : AskControl();
    if (IsAsConfigured()) return AskControl().or_else([&] { return AskShorter(); });
    return HasSteadyCost() ? AskLowerCost().or_else([&] { return AskControl(); }) : AskEachPart();
  }

  // A lost process or a lost write is never excused by instances that recover, and only a control can show that the trigger
  // is not to blame. So it is reported at once, and the repeats tell how often it happens.
  Step ConfirmCrash() {
    if (!HasCrashed()) return std::nullopt;
    Rule rule = BackedRule();
    rule.clock = IsAsConfigured() ? Clock::kReal : ClockUnderStress();
    rule.allowance = table_.allowance;
    const Series& series = outage_.series = soak::Confirm(first_.setup, outage_.trigger, trials_, rule);
    if (series.untriggered.down > 0) return StopOf(series);
    return Stop{State::kDamage, FirstLine(first_), series.missing};
  }

  // Near the tipping point chance decides, so a short trigger is doubled at first, and any after a refutation that may
  // be chance. A longer one also goes before the rest of a doubtful series. A confirmed series comes first, then an open
  // one, then the longest.
  Step Confirm() {
    const int64_t shortest_ns = first_.trigger.length_ns, longest_ns = outage_.seen.back()->trigger.length_ns;
    std::set<int64_t> lengths;
    for (const Trial* trial : row_)
      if (IsRepeat(*trial)) lengths.insert(trial->trigger.length_ns);
    const size_t tried = lengths.size();
    const bool doubles = !first_.fixed_length && !outage_.condition.slowed && shortest_ns < kStallNs[1] &&
                         !lengths.contains(2 * shortest_ns);
    std::erase_if(lengths, [&](int64_t one_ns) { return one_ns > shortest_ns && ConfirmAt(one_ns) == Answer::kLost; });
    if (lengths.empty()) lengths.insert(doubles ? 2 * shortest_ns : shortest_ns);
    const int64_t length_ns = std::ranges::max(lengths, {}, [&](int64_t one_ns) {
      const Answer answer = ConfirmAt(one_ns);
      return std::tuple(answer == Answer::kConfirmed, answer == Answer::kOpen, one_ns);
    });
    if (const Answer answer = ConfirmAt(length_ns);
        answer == Answer::kRefuted || (answer == Answer::kOpen && IsDoubtful())) {
      if (longest_ns > length_ns && !lengths.contains(longest_ns))
        ConfirmAt(longest_ns);
      else if (length_ns > 0 && !first_.fixed_length && tried < kFresh &&
               (length_ns < kStallNs[0] || !outage_.series.stayed.empty()) && !lengths.contains(2 * length_ns))
        ConfirmAt(2 * length_ns);
    }
    return StopOf(outage_.series);
  }

  // Nothing sustains an outage in which most instances have no more to do than before. Under a stress it may still be a
  // recovery that only takes long.
  Step RequireWork() {
    if (2 * std::ranges::count_if(stayed(), Works) > std::ssize(stayed())) return std::nullopt;
    Stop damage{State::kDamage, WithoutWork(*stayed().front())};
    if (IsAsConfigured()) return damage;
    outage_.clock = stayed().front()->clock;
    return std::ranges::none_of(stayed(), IsBroken) ? Stop{State::kRefuted} : RuleOutBacklog().value_or(damage);
  }

  // An ablation is compared with trials on its own clock, so that the clock cannot pass for its effect.
  Step Ablate() {
    const bool shows_simulated = Has([&](const Trial& one) {
      return one.clock == Clock::kSimulated && model::Persists(one.outcome) && one.knocked_out.empty();
    });
    outage_.clock = !IsAsConfigured() ? stayed().front()->clock : shows_simulated ? Clock::kSimulated : Clock::kReal;
    if (HasSteadyCost()) outage_.amplifiers = AmplifiersOf(catalogue_, table_, stayed());
    std::vector<model::Fault> amplifiers;
    std::ranges::transform(outage_.amplifiers.found, std::back_inserter(amplifiers), &model::Amplifier::fault);
    if (const auto limit = model::LoweredLimitOf(first_.setup)) amplifiers.push_back(limit->check);
    const Search& search = outage_.search =
        soak::Ablate(catalogue_, outage_.series, trials_, amplifiers, outage_.clock);
    // Checks that prevent it only together have each been cleared alone.
    if (!search.nothing_sustains || search.prevented_by.empty() ||
        std::ranges::any_of(search.prevented_by, &model::Prevention::keeps_firing))
      return std::nullopt;
    return Stop{State::kDamage,
                "nothing sustains it: all that is necessary to it happens only during the trigger or soon after",
                search.missing};
  }

  // With hooks, a suspicion is a finding only if an ablation ends it, because catching up brings harmless errors too.
  Step RequireLine() {
    const Search& search = outage_.search;
    if (!NeedsLine() || (!search.prevented_by.empty() && ThrowsWorkAway(search.prevented_by.front())))
      return std::nullopt;
    return Needs(search.missing).value_or(Stop{State::kRefuted});
  }

  // Without a line nothing shows that work is done again, and the backlog may be of any size. So less stress has to
  // recover, and clearly sooner than this outage was observed. A slowed recovery does not wait for its ablations with that.
  Step RuleOutBacklog() {
    const Search& search = outage_.search;
    if (!search.prevented_by.empty() || (!search.missing.empty() && !SlowsRecovery(outage_.condition)))
      return std::nullopt;
    // Every instance has the same backlog, so one that got over it early rules it out.
    const auto is_early = [&](const Trial* one) {
      return one->outcome == Outcome::kRecovered && kRounds * one->recovery_ns < stayed().front()->watched_ns;
    };
    if (std::ranges::any_of(outage_.series.with, is_early)) return std::nullopt;
    const std::optional<int64_t> backlog_ns = BacklogNs(table_, outage_.scenario());
    if (!backlog_ns) return std::nullopt;
    if (!Outlasts(*std::ranges::max(stayed(), {}, &Trial::watched_ns), *backlog_ns) && !OutlastsBacklogWithLess())
      return Stop{State::kUnclear,
                  "its backlog alone may take as long as it was observed; a longer `horizon` would tell"};
    if (Step less = AskLessStress(outage_.clock)) return less;
    const Trial* plain = SweepIn(table_.Row({}, outage_.trigger), outage_.trigger.length_ns);
    if (Threshold().heals_below > 0 || (plain != nullptr && plain->outcome == Outcome::kRecovered)) return std::nullopt;
    return Stop{State::kUnclear, "no trial with less stress has recovered, so it may only have a long backlog"};
  }

  // A sustaining loop has a line, or at least a trigger that is too short for it. A store that turns read-only after one
  // failed write has neither. A bisection may never get to the shortest trigger, because a longer error can bring a
  // failover that replaces the damaged node.
  Step RuleOutLatchedError() {
    const std::optional<model::Fault>& fault = outage_.trigger.fault;
    if (!IsAsConfigured() || !fault || !model::IsError(fault->kind) || outage_.search.trials == 0 || !IsUnexplained())
      return std::nullopt;
    const Votes::Result stays = ShrinkLength(table_, outage_.scenario()).levels.FailsAt(kShortestNs);
    if (stays == Votes::Result::kOpen)
      outage_.shortest_error = Bisecting({{}, WithLength(outage_.trigger, kShortestNs)}, outage_.clock);
    if (stays != Votes::Result::kYes) return std::nullopt;
    return Stop{State::kDamage,
                "the system keeps this error: the shortest trigger is enough, and no ablation prevents the outage"};
  }

  // ---- The trials that these steps ask for. ----

  // One control mostly explains a suspicion or a dip, and shows whether a system fails by itself under a cost. In real
  // time the controls of an outage run beside its repeats instead.
  Step AskControl() const {
    const bool may_be_dip = first_.dips && fastest_ == Clock::kSimulated && first_.health &&
                            first_.health->after >= kHealthLost * first_.health->before;
    if (IsAsConfigured() && HasLostHealth(first_) && !may_be_dip) return std::nullopt;
    const Trigger wait{.length_ns = ControlNs(0, {&first_})};
    const auto will_do = [&](const Trial* one) {
      return !IsAsConfigured() || one->trigger.length_ns >= wait.length_ns;
    };
    if (std::ranges::any_of(table_.Controls(outage_.condition), will_do)) return std::nullopt;
    return Needs({{.setup = first_.setup, .trigger = wait, .role = TrialRole::kControl, .clock = fastest_}});
  }

  // A finding should name a short trigger, so the shorter lengths that fire its time-outs come first. In real time they
  // run side by side, and a long event would take more time than it saves.
  Step AskShorter() const {
    if (first_.fixed_length) return std::nullopt;
    std::vector<TrialPlan> plans;
    for (const int64_t length_ns : ShorterLengths(*outage_.seen.back(), true) | std::views::reverse) {
      if (length_ns >= first_.trigger.length_ns) break;
      if (fastest_ == Clock::kReal && !first_.trigger.fault && length_ns > kPatientNs && HasLostHealth(first_)) break;
      if (SweepIn(row_, length_ns) == nullptr)
        plans.push_back({.setup = first_.setup, .trigger = WithLength(first_.trigger, length_ns), .clock = fastest_});
      else if (!first_.trigger.fault)
        plans.clear();  // It has survived this pause.
    }
    if (!plans.empty() && (fastest_ == Clock::kSimulated || first_.trigger.fault)) plans.resize(1);
    return Needs(std::move(plans));
  }

  // The cost goes down by two steps at most, and the last at which the system stays down is followed up instead. Near its
  // capacity a backlog passes for an outage, a system tips over by itself, and each of several time-outs keeps it down
  // alone. At the very edge any small help ends it.
  Step AskLowerCost() const {
    constexpr double kStep = 1.457;  // Below kTippingRatio, so that a recovery there ends the bisection too.
    const model::Condition& own = outage_.condition;
    const Trigger& trigger = outage_.seen.back()->trigger;
    model::Condition lower = own;
    lower.cost_ns = RoundLevel(static_cast<double>(own.cost_ns) / kStep);
    int higher = 0;
    for (const auto& [key, row] : table_.Slowing(own)) {
      if (!SameTrigger(key.second, first_.trigger) || SweepIn(row, trigger.length_ns) == nullptr) continue;
      if (key.first.cost_ns >= lower.cost_ns && key.first.cost_ns < own.cost_ns) return std::nullopt;
      higher += key.first.cost_ns > own.cost_ns && FeedsSlowedLoop(*SweepIn(row, trigger.length_ns)) ? 1 : 0;
    }
    if (higher >= kFewFresh || lower == own) return std::nullopt;
    return Needs({table_.Next({.setup = table_.With(lower), .trigger = trigger, .clock = fastest_})});
  }

  // Each device of a joint stress is tried alone, because one slow device tells an operator more than several.
  Step AskEachPart() const {
    const model::SiteId joint = disturb::SlowedSite(outage_.condition, {});
    std::vector<TrialPlan> plans;
    for (const disturb::Stress* part : disturb::PartsOf(joint)) {
      model::Condition alone = outage_.condition;
      alone.slowed = model::SiblingOf(joint, part->activity);
      if (table_.Row(alone, first_.trigger).empty())
        plans.push_back({.setup = table_.With(alone), .trigger = first_.trigger, .clock = fastest_});
    }
    return Needs(std::move(plans));
  }

  // It asks for nothing once such a trial has recovered, or no lower level is left.
  Step AskLessStress(Clock clock) const {
    const Edge edge = ShrinkStress(table_, outage_.scenario());
    if (!edge.next || !edge.vulnerability || edge.vulnerability->heals_below > 0) return std::nullopt;
    return Needs({Bisecting(*edge.next, clock)});
  }

  Answer ConfirmAt(int64_t length_ns) {
    outage_.trigger.length_ns = length_ns;
    outage_.further.clear();
    FindSlowRecovery();
    if (!IsAsConfigured()) return ConfirmUnderStress();
    // A collapse whose own length was never repeated counts against the longer one.
    const bool stands_in =
        length_ns > first_.trigger.length_ns && outage_.slow == nullptr &&
        !Has([&](const Trial& one) { return model::Repeats(one.role) && one.trigger.length_ns < length_ns; });
    Rule rule{.has_collapsed = stands_in && HasLostHealth(first_), .allowance = table_.allowance};
    // A busy machine adds work, and does not stop it. So for a permanent failure one more instance and a control will do.
    if (std::ranges::none_of(outage_.seen, Works)) {
      rule.stays = rule.controls = 1;
      rule.is_quick = true;
    }
    outage_.series = ConfirmAsConfigured(rule);
    return outage_.series.answer;
  }

  // Real time takes a quarter of an hour for each instance of an absence of minutes. So simulated time confirms
  // such an outage, and real time follows when the budget allows.
  Series ConfirmAsConfigured(Rule rule) {
    Series both = ConfirmOnBothClocks(first_.setup, outage_.trigger, trials_, rule, fastest_);
    if (both.answer != Answer::kOpen || outage_.trigger.length_ns <= kSimulatedPatientNs) return both;
    rule.clock = Clock::kSimulated;
    rule.needs_horizon = true;
    Series simulated = soak::Confirm(first_.setup, outage_.trigger, trials_, rule);
    if (simulated.answer != Answer::kConfirmed) return both;
    outage_.further = std::move(both.missing);
    return simulated;
  }

  // A series begins anew when its soak has turned out to need real time.
  Clock ClockUnderStress() const {
    const bool is_real = Has([](const Trial& one) { return model::Repeats(one.role) && one.clock == Clock::kReal; }) ||
                         !Has([](const Trial& one) { return one.clock == Clock::kSimulated; });
    return is_real ? Clock::kReal : Clock::kSimulated;
  }

  // While most instances stay down, two of them and a control confirm it, and the others follow when there is time: a search
  // meets many outages under stress, and none fails a gate by itself.
  Answer ConfirmUnderStress() {
    const bool is_real = ClockUnderStress() == Clock::kReal;
    Rule rule{.is_quick = true, .clock = ClockUnderStress(), .needs_horizon = true, .allowance = table_.allowance};
    if (outage_.condition.slowed) rule.outage = SignatureOf({&first_}, table_.Ordinary(outage_.condition));
    Series& series = outage_.series = soak::Confirm(first_.setup, outage_.trigger, trials_, rule);
    if (series.answer != Answer::kOpen) return series.answer;
    outage_.further = std::move(series.missing);
    // The instance that first stayed down may have had a shorter trigger.
    rule.stays = HasFullWindow() && first_.trigger != outage_.trigger ? 1 : kFewFresh;
    rule.controls = 1;
    series = soak::Confirm(first_.setup, outage_.trigger, trials_, rule);
    // A system under strain often fails by itself, so its control goes first.
    std::ranges::stable_partition(series.missing, &Trigger::IsNothing, &TrialPlan::trigger);
    // RuleOutBacklog() will ask for less stress, and real time has room for that beside the full window.
    if (is_real && series.answer == Answer::kOpen && SlowsRecovery(outage_.condition))
      if (const Step less = AskLessStress(Clock::kReal)) series.missing.push_back(less->missing.front());
    return series.answer;
  }

  // ---- What the trials show. ----

  const Trials& stayed() const { return outage_.series.stayed; }
  bool Has(const auto& test) const {
    return std::ranges::any_of(row_, [&](const Trial* one) { return test(*one); });
  }
  // Under a cost, the repeat of a shorter trigger does not count.
  bool IsRepeat(const Trial& trial) const {
    return model::Repeats(trial.role) &&
           (!outage_.condition.slowed || trial.trigger.length_ns >= first_.trigger.length_ns);
  }
  bool IsAsConfigured() const { return outage_.condition.IsNone(); }
  bool HasSteadyCost() const { return outage_.condition.slowed && outage_.condition.recovery_ns == 0; }
  bool HasFullWindow() const { return std::ranges::count(row_, TrialRole::kLongWatch, &Trial::role) > 0; }
  bool HasCrashed() const { return first_.outcome == Outcome::kDown; }
  // Near the edge of a stress many instances collapse by chance, and more stress or a longer trigger tells more.
  bool IsDoubtful() const { return !IsAsConfigured() && MostRecovered(outage_.series); }
  bool IsUnexplained() const { return outage_.search.prevented_by.empty() && outage_.search.missing.empty(); }
  model::Vulnerability Threshold() const {
    return ShrinkStress(table_, outage_.scenario()).vulnerability.value_or(model::Vulnerability());
  }
  TrialPlan Bisecting(const Scenario& scenario, Clock clock) const {
    return table_.Next({table_.With(scenario.condition), scenario.trigger, TrialRole::kBisect, {}, 0, clock});
  }

  // Without hooks only the logs can name the loop, and a timeout of minutes may not have fired in the trials so far.
  bool LacksClue() const {
    return std::ranges::all_of(stayed().front()->persists, model::IsActivity) && !Has([](const Trial& one) {
             return one.role == TrialRole::kLogWatch ||
                    (model::Repeats(one.role) && !IsBrief(one) && one.watched_ns >= one.window.horizon_ns) ||
                    std::ranges::any_of(one.persists, [](const model::Fault& fault) {
                      return model::ActivityOf(fault.site) == model::Activity::kLogLine;
                    });
           });
  }

  // The system may have healed only after the brief window in which it seemed to stay down.
  void FindSlowRecovery() {
    const auto slow = std::ranges::find_if(row_, [&](const Trial* one) {
      return one->role == TrialRole::kLongWatch && one->trigger == outage_.trigger &&
             one->outcome == Outcome::kRecovered && 2 * one->recovery_ns >= first_.watched_ns;
    });
    outage_.slow = slow == row_.end() ? nullptr : *slow;
  }

  // The hardest case may lie far beyond the edge, where even a backlog would fill the window. A lower cost tells more.
  // Every trial with that cost has to show the outage, because a longer watch may have seen its backlog end.
  bool OutlastsBacklogWithLess() const {
    const Signature outage = table_.OutageOf(outage_.scenario());
    for (const auto& [key, row] : table_.Slowing(outage_.condition) | std::views::reverse) {
      if (key.first.cost_ns >= outage_.condition.cost_ns) continue;
      bool outlasts = false;
      for (const Trial* one : row) {
        if (one->trigger != outage_.trigger || !one->knocked_out.empty()) continue;
        if (table_.Shows(outage, *one) != Match::kSame) return false;
        outlasts |= Outlasts(*one, BacklogNs(table_, {key.first, outage_.trigger}).value_or(0));
      }
      if (outlasts) return true;
    }
    return false;
  }

  // A comparison of sizes that has never had its other answer is no limit that the system has crossed. It may tell the
  // version of a message, and then its ablation changes the protocol.
  bool HasOneAnswer(const model::Fault& check) const {
    const model::Site* site = catalogue_.Find(check.site);
    if (site == nullptr || !model::HasOutcomes(check.kind) || !ChecksLimit(site->role)) return false;
    const auto is_other = [&](const model::Fault& one) { return one.site == check.site && one != check; };
    return std::ranges::none_of(trials_, [&](const Trial* one) {
      return one->knocked_out.empty() && (IsReversed(*one, check) || std::ranges::any_of(one->rose, is_other));
    });
  }

  // The line has to be a failure that keeps firing. A limit that only cuts work into batches prevents any backlog when it
  // is ablated, and throws nothing away. Without a cost no backlog lasts, so a predicate whose answer is reversed will do:
  // a virtual call may hide a limit behind it.
  bool ThrowsWorkAway(const model::Prevention& line) const {
    const bool refuses =
        IsAsConfigured() && line.fault.kind == model::Kind::kNegation && IsReversed(*stayed().front(), line.fault);
    return line.keeps_firing && !HasOneAnswer(line.fault) &&
           (!HasFullWindow() || refuses || std::ranges::count(InMost(stayed(), &Trial::failures), line.fault) > 0);
  }

  // It needs a line if its service level is back, or if its slowed loop has no time for more than its usual work and so
  // may just keep its backlog. Without hooks its signs have to do.
  bool NeedsLine() const {
    if (std::ranges::any_of(InMostOfAnyNode(catalogue_, stayed(), &Trial::failures), model::IsActivity)) return false;
    if (IsAsConfigured() && stayed().front()->hides_work) return false;
    if (HasFullWindow() && ShareOfItsWork(*stayed().front())) return true;
    return std::ranges::all_of(stayed(), [](const Trial* one) { return one->health && one->health->back; });
  }

  const model::Catalogue& catalogue_;
  const Table& table_;
  const Trial& first_;
  const Trials& row_;
  Trials trials_;  // The row, and its controls.
  Clock fastest_;
  Outage outage_;
};

}  // namespace

Outage Follow(const model::Catalogue& catalogue, const Table& table, Trials seen, Clock fastest) {
  Invariant(!seen.empty(), "an outage has a trial");
  return FollowUp(catalogue, table, std::move(seen), fastest).Run();
}

}  // namespace csnake::soak
