#include "soak/costly_loops.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "soak/levels.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Fault;
using model::Margin;
using model::Trial;

// The trial that gave a loop more work.
struct Raised {
  const Trial* trial = nullptr;
  model::ExtraWork work;

  double Seconds() const { return work.usual > 0 ? work.iterations / work.usual : 0; }  // Of its usual work.
};

// Trials without a cost or another rate, after which the system came back. Only a confirmation watches a slow recovery
// to its end.
Trials GroundOf(const Family& family) {
  Trials ground;
  for (const auto& [condition, trials] : family.under())
    if (!condition.slowed && condition.rate == 0)
      std::ranges::copy_if(trials, std::back_inserter(ground), [](const Trial* trial) {
        return (trial->role == model::TrialRole::kSweep || trial->role == model::TrialRole::kConfirm) &&
               trial->outcome == model::Outcome::kRecovered && trial->trigger.IsFromOutside();
      });
  return ground;
}

// Several processes may have run one recovery each, so the smallest that has many iterations tells the size of one.
bool TellsMore(const Raised& now, const Raised& best) {
  if (best.work.usual > 0) return now.Seconds() > best.Seconds();
  if (now.work.usual > 0) return false;
  if (best.work.iterations < kBulk) return now.work.iterations > best.work.iterations;
  return now.work.iterations >= kBulk && kMoved * now.work.iterations <= best.work.iterations &&
         kLacks * now.work.iterations > best.work.iterations;
}

std::map<Fault, Raised> RaisedIn(const Trials& ground) {
  std::map<Fault, Raised> raised;
  for (const Trial* trial : ground)
    for (const model::ExtraWork& work : trial->extra) {
      const Raised now{trial, work};
      if (Raised& best = raised.try_emplace(work.fault, now).first->second; TellsMore(now, best)) best = now;
    }
  return raised;
}

class Chooser {
 public:
  Chooser(const Subject& subject, const Family& family, const SweepOptions& options)
      : subject_(subject), options_(options), ground_(GroundOf(family)), raised_(RaisedIn(ground_)) {
    for (const Reached& reached : subject.survey.reached) reached_.try_emplace(reached.trigger, &reached);
    for (const Trial* trial : family.Under({})) {
      if (trial->role != model::TrialRole::kSweep || trial->trigger.length_ns < kStallNs.front()) continue;
      std::ranges::copy(trial->margins, std::back_inserter(all_margins_));
      if (const auto loop = reached_.find(WithLength(trial->trigger, 0)); loop != reached_.end())
        for (const size_t role : loop->second->roles) stalls_[role].push_back(trial);
    }
  }

  std::vector<CostlyLoop> Run() const {
    std::vector<CostlyLoop> loops;
    std::set<Fault> seen;
    for (const bool of_load : {false, true})
      for (const Reached& reached : subject_.survey.reached)
        if (reached.of_load == of_load && !reached.roles.empty() && reached.trigger.fault &&
            seen.insert(*reached.trigger.fault).second)
          loops.push_back(InHealth(reached, *reached.trigger.fault));
    for (const auto& [fault, raised] : raised_)
      if (!seen.contains(fault) && raised.work.usual == 0 && (raised.work.iterations >= kBulk || IsStitched(fault)))
        loops.push_back(InRecovery(raised));
    std::erase_if(loops, [&](const CostlyLoop& loop) { return !IsChosen({.fault = loop.fault}, options_); });
    std::ranges::stable_sort(loops, {}, [&](const CostlyLoop& loop) { return PlaceOf(loop); });
    std::set<double> counts;  // Loops that turn equally often in one recovery mostly lie inside each other.
    size_t fed = 0;
    for (CostlyLoop& loop : loops)
      loop.early = loop.iterations > 0 ? counts.insert(loop.iterations).second && counts.size() <= kRecoveryLoops
                                       : loop.fed && ++fed <= kFirstLoops;
    return loops;
  }

 private:
  bool IsStitched(const Fault& fault) const { return std::ranges::count(options_.first, fault) > 0; }

  std::tuple<ptrdiff_t, double, int64_t, double> PlaceOf(const CostlyLoop& loop) const {
    const auto raised = raised_.find(loop.fault);
    return {std::ranges::find(options_.first, loop.fault) - options_.first.begin(), -loop.iterations,
            loop.fed ? loop.tries.front().outlasts_ns : INT64_MAX,
            raised == raised_.end() ? 0 : -raised->second.work.iterations};
  }

  static model::Trigger OnOwnClocks(const Trial& trial) {
    return WithLength(trial.trigger, trial.trigger.length_ns * trial.setup.condition.clock_factor);
  }

  // Of the threads that run it, the shortest first.
  Trials StallsOf(const Reached& reached) const {
    Trials stalls;
    for (const size_t role : reached.roles)
      if (const auto some = stalls_.find(role); some != stalls_.end())
        std::ranges::copy(some->second, std::back_inserter(stalls));
    std::ranges::stable_sort(stalls, {}, [](const Trial* stall) { return stall->trigger.length_ns; });
    return stalls;
  }

