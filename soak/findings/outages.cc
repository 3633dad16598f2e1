#include "soak/findings/outages.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <tuple>

#include "disturb/stress.h"
#include "model/activity.h"
#include "soak/evidence/peers.h"
#include "soak/follow/calls.h"
#include "soak/judge/signs.h"
#include "soak/search/feedback.h"

namespace csnake::soak {
namespace {

using model::Fault;
using model::Outcome;
using model::Trial;
using model::TrialRole;

bool Has(const std::vector<Fault>& faults, const std::optional<Fault>& fault) {
  return std::ranges::find(faults, fault) != faults.end();
}

bool AnyHas(const Trials& trials, std::vector<Fault> Trial::* list, const std::optional<Fault>& fault) {
  return std::ranges::any_of(trials, [&](const Trial* one) { return Has(one->*list, fault); });
}

bool AnyPeerHas(const model::Catalogue& catalogue, const Trials& trials, std::vector<Fault> Trial::* list,
                const std::optional<Fault>& fault) {
  return std::ranges::any_of(trials, [&](const Trial* one) { return HasInAnyPeer(catalogue, one->*list, fault); });
}

bool SlowAlike(const model::Catalogue& catalogue, const model::Condition& one, const model::Condition& other) {
  return InFirstPeer(catalogue, one.slowed) == InFirstPeer(catalogue, other.slowed);
}

bool TriggerAlike(const model::Catalogue& catalogue, const model::Trigger& one, const model::Trigger& other) {
  return SameTrigger(InFirstPeer(catalogue, one), InFirstPeer(catalogue, other));
}

std::optional<Fault> SlowedIn(const Trial* trial) { return trial->setup.condition.slowed; }

// The loop whose work is done again: the slowed one, or else the one with most extra time.
std::optional<Fault> WorkOf(const Trial& trial) {
  if (Has(trial.persists, trial.setup.condition.slowed)) return trial.setup.condition.slowed;
  const auto work = std::ranges::find_if(trial.persists, IsWork);
  return work == trial.persists.end() ? std::nullopt : std::optional(*work);
}

// Two bugs may lie behind one time-out. They are one when the work of each is done again in the other too.
bool HaveSameWork(const model::Catalogue& catalogue, const Trials& seen, const Outage& other) {
  const model::Condition& condition = seen.front()->setup.condition;
  if (condition.slowed && SlowAlike(catalogue, condition, other.condition)) return true;
  const auto shows = [&](const Trials& trials, const Trials& of) {
    return std::ranges::any_of(of, [&](const Trial* one) {
      const auto work = WorkOf(*one);
      return !work || AnyPeerHas(catalogue, trials, &Trial::persists, work);
    });
  };
  // Code that handles failures runs in any outage, and a cost there only adds weight to the other's work.
  return shows(seen, other.seen) && (condition.recovery_ns > 0 || shows(other.seen, seen));
}

// Whether both have a slowed loop, and all other extra work of one is in the other too. A failure then repeats the same
// steps in both, as when a job starts again whichever of its tasks was late.
bool DifferOnlyInLatency(const Trials& seen, const Outage& other) {
  const auto is_within = [](const Trial& part, const Trials& whole) {
    auto rest =
        part.persists | std::views::filter([&](const Fault& one) { return IsWork(one) && one != SlowedIn(&part); });
    return SlowedIn(&part) && SlowedIn(whole.front()) && !rest.empty() &&
           std::ranges::all_of(rest, [&](const Fault& one) { return AnyHas(whole, &Trial::rose, one); });
  };
  return is_within(*seen.front(), other.seen) || is_within(*other.seen.front(), seen);
}

// Whether the same code reacts to `fault` in both, where both know it.
bool HaveSameCallers(const Fault& fault, const Trials& seen, const Outage& other) {
  std::set<std::vector<model::FunctionId>> mine, theirs;
  for (const auto& [trials, callers] : {std::pair(&seen, &mine), {&other.seen, &theirs}})
    for (const Trial* trial : *trials)
      if (const auto rate = std::ranges::find(trial->rates, fault, &model::Rate::fault); rate != trial->rates.end())
        callers->insert(rate->callers);
  return mine.empty() || theirs.empty() || std::ranges::find_first_of(mine, theirs) != mine.end();
}

bool SlowSameWork(const model::Catalogue& catalogue, const Outage& one, const Outage& other) {
  const model::Rate *mine = RateOfSlowed(*one.series.stayed.front()), *its = RateOfSlowed(*other.series.stayed.front());
  return mine != nullptr && its != nullptr && AreNested(catalogue, *mine, *its);
}

// Whether two outages behind `cause` are confirmed, and have the same callers and the same work.
bool IsSameLoop(const model::Catalogue& catalogue, const Fault& cause, const Outage& outage, const Distinct& known) {
  const Outage& other = *known.outage;
  if (outage.state != State::kConfirmed || other.state != State::kConfirmed ||
      !HaveSameCallers(cause, outage.seen, other))
    return false;
  // A cost holds back the work that comes behind it, so one of the two need not show that of the other.
  if (!outage.condition.slowed || !other.condition.slowed) return HaveSameWork(catalogue, outage.seen, other);
  return AnyHas(outage.seen, &Trial::rose, other.condition.slowed) ||
         AnyHas(other.seen, &Trial::rose, outage.condition.slowed) || HaveSameWork(catalogue, outage.seen, other) ||
         std::ranges::count(known.cured, outage.condition.slowed, SlowedIn) > 0 ||
         SlowSameWork(catalogue, outage, other) || DifferOnlyInLatency(outage.seen, other);
}

// Whether `inner` prevents the outage too, and fires in calls from the function of its line `outer`. The two are then one
// time-out, and either may lead a finding.
bool PassesOn(const model::Catalogue& catalogue, const Outage& outage, const Fault& outer, const Fault& inner) {
  const auto line = std::ranges::find(outage.search.prevented_by, inner, &model::Prevention::fault);
  if (line == outage.search.prevented_by.end() || line->jointly) return false;
  return std::ranges::any_of(outage.series.stayed.front()->rates, [&](const model::Rate& rate) {
    return rate.fault == inner && IsInside(catalogue, rate, outer);
  });
}

// Whether the lines of `known` have ended an outage with less latency in the same place. More only fires more time-outs.
bool CuresWithLess(const Distinct& known, model::Condition condition) {
  const int64_t cost_ns = condition.cost_ns;
  return std::ranges::any_of(known.cured, [&](const Trial* cured) {
    condition.cost_ns = cured->setup.condition.cost_ns;
    return cured->setup.condition == condition && condition.cost_ns < cost_ns;
  });
}

// The log lines that these trials repeat, and that controls hardly write.
std::set<std::string_view> LinesOf(const Trials& seen, const Trials& controls) {
  std::map<std::string_view, double> usual;
  for (const Trial* control : controls)
    for (const model::LogLine& line : control->log) usual[line.text] = std::max(usual[line.text], line.per_second);
  std::set<std::string_view> lines;
  for (const Trial* trial : seen)
    for (const model::LogLine& line : trial->log)
      if (line.per_second > kMoved * usual[line.text]) lines.insert(line.text);
  return lines;
}

// Without hooks no line tells two loops apart, and one loop shows under each stress that slows a step of it.
bool HaveSameSigns(const model::Catalogue& catalogue, const Table& table, const Trials& seen, const Outage& other) {
  std::vector<Fault> mine = seen.front()->failures, its = other.seen.front()->failures;
  for (std::vector<Fault>* signs : {&mine, &its}) {
    if (signs->empty() || !std::ranges::all_of(*signs, model::IsActivity)) return false;
    for (Fault& sign : *signs) sign = InFirstPeer(catalogue, sign);
  }
  const Trials& controls = table.Controls(other.condition);
  const auto lines = LinesOf(seen, controls), known = LinesOf(other.seen, controls);
  const auto common = std::ranges::count_if(lines, [&](std::string_view line) { return known.contains(line); });
  return ShareFailures(mine, its) && 2 * common > std::max(std::ssize(lines), std::ssize(known));
}

// The first four are of outages under a condition. One with a line of its own goes before one that needs several.
enum class Progress : uint8_t { kLine, kJointLines, kAmplifier, kConfirmed, kBegun, kSeen, kJoint };

Progress ProgressOf(const Outage& outage) {
  const std::vector<model::Prevention>& lines = outage.search.prevented_by;
  if (outage.state != State::kConfirmed) return Progress::kBegun;
  if (outage.is_note) return Progress::kConfirmed;
  if (lines.empty()) return outage.amplifiers.found.empty() ? Progress::kConfirmed : Progress::kAmplifier;
  return lines.front().jointly ? Progress::kJointLines : Progress::kLine;
}

// Sorts one candidate after the other among the outages before it.
class Sorter {
 public:
  Sorter(const model::Catalogue& catalogue, const Table& table) : catalogue_(catalogue), table_(table) {}

