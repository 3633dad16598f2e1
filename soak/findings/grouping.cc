#include "soak/findings/grouping.h"

#include <algorithm>
#include <functional>
#include <set>

#include "model/disturb/stress.h"
#include "soak/evidence/peers.h"
#include "soak/judge/signs.h"

namespace csnake::soak {
namespace {

using model::Fault;
using model::Prevention;
using model::Trial;

bool StandsAlone(const Outage& outage) { return outage.state == State::kRefuted || outage.state == State::kDoubtful; }

bool HasLine(const Distinct& group, const Fault& line) {
  return std::ranges::count(group.lines, line, &Prevention::fault) > 0;
}

std::vector<Fault> WorkOf(const Trial& trial) {
  std::vector<Fault> work;
  std::ranges::copy_if(trial.persists, std::back_inserter(work), IsWork);
  return work;
}

// The log lines that an outage repeats, and that controls hardly write.
std::set<std::string_view> RepeatedLog(const Outage& outage, const Trials& controls) {
  std::map<std::string_view, double> usual;
  for (const Trial* control : controls)
    for (const model::LogLine& line : control->log) usual[line.text] = std::max(usual[line.text], line.per_second);
  std::set<std::string_view> lines;
  for (const Trial* trial : outage.seen)
    for (const model::LogLine& line : trial->log)
      if (line.per_second > kMoved * usual[line.text]) lines.insert(line.text);
  return lines;
}

// An outage that has no group yet, beside the outage that leads a group.
class Comparison {
 public:
  Comparison(const model::Catalogue& catalogue, const Table& table, const Outage& outage, Distinct& group)
      : catalogue_(catalogue), table_(table), outage_(outage), known_(*group.outage), group_(group) {}

  // `lines` are those of the new outage. If it is the same, the group gets the evidence, or the trials that it lacks.
  bool IsSame(const std::vector<Prevention>& lines) {
    // A permanent failure has no sustaining loop, so its trigger names it.
    const bool has_crashed = first().outcome == model::Outcome::kDown;
    if (has_crashed != (known_.first().outcome == model::Outcome::kDown)) return false;
    if (known_.state == State::kDamage && (outage_.state == State::kDamage || !MayWork(first())) &&
        (known_.condition.IsNone() || !outage_.condition.IsNone()) && HasSameTrigger())
      return true;
    // A stress may leave no time for the extra work of an outage that this trigger is known for.
    if (!outage_.condition.IsNone() && !has_crashed && known_.state == State::kConfirmed && HasSameTrigger() &&
        (outage_.state == State::kDamage || (!outage_.is_begun && !MayWork(first()))))
      return true;
    if (has_crashed || !MayLead()) return false;
    if (!IsLive(known_)) return !HasFurtherFailure() && HasSameFailures();
    if (!lines.empty()) return RepeatsSameWork() && SharesLine(lines);
    if (outage_.amplifiers.found.empty())
      return HasSameFailures() &&
             (HasOnlyKnownFailures() || (RepeatsSameWork() && (group_.lines.empty() || MayShareLine())));
    const Fault& amplifier = outage_.amplifiers.found.front().fault;
    return (known_.amplifiers.Has(amplifier) || HasLine(group_, amplifier)) && HasSameCallers(amplifier) &&
           RepeatsSameWork();
  }

 private:
  const Trial& first() const { return outage_.first(); }

  // A group is reported as its leading outage, so that outage must not be milder or less certain than a node.
  bool MayLead() const {
    if (StandsAlone(known_) || (outage_.is_begun && !IsLive(outage_) && outage_.condition.IsNone()) ||
        (outage_.state == State::kConfirmed && known_.state != State::kConfirmed))
      return false;
    if (!IsLive(known_)) return !outage_.is_begun && known_.condition == outage_.condition;
    if (outage_.condition.IsNone())
      return known_.condition.IsNone() &&
             (HasLostHealth(known_.first()) || !HasLostHealth(first()) || !outage_.search.prevented_by.empty());
    if (known_.is_note) return HasSameStress() && known_.condition.cost_ns <= outage_.condition.cost_ns;
    // Another scenario may show one of several sustaining loops alone, and so lead to a line.
    if (ResistsAblations(known_) && !ResistsAblations(outage_)) return HasSameStress() && HasSameTrigger();
    return !NeedsInjectedError(known_);
  }

