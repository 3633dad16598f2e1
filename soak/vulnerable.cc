#include "soak/vulnerable.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "soak/borne.h"
#include "soak/capacity.h"
#include "soak/chores.h"
#include "soak/conditional.h"
#include "soak/costly_loops.h"
#include "soak/half_cost.h"
#include "soak/levels.h"
#include "soak/signs.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Condition;
using model::Trial;
using model::TrialPlan;
using model::TrialRole;
using model::Trigger;

constexpr int kStepsBack = 4;  // From a level that is not borne, each to kStrain of the last.

// A length on the system's own clocks, in real time.
int64_t RealNs(int64_t length_ns, int factor) {
  return length_ns == 0 ? 0 : std::max(kStallNs.back(), length_ns / factor / kMillisecond * kMillisecond);
}

int64_t Strained(int64_t capacity) { return RoundLevel(kStrain * static_cast<double>(capacity)); }

class Planner {
 public:
  Planner(const model::Catalogue& catalogue, const Subject& subject, const Family& family, const SweepOptions& options)
      : catalogue_(catalogue),
        subject_(subject),
        family_(family),
        options_(options),
        outages_(OutagesUnderConditions(catalogue, family, options.first)),
        chores_(ChoresOf(family.Under({}))),
        clocks_(May("clocks") && !Simulates() ? ClocksOf(family) : Clocks()) {
    if (May("clocks") && !Simulates() && May("rate") && subject.has_servers && subject.rate > 0)
      loaded_clocks_ = ClocksOf(family, subject.rate);
    for (const auto& [condition, trials] : family.under())
      for (const Trial* trial : trials) made_.insert(model::PlanOf(*trial));
  }

  std::vector<Wanted> Run() {
    // Most conditions would only lead to the outage that the soak has as it is.
    if (std::ranges::any_of(outages_, [](const Conditioned& one) {
          return one.condition.IsNone() && one.outage.state == State::kConfirmed;
        }))
      earliest_ = Stage::kMoreCost;
    for (const Trial* trial : family_.Under({})) OutlastLongTimeOuts(*trial);
    for (const CostlyLoop& loop : May("cost") ? CostlyLoops(subject_, family_, options_) : std::vector<CostlyLoop>()) {
      AddCost(loop);
      if (loop.iterations > 0) AddSlowestRecovery(loop);
      if (May("rate") && subject_.rate >= kLighter && loop.iterations == 0) AddCostAtLightLoad(loop);
    }
    if (VariesRate()) AddLoad();
    if (!wanted_.empty()) LearnChores();
    earliest_ = Stage::kConfirm;
    // A confirmation takes as long as twenty loops, so the best of the first loops gets it.
    const bool chooses = std::ranges::count(wanted_, Stage::kFirstCost, &Wanted::stage) > 0;
    for (const Conditioned& one : outages_) Follow(one, chooses);
    std::ranges::stable_sort(wanted_, {}, &Wanted::stage);
    std::erase_if(wanted_, [&](const Wanted& one) { return !made_.insert(one.plan).second; });  // The earliest stays.
    return std::move(wanted_);
  }

 private:
  bool May(std::string_view change) const { return std::ranges::count(subject_.conditions, change) > 0; }
  bool Simulates() const { return subject_.survey.clock == model::Clock::kSimulated; }
  // The search for the capacity is one piece of work, which goes to one shard.
  bool VariesRate() const { return May("rate") && subject_.rate > 0 && IsChosen({.event = "{rate}"}, options_); }

  void Want(Stage stage, const TrialPlan& plan) {
    if (made_.contains(plan)) return;
    const Condition& condition = plan.setup.condition;
    const bool alone = !Simulates() && ProcessorsAt(family_, condition) > kAloneProcessors;
    if (alone) stage = std::max(stage, Stage::kLoad);
    if (std::max(plan.trigger.length_ns, condition.recovery_ns) > PatientNs(subject_.survey.clock))
      stage = std::max(stage, Stage::kLongWait);
    wanted_.push_back({.stage = std::max(stage, earliest_), .plan = plan, .is_conditional = true, .alone = alone});
  }

  // The search watches systems for minutes. What they do by themselves at that age must not pass for a failure.
  void LearnChores() {
    for (int repeat = 0; repeat < kFewFresh; ++repeat)
      Want(Stage::kChores, {.setup = subject_.setup,
                            .trigger = {.length_ns = kPatientNs / 2},
                            .role = TrialRole::kControl,
                            .repeat = repeat});
  }