  // Whether an outage stands for this trial, because it has a lower rung of the same ladder.
  bool CoversLadder(const Trial& trial) {
    const auto known =
        std::ranges::find_if(all_, [&](const Distinct& one) { return CuresWithLess(one, trial.setup.condition); });
    if (known != all_.end()) known->others.push_back(&trial);
    return known != all_.end();
  }

  // Whether an outage has the signs of this one. One that a gate may know by its id stays a finding.
  bool CoversSigns(const Trials& seen, bool is_confirmed) {
    const Trial& trial = *seen.front();
    const bool as_configured = trial.setup.condition.IsNone();
    if (trial.outcome == Outcome::kDown || ((as_configured || is_confirmed) && !trial.unasked)) return false;
    const auto known = std::ranges::find_if(all_, [&](const Distinct& one) {
      const Outage& outage = *one.outage;
      return (is_confirmed ? outage.state == State::kConfirmed : IsLive(outage)) && !outage.is_note &&
             (!as_configured || outage.condition.IsNone()) && HaveSameSigns(catalogue_, table_, seen, outage);
    });
    if (known != all_.end()) known->others.push_back(&trial);
    return known != all_.end();
  }

  // Whether the same event has done the same damage to an equal member.
  bool CoversDamage(const Outage& outage) {
    const Trial& trial = *outage.seen.front();
    const bool is_damage = outage.state == State::kDamage ||
                           std::ranges::none_of(outage.seen, [](const Trial* one) { return MayWork(*one); });
    if (!is_damage || !outage.condition.IsNone()) return false;
    const auto known = std::ranges::find_if(all_, [&](const Distinct& one) {
      return one.outage->state == State::kDamage && one.outage->seen.front()->outcome == trial.outcome &&
             TriggerAlike(catalogue_, one.outage->trigger, trial.trigger);
    });
    if (known != all_.end()) known->others.push_back(&trial);
    return known != all_.end();
  }

