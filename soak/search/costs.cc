#include "soak/search/costs.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "config/victims.h"
#include "model/activity.h"
#include "model/process_name.h"
#include "model/work.h"
#include "soak/follow/follow.h"
#include "soak/judge/device_knee.h"
#include "soak/judge/levels.h"
#include "soak/obstacles.h"
#include "soak/search/feedback.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Condition;
using model::Fault;
using model::Outcome;
using model::Trial;
using model::TrialRole;
using model::Trigger;

double Seconds(int64_t length_ns) { return static_cast<double>(length_ns) / kSecond; }

// Of two recoveries, the larger tells more, and an event needs no timing.
double MeritOf(const Feeder& one) {
  const Trigger& trigger = one.trial->trigger;
  if (one.IsOfRecovery()) return one.work.iterations * (trigger.fault ? 1 : kMoved);
  return one.Gain() / Seconds(kStallNs.front() + trigger.length_ns);
}

// What a trial under a cost leaves of a promise. These are near misses: an outage that healed in its long watch, one that
// began without a trigger, and a recovery in which the slowed loop did work again. A loop that has only worked off its
// backlog keeps more than a poller, which has none.
double LeftBy(const Trial& trial) {
  if (trial.role == TrialRole::kLongWatch) return trial.outcome == Outcome::kRecovered ? kMoved : 1 / kMoved;
  if (trial.role == TrialRole::kControl && HasLostHealth(trial) && FeedsSlowedLoop(trial)) return kMoved;
  if (trial.role != TrialRole::kSweep || trial.outcome == Outcome::kNotMade) return 1;
  if (trial.outcome != Outcome::kRecovered) return kKeepsUp;
  if (!trial.extra.empty() && trial.setup.condition.recovery_ns == 0) return 1 / kStrain;
  return std::ranges::count(trial.rose, trial.setup.condition.slowed) > 0 ? kStrain : kLetDown;
}

// A background task may fall behind without any harm to health.
bool IsBeyondEdge(const Trial& trial, const Trials& row, const Background& background) {
  return trial.role == TrialRole::kSweep && model::Persists(trial.outcome) &&
         (HasLostHealth(trial) || kCatchesUp * ShareOfItsWork(trial).value_or(1) < 1) &&
         !HasHealed(trial, row, background);
}

// The next trial of one loop.
class Ladders {
 public:
  Ladders(const Subject& subject, const Table& table, const Fault& loop)
      : subject_(subject), table_(table), loop_(loop) {}

  // A batch of limited size outlasts a time-out only at a cost for which a lighter load leaves room.
  // `lighter`: what each lighter load leaves of the promise.
  void OfBusyLoop(const Trigger& trigger, double promise, double lighter = kStrain) {
    std::vector<int64_t> rates = {0};
    for (const double times : kLighter)
      if (subject_.May("rate") && subject_.rate >= kLeastRate * times)
        rates.push_back(RoundLevel(subject_.rate / times));
    // What one rate has shown says something about the others.
    std::map<int64_t, double> left;
    for (const int64_t rate : rates) promise *= std::cbrt(left[rate] = Left({.rate = rate, .slowed = loop_}));
    int64_t before_ns = 0;
    for (const int64_t rate : rates) {
      const Trials& ramps = table_.Probes({.rate = rate}, {.fault = loop_});
      const model::Borne borne = ramps.empty() ? model::Borne() : ramps.back()->borne.value_or(model::Borne());
      // A loop that bears any cost, or no more under a lighter load, does not work for the requests.
      const bool is_same = borne.cost_ns > 0 && borne.cost_ns < static_cast<int64_t>(kMoved) * before_ns;
      if (borne.bound == model::Bound::kNone || is_same) promise *= kLetDown;
      before_ns = borne.cost_ns;
      Climb({.rate = rate, .slowed = loop_}, trigger, promise, left.at(rate));
      // Where several processes run the loop, the healthy ones may take over the work of a slow one, or give it more.
      if (trigger.fault == loop_ && !trigger.program.empty() && !ramps.empty()) {
        const Condition in_one{
            .rate = rate, .slowed = loop_, .slowed_in = model::ShortNameOf(trigger.program, trigger.instance)};
        Climb(in_one, trigger, promise * kLetDown, left.at(rate) * Left(in_one));
      }
      promise *= lighter;
    }
  }