  // Much stress sets off several sustaining loops, which no ablation separates. So a confirmed outage that has only the
  // failures of a known line stays in that group until it has a line of its own.
  bool HasOnlyKnownFailures() const {
    return outage_.state == State::kConfirmed && !outage_.condition.IsNone() && !group_.lines.empty() &&
           IsIn(outage_, &Trial::persists)(group_.lines.front().fault) && !HasFurtherFailure();
  }

  bool HasSameTrigger() const {
    return SameTrigger(InFirstNode(catalogue_, outage_.trigger), InFirstNode(catalogue_, known_.trigger));
  }

  bool HasSameStress() const {
    const model::Condition &own = outage_.condition, &known = known_.condition;
    return InFirstNode(catalogue_, own.slowed) == InFirstNode(catalogue_, known.slowed) && own.rate == known.rate;
  }

  // The test whether any trial of `outage` has a fault in this list.
  std::function<bool(const Fault&)> IsIn(const Outage& outage, std::vector<Fault> Trial::* list) const {
    return [this, &outage, list](const Fault& fault) {
      return std::ranges::any_of(outage.seen,
                                 [&](const Trial* trial) { return HasInAnyNode(catalogue_, trial->*list, fault); });
    };
  }

  std::vector<Fault> Failures() const { return FailuresOf(first(), table_.Ordinary(outage_.condition)); }
  bool HasFurtherFailure() const { return !std::ranges::all_of(Failures(), IsIn(known_, &Trial::rose)); }

  // Half of the failures will do, because an outage also sets off bystanders.
  bool HasSameFailures() const {
    const std::vector<Fault> failures = Failures();
    return MayWork(first()) == MayWork(known_.first()) && failures.empty() == known_.first().failures.empty() &&
           2 * std::ranges::count_if(failures, IsIn(known_, &Trial::failures)) >= std::ssize(failures);
  }

  // Whether `whole` has the main work of `part`: its slowed work, or else the loop with the most extra time.
  bool HasWorkOf(const Outage& part, const Outage& whole) const {
    return std::ranges::any_of(part.seen, [&](const Trial* trial) {
      const std::vector<Fault> work = WorkOf(*trial);
      const auto slowed = FeedsSlowedLoop(*trial) ? part.condition.slowed : std::nullopt;
      return work.empty() || IsIn(whole, &Trial::persists)(slowed.value_or(work.front()));
    });
  }

  // Two bugs may lie behind one time-out, and their work tells them apart. A cost holds back the work that comes behind
  // it, so then half of the work will do. Without hooks, log lines name the work.
  bool RepeatsSameWork() const {
    if ((outage_.condition.slowed && HasSameStress()) || (HasWorkOf(outage_, known_) && HasWorkOf(known_, outage_)))
      return true;
    if (!std::ranges::all_of(first().persists, model::IsActivity))
      return outage_.condition.slowed &&
             (HasWorkOf(known_, outage_) || ShareHalf(WorkOf(first()), WorkOf(known_.first())));
    // The work of all servers includes that of one server.
    for (const auto& [part, whole] : {std::pair(&known_, &outage_), {&outage_, &known_}})
      if (outage_.condition.slowed && disturb::IsOfAllServers(disturb::SlowedSite(whole->condition, {})) &&
          HasWorkOf(*part, *whole))
        return true;
    const Trials& controls = table_.Controls(known_.condition);
    const auto own = RepeatedLog(outage_, controls), known = RepeatedLog(known_, controls);
    const auto common = std::ranges::count_if(own, [&](std::string_view line) { return known.contains(line); });
    return 2 * common > std::max(std::ssize(own), std::ssize(known));
  }