  // Of the first fresh systems of an outage.
  Stage FirstStageOf(const Conditioned& one, bool chooses) const {
    if (one.same_loop || StaysAtHalfCost(one, outages_)) return Stage::kMoreCost;
    if (!IsPromising(one) || one.second_chance) return Stage::kRepeat;
    const bool stitched = std::ranges::count(options_.first, one.condition.slowed) > 0;
    return one.repeats || (chooses && !stitched) ? Stage::kNeighbour : Stage::kCandidate;
  }

  bool WaitsForHalfCost(const Conditioned& one) {
    std::vector<TrialPlan> plans = TrialsAtHalfCost(family_, one);
    std::erase_if(plans, [&](const TrialPlan& plan) { return made_.contains(plan); });
    for (const TrialPlan& plan : plans) Want(FirstStageOf(one, false), plan);
    return !plans.empty();
  }

  void Follow(const Conditioned& one, bool chooses) {
    const Outage& outage = one.outage;
    const Condition& condition = one.condition;
    if (!(condition.slowed ? May("cost") && IsChosen({.fault = condition.slowed}, options_)
                           : IsChosen(outage.trigger, options_)))
      return;
    if (outage.state == State::kUnconfirmed && WaitsForHalfCost(one)) return;
    const Stage first = FirstStageOf(one, chooses);
    for (const TrialPlan& plan : condition.IsNone() ? std::vector<TrialPlan>() : outage.missing)
      if (plan.role == TrialRole::kBisect)
        Want(Stage::kMoreCost, plan);
      else if (plan.role == TrialRole::kKnockOut)
        Want(Stage::kKnockOut, plan);
      else
        Want(outage.series.with.empty() ? first : Stage::kConfirm, plan);
    if (outage.state != State::kConfirmed) return;
    for (const TrialPlan& plan : outage.further) Want(Stage::kMoreCost, plan);
    if (!condition.slowed && VariesRate())
      if (const auto probe = CapacityOf(family_).missing) Want(Stage::kHeals, *probe);
    for (const TrialPlan& plan : one.descent ? one.descent->missing : std::vector<TrialPlan>())
      Want(one.repeats ? Stage::kLoad : Stage::kHeals, plan);
    if (condition.clock_factor > 1) RepeatInRealTime(condition, outage.trigger);
  }

  void RepeatInRealTime(Condition condition, const Trigger& trigger) {
    const int factor = std::exchange(condition.clock_factor, 1);
    condition.recovery_ns *= factor;
    condition.rate = 0;
    Want(Stage::kLongWait, {family_.With(condition), WithLength(trigger, trigger.length_ns * factor)});
  }

  // The speed of the clocks for a wait of this length. Absent: trials have to show that first.
  std::optional<int> FactorFor(int64_t length_ns, Stage stage) {
    if (length_ns <= kPatientNs) return 1;
    if (!clocks_.missing) return clocks_.factor;
    Want(stage, *clocks_.missing);
    return std::nullopt;
  }

  // A load that keeps real time fills no buffer sooner for faster clocks.
  void OutlastLongTimeOuts(const Trial& stall) {
    if (stall.role != TrialRole::kSweep || stall.trigger.length_ns != kStallNs.front() ||
        stall.outcome != model::Outcome::kRecovered || subject_.conditions.empty() ||
        !IsChosen(stall.trigger, options_))
      return;
    std::vector<model::Margin> in_time, by_load;
    for (const model::Margin& margin : NotFired(stall)) {
      const model::Site* site = catalogue_.Find(margin.fault.site);
      if (Outlasting(margin.fires_after_ns) > kPatientNs)
        (!subject_.has_servers || (site != nullptr && ChecksTime(site->role)) ? in_time : by_load).push_back(margin);
    }
    for (const int64_t length_ns : LengthsFor(by_load))
      Want(Stage::kLongWait, {subject_.setup, WithLength(stall.trigger, length_ns)});
    for (const int64_t length_ns : LengthsFor(in_time))
      if (const auto factor = FactorFor(length_ns, Stage::kClocks))
        Want(Stage::kClocks,
             {family_.With({.clock_factor = *factor}), WithLength(stall.trigger, RealNs(length_ns, *factor))});
  }