  CostlyLoop InHealth(const Reached& reached, const Fault& fault) const {
    CostlyLoop loop{.fault = fault};
    std::vector<int64_t> lengths;
    std::vector<Margin> margins;
    for (const Trial* stall : StallsOf(reached)) {
      std::ranges::copy(stall->margins, std::back_inserter(margins));
      const auto work = std::ranges::find(stall->extra, fault, &model::ExtraWork::fault);
      if (work == stall->extra.end() || !lengths.empty()) continue;
      // The shortest stall that gave it more work has fired a time-out that closes a cycle.
      std::vector<Margin> fired = stall->margins;
      std::erase_if(fired, [&](const Margin& margin) { return margin.fires_after_ns > stall->trigger.length_ns; });
      if (LengthsFor(fired).empty()) continue;
      lengths.push_back(std::min(kPatientNs, StrainedLengths(fired).front()));
      loop.fed = true;
    }
    for (const int64_t length_ns : StrainedLengths(margins))
      if (std::ranges::count(lengths, length_ns) == 0 && lengths.size() < kLengthsEach) lengths.push_back(length_ns);
    for (const int64_t length_ns : lengths) loop.tries.push_back({WithLength(reached.trigger, length_ns), length_ns});
    for (CostlyLoop::Try& one : loop.tries)
      one.promising = !reached.of_load && one.outlasts_ns >= lengths.front() && one.outlasts_ns <= kPatientNs;
    loop.tries.front().promising = !reached.of_load;
    // Its extra work may come from the failure of another thread or process.
    if (const auto raised = raised_.find(fault); raised != raised_.end() && raised->second.Seconds() >= 1) {
      const model::Trigger trigger = OnOwnClocks(*raised->second.trial);
      if (!SameTrigger(trigger, reached.trigger))
        loop.tries.insert(loop.tries.begin() + 1, {trigger, trigger.length_ns});
    }
    return loop;
  }

  // The trigger has only to begin the recovery. Any time-out of the soak may be the one that waits for its end.
  CostlyLoop InRecovery(const Raised& raised) const {
    CostlyLoop loop{.fault = raised.work.fault, .iterations = raised.work.iterations};
    const model::Trigger trigger = OnOwnClocks(*raised.trial);
    const std::vector<int64_t> lengths = StrainedLengths(all_margins_);
    for (const int64_t length_ns : lengths) loop.tries.push_back({trigger, length_ns, length_ns == lengths.front()});
    // A recovery that gives a sign of life now and then, or that several processes share, has to be much slower.
    if (const int64_t longer_ns = std::min(kPatientNs, kMuchSlower * lengths.front()); longer_ns > lengths.front()) {
      std::erase_if(loop.tries, [&](const CostlyLoop::Try& one) { return one.outlasts_ns == longer_ns; });
      loop.tries.push_back({trigger, longer_ns, true});
    }
    loop.beginnings = BeginningsOf(raised);
    return loop;
  }

  // One loop may serve several recoveries, in different processes. Events are the surest, since they need no timing.
  std::vector<model::Trigger> BeginningsOf(const Raised& raised) const {
    Trials trials = {raised.trial};
    std::ranges::copy_if(ground_, std::back_inserter(trials), [&](const Trial* trial) {
      const auto work = std::ranges::find(trial->extra, raised.work.fault, &model::ExtraWork::fault);
      return work != trial->extra.end() && kMoved * work->iterations >= raised.work.iterations;
    });
    std::ranges::stable_partition(trials, [](const Trial* trial) { return !trial->trigger.fault; });
    std::vector<model::Trigger> triggers;
    for (const Trial* trial : trials)
      if (triggers.size() < kLengthsEach &&
          std::ranges::none_of(triggers, [&](const auto& known) { return SameTrigger(known, trial->trigger); }))
        triggers.push_back(OnOwnClocks(*trial));
    return triggers;
  }

  const Subject& subject_;
  const SweepOptions& options_;
  Trials ground_;
  std::map<Fault, Raised> raised_;
  std::map<model::Trigger, const Reached*> reached_;
  std::map<size_t, Trials> stalls_;  // By the role of the thread that was stalled.
  std::vector<Margin> all_margins_;
};

}  // namespace

std::vector<int64_t> StrainedLengths(std::span<const Margin> margins) {
  std::vector<Margin> brief, slow;
  for (const Margin& margin : margins) (margin.fires_after_ns <= kStallNs.front() ? brief : slow).push_back(margin);
  std::vector<int64_t> lengths = LengthsFor(brief), longer = LengthsFor(slow);
  // A stall that barely outlasts a short time-out leaves little backlog, and a longer one costs no more time.
  std::erase_if(lengths, [&](int64_t length_ns) { return length_ns < kStallNs[1]; });
  if (lengths.empty() && !LengthsFor(brief).empty()) lengths.push_back(kStallNs[1]);
  lengths.insert(lengths.empty() ? lengths.end() : lengths.begin() + 1, longer.rbegin(), longer.rend());
  if (lengths.empty()) lengths.push_back(kStallNs.front());
  lengths.resize(std::min(lengths.size(), kLengthsEach));
  return lengths;
}

std::vector<CostlyLoop> CostlyLoops(const Subject& subject, const Family& family, const SweepOptions& options) {
  return Chooser(subject, family, options).Run();
}

}  // namespace csnake::soak