  // Whether an outage stands for these trials, as far as their failures tell.
  bool Covers(const Trials& seen, const std::vector<Fault>& failures, bool may_explain) {
    const Trial& trial = *seen.front();
    int refuted = 0;
    for (Distinct& one : all_) {
      const Outage& outage = *one.outage;
      const Trial& known = *outage.seen.front();
      const bool is_live = IsLive(outage);
      if (model::Persists(known.outcome) != model::Persists(trial.outcome) ||
          (!is_live && outage.condition != trial.setup.condition) || failures.empty() != known.failures.empty())
        continue;
      const model::Condition& condition = trial.setup.condition;
      if (condition.IsNone() ? !outage.condition.IsNone() : NeedsInjectedError(outage)) continue;
      if (condition.IsNone() && HasLostHealth(trial) && !HasLostHealth(known)) continue;  // This one is worse.
      if (outage.is_note && (!SlowAlike(catalogue_, outage.condition, condition) ||
                             outage.condition.rate != condition.rate || outage.condition.cost_ns > condition.cost_ns))
        continue;
      if (may_explain && ResistsKnockOuts(outage) &&
          (outage.condition.rate != condition.rate || !SlowAlike(catalogue_, outage.condition, condition) ||
           !TriggerAlike(catalogue_, outage.trigger, trial.trigger)))
        continue;
      // A recovery of one member says nothing about another, which may be the leader.
      const auto count = [&](std::vector<Fault> Trial::* list) {
        return std::ranges::count_if(failures, [&](const Fault& fault) {
          return is_live ? AnyPeerHas(catalogue_, outage.seen, list, fault) : AnyHas(outage.seen, list, fault);
        });
      };
      if (2 * count(&Trial::failures) < std::ssize(failures) || MayWork(known) != MayWork(trial)) continue;
      // A further failure may be that of a cascade, which must not pass for what fails no gate.
      const bool no_more = count(&Trial::rose) == std::ssize(failures);
      if (outage.state == State::kDamage && !no_more) continue;
      if (outage.state == State::kRefuted && !(no_more && WasDownAsLong(known, trial) && ++refuted == kFewFresh))
        continue;
      if (is_live && !one.lines.empty() && !HaveSameCallers(one.lines.front().fault, seen, outage)) continue;
      if (may_explain && outage.condition.slowed && !SlowAlike(catalogue_, outage.condition, condition) &&
          HasOtherFeedback(table_, trial, one.lines))
        continue;
      // Under a cost, the knock-out of a line that fires here too tells more than the work.
      const bool goes_on = condition.slowed && !one.lines.empty() &&
                           AnyHas(seen, &Trial::persists, one.lines.front().fault) &&
                           (AnyHas(seen, &Trial::rose, WorkOf(known)) || DifferOnlyInLatency(seen, outage));
      if (is_live && (!(goes_on || HaveSameWork(catalogue_, seen, outage)) || OutlivesLine(trial, one, no_more)))
        continue;
      one.others.push_back(&trial);
      return true;
    }
    return false;
  }