  // Whether systems under this condition are unhealthy without a trigger.
  bool IsTooMuch(const Condition& condition) const {
    const Trials& trials = family_.Under(condition);
    return FailsByItself(trials) ||
           std::ranges::any_of(trials,
                               [](const Trial* trial) {
                                 return trial->role == TrialRole::kSweep && trial->note.starts_with(kNotBorne);
                               }) ||
           std::ranges::any_of(outages_, [&](const Conditioned& one) {
             return one.condition == condition && one.outage.state == State::kUnclear;
           });
  }

  // Takes the level back for as long as the system does not bear it.
  void WantBorne(Stage stage, Condition condition, const Trigger& trigger) {
    int64_t& level = condition.slowed ? condition.cost_ns : condition.rate;
    for (int step = 0; step < kStepsBack && condition.recovery_ns == 0 && IsTooMuch(condition); ++step)
      level = Strained(level);
    if (IsTooMuch(condition) || (!condition.slowed && level <= CapacityOf(family_).today)) return;
    // What has nearly stayed down is the best lead for the next trigger.
    if (std::ranges::count(outages_, condition, &Conditioned::condition) > 0) stage = std::min(stage, Stage::kCost);
    // Another survey may name another process of the same loop. One outage under a condition is enough.
    if (std::ranges::none_of(family_.Under(condition),
                             [&](const Trial* trial) {
                               const Trigger& made = trial->trigger;
                               return made.fault == trigger.fault && made.event == trigger.event &&
                                      made.length_ns == trigger.length_ns;
                             }) &&
        std::ranges::none_of(outages_, [&](const Conditioned& one) {
          return (one.condition == condition || one.condition == AtHalfCost(condition)) &&
                 one.outage.state != State::kRefuted && (IsPromising(one) || one.outage.state != State::kUnconfirmed);
        }))
      Want(stage, {family_.With(condition), trigger});
  }

  // Absent: it is not known yet, or the loop cannot be slowed.
  std::optional<model::Borne> BorneBy(const model::Fault& loop, const Condition& ground, Stage stage) {
    for (TrialPlan plan{family_.With(ground), {.fault = loop}, TrialRole::kCapacity};; ++plan.repeat) {
      const auto found =
          std::ranges::find_if(family_.capacity(), [&](const Trial* trial) { return model::PlanOf(*trial) == plan; });
      if (found == family_.capacity().end()) Want(stage, plan);
      if (found == family_.capacity().end() || (*found)->outcome == model::Outcome::kNotMade) return std::nullopt;
      // What ended it may have turned out to be a chore since.
      if (plan.repeat > 0 || (*found)->failures.empty() ||
          !std::ranges::all_of((*found)->failures, [&](const model::Fault& fault) { return chores_.contains(fault); }))
        return (*found)->borne;
    }
  }

  void AddCost(const CostlyLoop& loop) {
    const Stage early = loop.early ? Stage::kFirstCost : Stage::kCost;
    const bool stitched = std::ranges::count(options_.first, loop.fault) > 0;
    for (const CostlyLoop::Try& one : loop.tries) {
      const bool is_first = (loop.early && loop.iterations > 0) || &one == &loop.tries.front();
      Stage stage = !one.promising ? Stage::kMoreCost : is_first ? early : Stage::kRepeat;
      if (stitched) stage = std::min(stage, is_first ? Stage::kFirstCost : Stage::kCost);
      const auto factor = FactorFor(std::max(one.outlasts_ns, one.trigger.length_ns), stage);
      if (!factor) continue;
      Condition condition{.slowed = loop.fault, .clock_factor = *factor};
      const Trigger trigger = WithLength(one.trigger, RealNs(one.trigger.length_ns, *factor));
      if (loop.iterations > 0) {
        condition.cost_ns = RoundLevel(static_cast<double>(one.outlasts_ns) / loop.iterations);
        condition.recovery_ns = RealNs(one.outlasts_ns, *factor);
        WantBorne(stage, condition, trigger);
      } else if (const auto borne = BorneBy(loop.fault, {.clock_factor = *factor}, stage)) {
        condition.cost_ns = Strained(borne->cost_ns);
        WantBorne(borne->bound == model::Bound::kNone && !stitched ? Stage::kMoreCost : stage, condition, trigger);
      }
    }
  }