  // The trigger has only to begin the recovery. Any time-out of the soak may be the one that waits for its end.
  void OfRecovery(const Feeder& feeder, std::span<const int64_t> lengths, double promise) {
    const Trigger& trigger = feeder.trial->trigger;
    for (const int64_t length_ns : lengths) {
      const Condition condition{.slowed = loop_,
                                .cost_ns = RoundLevel(static_cast<double>(length_ns) / feeder.work.iterations),
                                .recovery_ns = length_ns};
      // Another call counts other iterations, so the cost does not tell whether this was tried.
      if (std::ranges::none_of(table_.Slowing(condition), [&](const auto& row) {
            return row.first.first.recovery_ns == length_ns && SameTrigger(row.first.second, trigger);
          }))
        Offer({table_.With(condition), trigger}, promise * Left(condition));
    }
  }

  // It tells the slowest device that the soak as configured bears, whatever else may follow from it.
  void OfRamp(double promise) {
    if (table_.Probes({}, {.fault = loop_}).empty())
      Offer({table_.With({}), {.fault = loop_}, TrialRole::kCapacity}, promise);
  }

  std::optional<Wanted>& best() { return best_; }

 private:
  // Its control has taken a long watch to show the same work in good health, and one at a higher cost would too.
  bool IsInVain(const Trial& trial) const {
    return model::Persists(trial.outcome) && !HasLostHealth(trial) && IsInControls(table_, trial);
  }

  double Left(const Condition& like) const {
    double left = 1;
    for (const auto& [key, row] : table_.Slowing(like))
      for (const Trial* trial : row) {
        const bool is_shrunk = trial->trigger.length_ns < row.front()->trigger.length_ns;
        if (trial->role != TrialRole::kSweep)
          left *= LeftBy(*trial);
        else if (!is_shrunk)
          left *= (IsInVain(*trial) ? kLetDown : LeftBy(*trial)) * subject_.SpeedOf(*trial);
      }
    return std::min(left, kMoved);
  }

  void Climb(Condition under, const Trigger& trigger, double promise, double left) {
    const int64_t rate = under.rate;
    const Trials& ramps = table_.Probes({.rate = rate}, {.fault = loop_});
    if (ramps.empty()) {
      // It takes about as long as the trigger that follows it.
      const double share = Seconds(kStallNs.front()) / Seconds(kStallNs.front() + trigger.length_ns);
      return Offer({table_.With({.rate = rate}), {.fault = loop_}, TrialRole::kCapacity}, promise * share * kStrain);
    }
    const std::optional<model::Borne>& borne = ramps.back()->borne;
    if (!borne || ramps.back()->outcome == Outcome::kNotMade) return;
    const auto borne_ns = static_cast<double>(borne->cost_ns);
    under.cost_ns = NextRung(under, trigger, borne_ns, static_cast<double>(borne->today_ns)).value_or(0);
    // Near the capacity an outage is only a note, so a longer trigger or a lighter load tells more.
    const bool is_near = static_cast<double>(under.cost_ns) > kKeepsUp * borne_ns;
    if (under.cost_ns > 0)
      Offer({table_.With(under), trigger}, promise * std::pow(left, 2.0 / 3) * (is_near ? kLetDown : 1));
  }

  // Work in bursts misleads a ramp, so the ladder goes on until the system is overloaded. Absent: it is at its end.
  std::optional<int64_t> NextRung(const Condition& like, const Trigger& trigger, double borne_ns,
                                  double today_ns) const {
    double holds_ns = 0, fails_ns = INFINITY;
    const double lowest_ns = borne_ns / kDeepest;
    int rungs = 0, refused = 0;
    for (const auto& [key, row] : table_.Slowing(like)) {
      const auto cost_ns = static_cast<double>(key.first.cost_ns);
      const bool is_own = key.second.fault == trigger.fault && key.second.event == trigger.event;
      const Trial* made = is_own ? SweepIn(row, trigger.length_ns) : nullptr;
      refused += made != nullptr && made->borne ? 1 : 0;
      if (cost_ns > fails_ns) continue;
      if (table_.IsOverloaded(key.first)) {
        fails_ns = cost_ns;
        continue;
      }
      for (const Trial* one : row) {
        if (!IsBeyondEdge(*one, row, table_.Ordinary(key.first))) continue;
        if (const auto share = ShareOfItsWork(*one))
          borne_ns = std::min(borne_ns, cost_ns * std::max(*share, 1 / kLeap));
        else if (one == made && HasExtraWork(*one))
          return std::nullopt;
        // Where one trigger has an outage, another tells more at a lower cost.
        if (!is_own || one->trigger.length_ns <= trigger.length_ns) fails_ns = cost_ns;
      }
      if (made == nullptr || cost_ns >= fails_ns) continue;
      if (made->outcome != Outcome::kRecovered && !model::Persists(made->outcome) &&
          !HasHealed(*made, row, table_.Ordinary(key.first)))
        return std::nullopt;
      holds_ns = cost_ns;
      ++rungs;
    }
    const double next_ns = holds_ns == 0 ? kStrain * std::min(borne_ns, (refused > 1 ? 1 / kMoved : kStrain) * fails_ns)
                           : !std::isinf(fails_ns) ? std::sqrt(holds_ns * fails_ns)
                                                   : holds_ns * (rungs > 1 ? kCostStep : 1 / kStrain);
    if (rungs >= kRungs || next_ns <= lowest_ns || next_ns > MostCostNs(loop_) || fails_ns <= kTippingRatio * holds_ns)
      return std::nullopt;
    // The loop's own time counts towards its capacity too.
    const double note_ns = model::Vulnerability::kNearCapacity * (today_ns + borne_ns) - today_ns;
    return holds_ns == 0 ? RoundDown(std::clamp(note_ns, kStrain * next_ns, next_ns)) : RoundLevel(next_ns);
  }