  // Confirmed outages are one when they have the same line to repair, the same callers and the same work.
  void Add(const Outage& outage) {
    Distinct now{.outage = &outage, .lines = outage.search.prevented_by};
    const auto is_new = [&](const model::Prevention& line) { return KnownBy(line.fault, outage) == nullptr; };
    if (!now.lines.empty() && now.lines.front().jointly) std::ranges::stable_partition(now.lines, is_new);
    const Trial& trial = *outage.seen.front();
    if (Distinct* known = now.lines.empty() ? nullptr : KnownBy(now.lines.front().fault, outage)) {
      known->others.push_back(&trial);
      known->cured.push_back(outage.series.stayed.front());
      return;
    }
    all_.push_back(std::move(now));
  }

  // Whether an outage stands for this confirmed one without a line. It does so until that has an amplifier of its own.
  bool Absorbs(const Outage& outage, const std::vector<Fault>& failures) {
    const auto is_other = [&](const Distinct& one) { return AmplifiesOtherLoop(catalogue_, outage, one); };
    if (std::ranges::all_of(all_, is_other) || !Covers(outage.seen, failures, !ResistsKnockOuts(outage))) return false;
    for (Distinct& one : all_)
      if (std::ranges::count(one.others, outage.seen.front()) > 0)
        one.checks.insert(one.checks.end(), outage.amplifiers.missing.begin(), outage.amplifiers.missing.end());
    return true;
  }

  std::vector<Distinct> Take() { return std::move(all_); }

 private:
  // Whether a repeat of `refuted`, after no more than the doubled trigger of `trial`, was down for as long as that was
  // watched. A quicker recovery shows only that its own trigger is too weak.
  bool WasDownAsLong(const Trial& refuted, const Trial& trial) const {
    const auto was_down = [&](const Trial* one) {
      const bool is_as_short = one->trigger.length_ns <= WellBeyondEdge(trial.trigger).length_ns;
      return model::Repeats(one->role) &&
             (one->outcome != Outcome::kRecovered || (is_as_short && one->recovery_ns >= trial.watched_ns));
    };
    return !trial.setup.condition.IsNone() || std::ranges::any_of(table_.Row({}, refuted.trigger), was_down);
  }