  // The slowest recovery that faster clocks allow stands for all long time-outs. Some recoveries begin again only if
  // the load has filled a buffer meanwhile, so a load in real time is also tried as much higher.
  void AddSlowestRecovery(const CostlyLoop& loop) {
    const Stage stage = loop.early ? Stage::kCost : Stage::kRepeat;  // No confirmation waits for these long trials.
    if (!May("clocks") || std::ranges::any_of(outages_, [&](const Conditioned& one) {
          return one.condition.slowed == loop.fault && one.outage.state == State::kConfirmed;
        }))
      return;
    if (Simulates()) return WantSlowest(stage, loop, {});
    if (clocks_.missing) return Want(stage, *clocks_.missing);
    if (loaded_clocks_.missing) return Want(stage, *loaded_clocks_.missing);
    if (loaded_clocks_.factor < clocks_.factor) WantSlowest(stage, loop, {.clock_factor = clocks_.factor});
    if (loaded_clocks_.factor > 1) WantSlowest(stage, loop, AtClocks(loaded_clocks_.factor, subject_.rate));
  }

  void WantSlowest(Stage stage, const CostlyLoop& loop, Condition condition) {
    condition.slowed = loop.fault;
    condition.recovery_ns = PatientNs(subject_.survey.clock);
    condition.cost_ns =
        RoundLevel(static_cast<double>(condition.recovery_ns * condition.clock_factor) / loop.iterations);
    for (const Trigger& trigger : loop.beginnings)
      WantBorne(stage, condition, WithLength(trigger, RealNs(trigger.length_ns, condition.clock_factor)));
  }

  // A batch of limited size outlasts a time-out only at a cost that the configured rate does not bear.
  void AddCostAtLightLoad(const CostlyLoop& loop) {
    const CostlyLoop::Try* longest = nullptr;
    for (const CostlyLoop::Try& one : loop.tries)
      if (one.promising && (longest == nullptr || one.outlasts_ns > longest->outlasts_ns)) longest = &one;
    if (longest == nullptr || longest->outlasts_ns > kPatientNs ||
        std::ranges::any_of(outages_, [&](const Conditioned& one) {
          return one.condition.slowed == loop.fault && one.condition.rate == 0 && one.outage.state == State::kConfirmed;
        }))
      return;
    const auto usual = BorneBy(loop.fault, {}, Stage::kLightLoad);
    if (!usual || usual->bound == model::Bound::kNone) return;
    const int64_t rate = RoundLevel(subject_.rate / kLighter);
    // A loop that does not follow the rate bears no more than before.
    if (const auto borne = BorneBy(loop.fault, {.rate = rate}, Stage::kLightLoad);
        borne && static_cast<double>(borne->cost_ns) >= kMoved * static_cast<double>(usual->cost_ns))
      WantBorne(Stage::kLightLoad, {.rate = rate, .slowed = loop.fault, .cost_ns = Strained(borne->cost_ns)},
                longest->trigger);
  }

  // The triggers that brought a failure or more work as configured, at the length for their own time-outs.
  void AddLoad() {
    const Capacity capacity = CapacityOf(family_);
    if (capacity.missing) return Want(Stage::kLoad, *capacity.missing);
    const Condition loaded{.rate = Strained(capacity.rate)};
    Trials stalls = family_.Under({});
    std::erase_if(stalls, [](const Trial* trial) {
      return trial->role != TrialRole::kSweep || trial->outcome != model::Outcome::kRecovered ||
             !trial->trigger.IsFromOutside() || trial->rose.empty() || trial->trigger.length_ns % kStallNs.front() != 0;
    });
    stalls.resize(std::min(stalls.size(), kLoadTriggers));
    for (const Trial* stall : stalls) {
      const int64_t length_ns = std::min(kPatientNs, StrainedLengths(stall->margins).front());
      WantBorne(Stage::kLoad, loaded, WithLength(stall->trigger, stall->trigger.length_ns > 0 ? length_ns : 0));
    }
  }

  const model::Catalogue& catalogue_;
  const Subject& subject_;
  const Family& family_;
  const SweepOptions& options_;
  std::vector<Conditioned> outages_;
  Chores chores_;
  Clocks clocks_;
  Clocks loaded_clocks_;  // With a rate that keeps up with them.
  Stage earliest_ = Stage::kConfirm;
  std::set<TrialPlan> made_;
  std::vector<Wanted> wanted_;
};

}  // namespace

bool Searches(const Subject& subject, const SweepOptions& options) {
  return !subject.conditions.empty() && !options.as_configured && options.untriggered == 0;
}

std::vector<Wanted> MissingUnderConditions(const model::Catalogue& catalogue, const Subject& subject,
                                           const Family& family, const SweepOptions& options) {
  if (!Searches(subject, options) || FailsByItself(family.Under({}))) return {};
  return Planner(catalogue, subject, family, options).Run();
}

}  // namespace csnake::soak