  void Offer(model::TrialPlan plan, double promise) {
    plan.clock = subject_.survey.clock;
    Wanted one{.plan = std::move(plan), .promise = promise, .is_conditional = true};
    if (!best_ || ScoreOf(one) > ScoreOf(*best_)) best_ = std::move(one);
  }

  const Subject& subject_;
  const Table& table_;
  Fault loop_;
  std::optional<Wanted> best_;
};

class Chooser {
 public:
  Chooser(const model::Catalogue& catalogue, const Subject& subject, const Table& table, const SweepOptions& options,
          std::span<const Reached* const> first)
      : catalogue_(catalogue),
        subject_(subject),
        table_(table),
        options_(options),
        feedback_(catalogue, subject, table, first),
        margins_(MarginsOfFirst(first, table)) {
    std::vector<model::Margin> all;
    for (const auto& [role, some] : margins_) {
      all.insert(all.end(), some.begin(), some.end());
      if (!some.empty()) awaited_.insert(role);
    }
    // Not every time-out has a margin that can be measured, but its error shows.
    const auto is_error = [](const Fault& one) {
      return one.kind == model::Kind::kThrow || one.kind == model::Kind::kErrorReturn;
    };
    for (const Reached* loop : first) {
      const Trial* stall = SweepIn(table.Row({}, loop->trigger), kStallNs.front());
      if (stall != nullptr && std::ranges::any_of(stall->rose, is_error))
        awaited_.insert(loop->roles.begin(), loop->roles.end());
    }
    // A recovery that gives a sign of life now and then, or that several processes share, has to be much slower.
    const int64_t longest_ns = std::max(kStallNs.front(), OutlastingAll(all, subject.survey.clock));
    recoveries_ns_ = {longest_ns, std::min(PatientNs(subject.survey.clock), static_cast<int64_t>(kLeap) * longest_ns)};
    if (longest_ns > kPatientNs) recoveries_ns_.push_back(kPatientNs);
  }

  const Feedback& feedback() const { return feedback_; }

  std::optional<Wanted> OfBusyLoop(const Reached& reached, const Fault& loop, std::span<const Feeder> feeders) const {
    Ladders ladders(subject_, table_, loop);
    // The busier a loop is, the lower is the cost that saturates it, and the nearer to what a slower device brings.
    const double busy = std::log10(1 + static_cast<double>(reached.count) / Seconds(2 * kBaselineNs)) / 2;
    // Code that many kinds of thread share mostly carries the work of others.
    size_t roles = 0;
    for (const Reached& one : subject_.survey.reached)
      if (one.trigger.fault == loop) roles = std::max(roles, one.roles.size()) + (&one == &reached ? 0 : 1);
    // Tests have shown that a failure gives the loop of a stitched cycle more work, however seldom it runs today.
    const double weight = WeightOf(loop) * (options_.IsFirst(loop) ? 1 : std::min(1.0, busy)) /
                          std::sqrt(static_cast<double>(roles)) * (reached.of_load ? kUnlikely : 1);
    // A time-out may bring more work only when the loop is slow, or only behind a long backlog.
    const bool is_awaited = std::ranges::find_first_of(reached.roles, awaited_) != reached.roles.end();
    double gain = kLeap * feedback_.Of(loop, reached.roles);
    // Extra work from a stall of its own thread closes the cycle too.
    for (const Feeder& one : feeders)
      gain = std::max(gain, std::sqrt(one.Gain()) * (SharesThread(reached, one) ? kMoved : 1));
    // Its own stall comes first: another trigger mostly sets off several sustaining loops, which no knock-out separates.
    const double promise = weight * ((is_awaited ? 1 : kUnlikely) + gain);
    const int64_t beyond_ns = BeyondTimeOutsNs(reached, margins_, subject_.survey.clock);
    for (const int64_t length_ns :
         std::set{kStallNs.front(), std::min(kPatientNs, beyond_ns), beyond_ns, 2 * beyond_ns})
      if (length_ns <= PatientNs(subject_.survey.clock))
        ladders.OfBusyLoop(WithLength(reached.trigger, length_ns), promise,
                           length_ns < std::min(kPatientNs, beyond_ns) ? kLetDown : 1);
    for (const Feeder& one : feeders)
      if (!SharesThread(reached, one))
        ladders.OfBusyLoop(one.trial->trigger, weight * std::sqrt(one.Gain()) * kLetDown);
    return std::move(ladders.best());
  }