  // The earlier finding of which `outage` is another case, if `line` is its line.
  Distinct* KnownBy(const Fault& line, const Outage& outage) {
    const auto known = std::ranges::find_if(all_, [&](const Distinct& one) {
      if (one.lines.empty() || (outage.condition.IsNone() && !one.outage->condition.IsNone())) return false;
      const Fault& its = one.lines.front().fault;
      return (its == line || PassesOn(catalogue_, outage, line, its) || PassesOn(catalogue_, *one.outage, its, line)) &&
             IsSameLoop(catalogue_, its, outage, one);
    });
    return known == all_.end() ? nullptr : &*known;
  }

  // Whether a collapse or wasted work is left in `made`, which has an ablation. A line that never fires has no part in a collapse.
  bool Outlives(const Trial& made) const {
    if (made.caveat == model::Caveat::kIdleAblation) return HasLostHealth(made);
    return made.caveat != model::Caveat::kFellBack && table_.Shows({.has_work = true}, made) == Match::kSame;
  }

  // Knock-outs that were of no use at a lower cost or after a shorter trigger are of none here.
  bool OutlivesWithLess(const Trial& trial, const std::vector<Fault>& lines) const {
    const model::Condition& condition = trial.setup.condition;
    for (const auto& [key, row] : table_.Slowing(condition)) {
      if (key.first.cost_ns > condition.cost_ns || !SameTrigger(key.second, trial.trigger)) continue;
      for (const Trial* made : row)
        if (made->knocked_out == lines && made->trigger.length_ns <= trial.trigger.length_ns && Outlives(*made))
          return true;
    }
    return false;
  }

  // Whether the system stayed down although the line of `known` was knocked out. Asks for that trial where a further
  // failure, or a cost in another loop or at another rate, may hide a second outage.
  bool OutlivesLine(const Trial& trial, Distinct& known, bool no_more) const {
    const model::Condition& condition = trial.setup.condition;
    const model::Condition& its = known.outage->condition;
    const bool is_elsewhere = !SlowAlike(catalogue_, condition, its) || (its.slowed && condition.rate != its.rate);
    const bool may_hide = condition.IsNone() ? !no_more : is_elsewhere && FeedsSlowedLoop(trial);
    model::TrialPlan plan{trial.setup, trial.trigger, TrialRole::kKnockOut, {}, 0, trial.clock};
    for (const model::Prevention& line : known.lines)
      if (plan.knocked_out.empty() || known.lines.front().jointly) plan.knocked_out.push_back(line.fault);
    if (!may_hide || plan.knocked_out.empty()) return false;
    std::ranges::sort(plan.knocked_out);
    for (const Trial* made : table_.Row(condition, trial.trigger)) {
      if (model::PlanOf(*made) != plan) continue;
      const bool stays = Outlives(*made);
      if (!stays && (made->outcome == Outcome::kRecovered || model::Persists(made->outcome)))
        known.cured.push_back(&trial);
      return stays;
    }
    if (condition.slowed && OutlivesWithLess(trial, plan.knocked_out)) return true;
    // Another line has ended it, so it belongs to the finding that has that one. A finding's first line may have changed.
    for (const Trial* made : table_.Row(condition, trial.trigger))
      if (condition.slowed && !made->knocked_out.empty() && made->outcome == Outcome::kRecovered) {
        const bool is_its = made->knocked_out.size() == 1 &&
                            std::ranges::count(known.lines, made->knocked_out.front(), &model::Prevention::fault) > 0;
        if (is_its) known.cured.push_back(&trial);
        return !is_its;
      }
    // Such a knock-out would change nothing, and the collapse would hide until it had its turn.
    const auto fires = [&](const Fault& line) { return Has(trial.rose, line); };
    if (condition.slowed && HasLostHealth(trial) && std::ranges::none_of(plan.knocked_out, fires)) return true;
    known.checks.push_back(plan);
    return false;
  }