  // Whether the same code reacts to `line`, where both outages know its callers.
  bool HasSameCallers(const Fault& line) const {
    std::set<std::vector<model::FunctionId>> own, known;
    for (const auto& [outage, callers] : {std::pair(&outage_, &own), {&known_, &known}})
      for (const Trial* trial : outage->seen)
        if (const model::Rate* rate = FindRate(*trial, line)) callers->insert(rate->callers);
    return own.empty() || known.empty() || std::ranges::find_first_of(own, known) != own.end();
  }

  bool SharesLine(const std::vector<Prevention>& lines) {
    const bool is_shared = std::ranges::any_of(lines, [&](const Prevention& line) {
      return (!line.jointly || line == lines.front()) && HasLine(group_, line.fault) && HasSameCallers(line.fault);
    });
    if (is_shared) group_.cured.push_back(outage_.series.stayed.front());
    return is_shared;
  }

  // What is left of the outage without the known line. The lowest cost at which that was tried decides, because a higher
  // cost only fires more time-outs. Absent: it was not tried.
  std::optional<Match> AfterAblation(const std::vector<Fault>& repair) const {
    Trials trials;
    for (const auto& [key, row] : table_.Slowing(outage_.condition))
      if (key.first.cost_ns < outage_.condition.cost_ns && SameTrigger(key.second, outage_.trigger))
        trials.insert(trials.end(), row.begin(), row.end());
    std::ranges::copy(table_.Row(outage_.condition, outage_.trigger), std::back_inserter(trials));
    for (const Trial* trial : trials) {
      if (trial->knocked_out != repair) continue;
      if (trial->caveat == model::Caveat::kIdleAblation && HasLostHealth(*trial)) return Match::kSame;
      return trial->caveat == model::Caveat::kFellBack ? Match::kGone : table_.Shows({.has_work = true}, *trial);
    }
    return std::nullopt;
  }

  // Until the known line has been ablated here, it counts as shared if it keeps firing. That trial is needed where a
  // further failure or a cost in other work may hide a second outage.
  bool MayShareLine() {
    std::vector<Fault> repair;
    for (const Prevention& line : group_.lines)
      if (repair.empty() || group_.lines.front().jointly) repair.push_back(line.fault);
    if (!HasSameCallers(repair.front())) return false;
    std::ranges::sort(repair);
    if (const std::optional<Match> left = AfterAblation(repair)) {
      if (left == Match::kGone && !HasSameStress()) group_.cured.push_back(&first());
      return left != Match::kSame;
    }
    if (std::ranges::none_of(repair, IsIn(outage_, &Trial::rose)) ||
        std::ranges::none_of(repair, IsIn(outage_, &Trial::persists)))
      return false;
    if (outage_.condition.slowed ? !HasSameStress() && FeedsSlowedLoop(first()) : HasFurtherFailure())
      group_.checks.push_back({first().setup, first().trigger, model::TrialRole::kKnockOut, repair, 0, first().clock});
    return true;
  }

  const model::Catalogue& catalogue_;
  const Table& table_;
  const Outage& outage_;
  const Outage& known_;
  Distinct& group_;
};

}  // namespace

void Group(const model::Catalogue& catalogue, const Table& table, const Outage& outage, std::vector<Distinct>& groups) {
  std::vector<Prevention> lines = outage.search.prevented_by;
  if (!lines.empty() && lines.front().jointly)
    std::ranges::stable_partition(lines, [&](const Prevention& line) {
      return std::ranges::none_of(groups, [&](const Distinct& group) { return HasLine(group, line.fault); });
    });
  for (Distinct& group : groups) {
    if (StandsAlone(outage) || !Comparison(catalogue, table, outage, group).IsSame(lines)) continue;
    group.others.push_back(&outage);
    if (lines.empty() && outage.state == State::kConfirmed && !ResistsAblations(outage))
      std::ranges::copy(outage.missing, std::back_inserter(group.checks));
    return;
  }
  groups.push_back({&outage, std::move(lines)});
}

}  // namespace csnake::soak