  std::optional<Wanted> OfRecovery(const Fault& loop, std::span<const Feeder> feeders) const {
    Ladders ladders(subject_, table_, loop);
    // No stall shows which check waits for this loop, so its feedback counts less than that of a busy one.
    const double weight = WeightOf(loop) * (1 + feedback_.Of(loop, {}));
    // What runs after a stall mostly passes its errors on, and what runs after an event mostly copies data.
    for (const Feeder& one : feeders)
      if (one.IsOfRecovery() || options_.IsFirst(loop))
        ladders.OfRecovery(
            one, recoveries_ns_,
            weight * (one.trial->trigger.fault ? kUnlikely : 1) * std::log10(kLacks + one.work.iterations));
    return std::move(ladders.best());
  }

  // Of a device with steady work. A cost in a loop tells more: it names the work. No activity can be stalled, so the pause
  // of its server stands in for that.
  std::optional<Wanted> OfActivity(const Fault& activity, std::span<const Feeder> feeders) const {
    const disturb::Stress& stress = *disturb::StressOf(activity.site);
    Ladders ladders(subject_, table_, activity);
    const std::string_view server = model::OwnerOf(catalogue_, activity.site).name;
    if (!WhyNoStress(stress, server, subject_.conditions, subject_.survey.obstacles).empty()) return std::nullopt;
    const bool of_all = server == model::kAllServers, is_blind = subject_.LacksHooks(server);
    // The relay and the stops take time, and what all servers have mostly shows in one. So these come later.
    const bool is_late = !disturb::NeedsOnlyCost(activity.site, !subject_.survey.obstacles.WhyUnseen(server).empty());
    const double weight = (is_blind ? 1 : kUnlikely) * (is_late ? kLetDown : 1) * (of_all ? kLetDown : 1);
    std::vector<int64_t> lengths =
        is_blind ? std::vector(kBlindNs.begin(), kBlindNs.end()) : std::vector{recoveries_ns_.front()};
    std::erase_if(lengths, [&](int64_t length_ns) { return length_ns > PatientNs(subject_.survey.clock); });
    ladders.OfRamp(weight);
    lengths.push_back(kStallNs.front());
    for (const config::SoakEvent& event : subject_.events)
      if (config::KindOf(event).fate == disturb::Fate::kStandsStill &&
          (of_all || std::ranges::count(event.victims, server) > 0))
        for (const int64_t length_ns : lengths)
          ladders.OfBusyLoop({.event = event.name, .length_ns = event.length_ns > 0 ? event.length_ns : length_ns},
                             weight * kLetDown);
    for (const Feeder& one : feeders)
      if (one.trial->trigger.length_ns == 0) ladders.OfBusyLoop(one.trial->trigger, weight * kUnlikely);
    return std::move(ladders.best());
  }

 private:
  // A loop grows with the data, and a call with a slower device. A handler mostly leads to one of them.
  double WeightOf(const Fault& loop) const {
    const model::Site* site = catalogue_.Find(loop.site);
    if (options_.IsFirst(loop)) return kLikely;
    return site != nullptr && model::IsHandler(*site) ? kLetDown : 1;
  }

  bool SharesThread(const Reached& loop, const Feeder& feeder) const {
    const std::vector<Reached>& all = subject_.survey.reached;
    const auto stalled = std::ranges::find(all, WithLength(feeder.trial->trigger, 0), &Reached::trigger);
    return stalled != all.end() && std::ranges::find_first_of(stalled->roles, loop.roles) != stalled->roles.end();
  }