  const model::Catalogue& catalogue_;
  const Table& table_;
  std::vector<Distinct> all_;
};

}  // namespace

bool AmplifiesOtherLoop(const model::Catalogue& catalogue, const Outage& outage, const Distinct& known) {
  if (outage.amplifiers.found.empty()) return false;
  const Fault& own = outage.amplifiers.found.front().fault;
  const bool is_shared =
      known.outage->amplifiers.Has(own) || std::ranges::count(known.lines, own, &model::Prevention::fault) > 0;
  return !is_shared || !IsSameLoop(catalogue, own, outage, known);
}

bool NeedsInjectedError(const Outage& outage) {
  return outage.condition.IsNone() && outage.trigger.fault && model::IsError(outage.trigger.fault->kind);
}

size_t SignsOf(const Trial& trial) {
  const bool works = FeedsSlowedLoop(trial);
  const bool is_well = trial.health && trial.health->back && std::ranges::none_of(trial.failures, model::IsActivity) &&
                       !(works && trial.setup.condition.recovery_ns > 0);
  return (is_well ? 0U : 1U) + (works ? 1U : 0U);
}

void Outages::Renew(const Table& table, const Table::Key& key) {
  const Trials& row = table.Row(key.first, key.second);
  // Trials that shrink an outage at other levels stand for none of their own.
  const bool is_searched = std::ranges::any_of(row, [](const Trial* one) { return one->role != TrialRole::kBisect; });
  for (const bool lost : {false, true}) {
    Candidate candidate;
    for (const Trial* trial : row) {
      const bool open = trial->outcome == Outcome::kUndecided && trial->role == TrialRole::kSweep && !trial->earlier &&
                        trial->trigger.IsFromOutside();
      if (is_searched && trial->role != TrialRole::kKnockOut &&
          (lost ? trial->outcome == Outcome::kDown : open || Stays(*trial, table.Ordinary(key.first))))
        candidate.seen.push_back(trial);
    }
    // The wake of a short trigger may outlast its brief watch, and is not the outage that a longer one has shown.
    const auto is_full = [](const Trial* one) { return SignsOf(*one) == 2; };
    if (key.first.slowed && std::ranges::any_of(candidate.seen, is_full))
      std::erase_if(candidate.seen, [&](const Trial* one) { return one->role == TrialRole::kSweep && !is_full(one); });
    std::ranges::stable_sort(candidate.seen, {}, [](const Trial* one) { return one->trigger.length_ns; });
    candidates_.erase({key, lost});
    if (candidate.seen.empty()) continue;
    // The follow-up of a length that has healed begins anew with the next longer one.
    for (Trials& seen = candidate.seen; key.first.slowed && seen.front()->trigger != seen.back()->trigger &&
                                        HasHealed(*seen.front(), row, table.Ordinary(key.first));)
      std::erase_if(seen, [healed = seen.front()](const Trial* one) { return one->trigger == healed->trigger; });
    candidate.is_begun = IsBegun(*candidate.seen.front(), row);
    candidate.failures = FailuresOf(*candidate.seen.front(), table.Ordinary(key.first));
    candidates_[{key, lost}] = std::move(candidate);
  }
}

// A follow-up reads the trials with its trigger or its slowed work, the controls of its stress, and the probes. All that a
// trial may bear on is followed up anew, so that a running search agrees with its report.
void Outages::Add(const Table& table, const Trial& trial) {
  const model::Condition& condition = trial.setup.condition;
  if (!trial.trigger.IsNothing() && !model::IsProbe(trial.role))
    Renew(table, {condition, WithLength(trial.trigger, 0)});
  std::vector<Table::Key> keys;
  for (const auto& [key, candidate] : candidates_) {
    const auto& [its, trigger] = key.first;
    if (trial.trigger.IsNothing() || model::IsProbe(trial.role) || SameTrigger(trigger, trial.trigger) ||
        (condition.slowed && its.slowed == condition.slowed))
      keys.push_back(key.first);
  }
  // A control may also take back what earlier ones had excused.
  if (trial.role == TrialRole::kControl)
    for (const auto& [key, row] : table.rows())
      if (key.first == condition && !key.second.IsNothing()) keys.push_back(key);
  for (const Table::Key& key : keys) Renew(table, key);
}

Outages::Outages(const Table& table) {
  for (const auto& [key, row] : table.rows())
    if (!key.second.IsNothing()) Renew(table, key);
}

void Outages::Forget() {
  for (auto& [key, candidate] : candidates_) candidate.outage.reset();
}

std::vector<Distinct> Outages::All(const model::Catalogue& catalogue, const Table& table, model::Clock fastest) {
  // What csnake.yml asks for goes before the rest, which so hides nothing from a gate.
  // What was begun is finished first, and the furthest leads. Of those with a line the oldest leads, so that a finding
  // keeps its loop and its id while the search goes on. Then comes what is most likely to come true, and the quickest to
  // confirm. Of two that ran at once the first to end leads, because its follow-up may be under way.
  using Place = std::tuple<bool, bool, bool, Progress, int64_t, int, int64_t, int64_t, int64_t>;
  std::vector<std::pair<Place, Candidate*>> sorted;
  for (auto& [key, one] : candidates_) {
    const Trial& trial = *one.seen.front();
    const model::Condition& condition = trial.setup.condition;
    const bool changed = !condition.IsNone();
    if (one.is_begun && !one.outage) one.outage = Follow(catalogue, table, one.seen, leads_, fastest);
    Progress progress = Progress::kSeen;
    if (one.is_begun)
      progress = changed ? ProgressOf(*one.outage) : Progress::kBegun;
    else if (!disturb::PartsOf(disturb::SlowedSite(condition, {})).empty())
      progress = Progress::kJoint;
    sorted.emplace_back(Place{trial.unasked, changed, !trial.trigger.IsFromOutside(), progress,
                              progress < Progress::kConfirmed ? one.outage->series.stayed.front()->made_ns : 0,
                              changed ? -static_cast<int>(SignsOf(trial)) : 0,
                              changed ? std::max(trial.trigger.length_ns, condition.recovery_ns) : 0, condition.cost_ns,
                              trial.made_ns + (one.is_begun ? 0 : trial.real_ns)},
                        &one);
  }
  std::ranges::stable_sort(sorted, {}, &std::pair<Place, Candidate*>::first);
  Sorter sorter(catalogue, table);
  for (const auto& [place, one] : sorted) {
    const Trial& trial = *one->seen.front();
    if (!one->is_begun && trial.setup.condition.slowed && table.IsOverloaded(trial.setup.condition)) continue;
    if (!one->is_begun && trial.outcome != Outcome::kDown && sorter.Covers(one->seen, one->failures, true)) continue;
    if ((!one->is_begun || IsLive(*one->outage)) &&
        sorter.CoversSigns(one->seen, one->is_begun && one->outage->state == State::kConfirmed))
      continue;
    // Near the edge any relief ends an outage, so the line that cured a lower rung need not be this one's.
    if (std::get<Progress>(place) > Progress::kJointLines && sorter.CoversLadder(trial)) continue;
    if (!one->outage) one->outage = Follow(catalogue, table, one->seen, leads_, fastest);
    const Outage& outage = *one->outage;
    if (outage.state == State::kDamage && !outage.condition.IsNone()) continue;
    if (sorter.CoversDamage(outage)) continue;
    const bool lacks_line = outage.state == State::kConfirmed && outage.search.prevented_by.empty();
    if (!lacks_line || !sorter.Absorbs(outage, one->failures)) sorter.Add(outage);
  }
  return sorter.Take();
}

}  // namespace csnake::soak