  const model::Catalogue& catalogue_;
  const Subject& subject_;
  const Table& table_;
  const SweepOptions& options_;
  Feedback feedback_;
  MarginsOfThreads margins_;
  std::set<size_t> awaited_;  // The kinds of thread that somebody waits for.
  std::vector<int64_t> recoveries_ns_;
};

}  // namespace

bool Feeder::IsOfRecovery() const { return work.usual < 1 && work.iterations >= kLacks; }

double Feeder::Gain() const {
  const double usual = work.usual * Seconds(std::max(kQuietNs, trial->trigger.length_ns));
  return usual > 0 ? std::min(kLeap, std::log2(1 + work.iterations / usual)) : 0;
}

void Costs::Add(const Trial& trial) {
  if (const auto loop = trial.role == TrialRole::kCapacity ? trial.trigger.fault : trial.setup.condition.slowed)
    next_.erase(*loop);
  if (model::IsProbe(trial.role) && trial.setup.condition.IsNone()) {
    if (trial.role == TrialRole::kForce)
      for (const model::ExtraWork& work : trial.extra) fed_.insert(work.fault);
    if (trial.role == TrialRole::kForce || fed_.contains(trial.trigger.fault.value_or(Fault())))
      for (const Fault& loop : fed_) next_.erase(loop);
    return;
  }
  if (!trial.setup.condition.IsNone() || trial.outcome != Outcome::kRecovered || !trial.trigger.IsFromOutside()) return;
  for (const model::ExtraWork& work : trial.extra) {
    std::vector<Feeder>& some = feeders_[work.fault];
    const Feeder now{&trial, work};
    if (!disturb::IsGauge(work.fault.site)) {
      // An unasked event must not take the place of a trigger that the gate of this file counts. But a long absence may
      // bring a recovery that none of those does.
      const auto is_asked_recovery = [](const Feeder& one) { return !one.trial->unasked && one.IsOfRecovery(); };
      if (trial.unasked && (!now.IsOfRecovery() || std::ranges::any_of(some, is_asked_recovery))) continue;
      if (is_asked_recovery(now)) std::erase_if(some, [](const Feeder& one) { return one.trial->unasked; });
    }
    next_.erase(work.fault);
    some.insert(std::ranges::upper_bound(some, MeritOf(now), std::greater(), MeritOf), now);
    if (some.size() > kFeeders) some.pop_back();
  }
}

void Costs::Want(const model::Catalogue& catalogue, const Subject& subject, const Table& table,
                 const SweepOptions& options, std::span<const Reached* const> first, std::vector<Wanted>& wanted) {
  const Chooser chooser(catalogue, subject, table, options, first);
  if (!options.only && subject.May(disturb::kCost))  // Loops that the user has chosen need no order.
    for (const model::TrialPlan& plan : chooser.feedback().missing())
      wanted.push_back({.plan = plan, .promise = kLikely * kLeap, .is_conditional = true});
  std::set<Fault> seen;
  const auto want = [&](const Fault& loop, const auto& choose) {
    if (!model::IsActivity(loop) && !subject.May(disturb::kCost)) return;
    if (!seen.insert(loop).second || !IsChosen({.fault = loop}, options)) return;
    const auto [next, is_new] = next_.try_emplace(loop);
    if (is_new) next->second = choose();
    if (const std::optional<Wanted>& one = next->second) wanted.push_back(*one);
  };
  for (const bool of_load : {false, true})
    for (const Reached& reached : subject.survey.reached) {
      if (reached.of_load != of_load || reached.roles.empty()) continue;
      const Fault loop = reached.trigger.fault.value_or(Fault());
      const std::vector<Feeder>& some = feeders_[loop];
      want(loop, [&] {
        const bool is_rare = !some.empty() && some.front().IsOfRecovery();
        return std::ranges::max(chooser.OfBusyLoop(reached, loop, some),
                                is_rare ? chooser.OfRecovery(loop, some) : std::nullopt, {},
                                [](const std::optional<Wanted>& one) { return one ? ScoreOf(*one) : 0; });
      });
    }
  for (const Reached& reached : subject.survey.reached)
    if (const Fault activity = reached.trigger.fault.value_or(Fault());
        model::IsActivity(activity) && reached.count > 0 && disturb::PartsOf(activity.site).empty())
      want(activity, [&] { return chooser.OfActivity(activity, feeders_[activity]); });
  for (const auto& [loop, some] : feeders_)
    if (!model::IsActivity(loop)) want(loop, [&] { return chooser.OfRecovery(loop, some); });
}

}  // namespace csnake::soak
