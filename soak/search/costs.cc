#include "soak/search/costs.h"

#include <cmath>

#include "config/soaks/victims.h"
#include "model/disturb/stress.h"
#include "soak/axes/climb.h"
#include "soak/follow/amplifiers.h"
#include "soak/judge/device_knee.h"
#include "soak/judge/levels.h"
#include "soak/judge/signs.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Fault;
using model::Trial;
using model::TrialPlan;
using model::Trigger;

// The extra work that one trial gave one loop.
struct Feeder {
  const Trial* trial = nullptr;
  model::ExtraWork work;
  bool is_required = true;  // Its trigger belongs to the required set.

  // The loop hardly runs in health, so no ramp could tell a capacity. Few iterations do not grow with the data.
  bool IsOfRecovery() const { return work.usual < 1 && work.iterations >= kLacks; }
  // How often the trigger has doubled the usual work of its time.
  double Gain() const {
    const double seconds = static_cast<double>(std::max(kQuietNs, trial->trigger.length_ns)) / kSecond;
    return std::log2(1 + (work.iterations / std::max(kTellingIterations, work.usual * seconds)));
  }
  // Every campaign has the triggers of the required set, and an event needs no timing.
  auto Merit() const { return std::tuple(is_required, IsOfRecovery() && !trial->trigger.fault, Gain()); }
};

// The ramp of the slowed work comes first. Work in bursts misleads a ramp, so the rungs go on beyond its capacity.
std::optional<Rung> NextCost(const Table& table, const Scenario& scenario) {
  const model::Condition plain{.rate = scenario.condition.rate};
  const Fault slowed = scenario.condition.slowed.value_or(Fault());
  const Trials& ramps = table.Probes(plain, {.fault = slowed});
  if (ramps.empty()) return Rung{{table.With(plain), {.fault = slowed}, model::TrialRole::kCapacity}};
  const model::Borne borne = ramps.back()->borne.value_or(model::Borne());
  if (borne.cost_ns == 0 || ramps.back()->outcome == model::Outcome::kNotMade) return std::nullopt;
  return Climb(table, {Axis::Knob::kCost, scenario}, borne.cost_ns, [&](double capacity_ns) {
    // The loop's own time counts towards its capacity too, and an outage on the first rung should be more than a note.
    const double first_ns = (kStrain * capacity_ns) - ((1 - kStrain) * static_cast<double>(borne.today_ns));
    std::vector rungs = {RoundDown(std::max(first_ns, kStrain * kStrain * capacity_ns))};
    while (rungs.size() < kRungs && capacity_ns <= MostCostNs(slowed)) {
      rungs.push_back(RoundLevel(capacity_ns));
      capacity_ns *= kCostStep;
    }
    return rungs;
  });
}

class CostExplorer {
 public:
  CostExplorer(const Searched& soak, std::span<const Reached* const> first)
      : soak_(soak), table_(soak.table), margins_(HeadroomOfFirst(first, soak.table)) {
    for (const Trial* trial : RecoveriesAsConfigured(table_))
      for (const model::ExtraWork& work : trial->extra)
        if (const Feeder feeder{trial, work, !soak.subject.IsSearched(trial->trigger)};
            (feeder.is_required || feeder.IsOfRecovery()) && !soak.subject.IsRare(trial->trigger))
          if (Feeder& best = feeders_[work.fault]; best.trial == nullptr || feeder.Merit() > best.Merit())
            best = feeder;
    for (const Reached* loop : first) {
      longest_ns_ = std::max(longest_ns_, BeyondTimeOutsNs(*loop, margins_, soak.clock()));
      for (const Trial* stall : table_.Row({}, loop->trigger)) {
        for (const Fault& check : stall->rose) AddWaiting(check, *loop);
        for (const model::Margin& margin : stall->margins)
          if (margin.fires_after_ns > 0) AddWaiting(margin.fault, *loop);
      }
    }
  }

  void Want(std::vector<Wanted>& wanted) {
    if (soak_.subject.May(disturb::kCost)) {
      // A stall fires a time-out once, and its backlog hides the work that this brings. So each is forced by itself.
      for (const auto& [check, roles] : waits_for_)
        if (!soak_.options.only && table_.Probes({}, {.fault = check}).empty())
          wanted.push_back(soak_.Explore(
              {table_.With({}), {.fault = check, .length_ns = kStallNs.front()}, model::TrialRole::kForce},
              Priority::kNext));
      std::set<std::optional<Fault>> seen;
      for (const bool of_load : {false, true})
        for (const Reached& loop : soak_.subject.survey.reached)
          if (loop.of_load == of_load && !loop.roles.empty() && seen.insert(loop.trigger.fault).second)
            OfferBusyLoop(loop);
      for (const auto& [loop, feeder] : feeders_)
        if (!model::IsActivity(loop) &&
            (feeder.IsOfRecovery() || (soak_.options.IsFirst(loop) && !seen.contains(loop))))
          OfferRecovery(feeder);
    }
    for (const Reached& reached : soak_.subject.survey.reached)
      if (const Fault device = reached.trigger.fault.value_or(Fault());
          reached.count > 0 && soak_.MaySlow(device) && disturb::PartsOf(device.site).empty())
        OfferDevice(device);
    for (auto& [place, offer] : offers_) wanted.push_back(std::move(offer));
  }

 private:
  void AddWaiting(const Fault& check, const Reached& loop) {
    if (MayAmplify(soak_.catalogue, check) && IsExplicit(check, soak_.catalogue.Find(check.site)->role))
      waits_for_[check].insert(loop.roles.begin(), loop.roles.end());
  }

  // The gain from the forced checks that wait for these threads. A slow loop fires such a check, which closes a cycle.
  // Absent: no check waits for them. A loop that runs only in a recovery has no `roles`, and any check may wait for it.
  std::optional<double> FeedbackOf(const Fault& loop, const std::set<size_t>& roles) const {
    std::optional<double> gain;
    for (const auto& [check, awaited] : waits_for_) {
      if (!roles.empty() && std::ranges::find_first_of(roles, awaited) == roles.end()) continue;
      const Trials& forced = table_.Probes({}, {.fault = check});
      const auto amplifier = AmplifierIn(forced, loop);
      gain = std::max(gain.value_or(0), amplifier ? Feeder{forced.front(), amplifier->work}.Gain() : 0);
    }
    return gain;
  }

  // Tests have shown that a failure gives the loop of a stitched cycle more work, however little it has gained here.
  void Offer(const Fault& slowed, const TrialPlan& plan, int steps, double gain, Priority priority) {
    if (!IsChosen({.fault = slowed}, soak_.options)) return;
    if (soak_.options.IsFirst(slowed) && steps < kLikelyRounds) priority = Priority::kNext;
    if (steps >= kLikelyRounds) priority = std::max(priority, Priority::kRest);
    offers_.emplace(-(1 + std::min(kLeap, gain)) / (1 + steps), soak_.Explore(plan, priority));
  }

  // The first trigger at the soak's own rate is the first case. Each later trigger, lighter load or higher rung is one
  // step away from it, and the nearest case that is left goes next.
  void OfferLadders(const Fault& slowed, std::vector<Scenario> cases, double gain, Priority priority) {
    // A batch of limited size outlasts a time-out only at a cost for which a lighter load leaves room.
    std::vector<int64_t> rates = {0};
    for (const double times : kLighter)
      if (soak_.subject.May("rate") && soak_.subject.rate >= kLeastRate * times)
        rates.push_back(RoundLevel(soak_.subject.rate / times));
    std::optional<Rung> best;
    int least = INT32_MAX;
    for (int rate = 0; rate < std::ssize(rates); ++rate)
      for (int place = 0; place < std::ssize(cases) && rate + place < least; ++place) {
        Scenario& scenario = cases[static_cast<size_t>(place)];
        scenario.condition.slowed = slowed;
        scenario.condition.rate = rates[static_cast<size_t>(rate)];
        // An outage near the capacity is only a note, so a higher rung counts twice.
        if (const auto rung = NextCost(table_, scenario); rung && rate + place + (2 * rung->survived) < least)
          best = rung, least = rate + place + (2 * rung->survived);
      }
    if (best) Offer(slowed, best->plan, least, gain, priority);
  }

  // Its own stall comes first: another trigger mostly sets off several sustaining loops, which no ablation separates.
  void OfferBusyLoop(const Reached& reached) {
    const Trigger& stall = reached.trigger;
    const Fault loop = stall.fault.value_or(Fault());
    const int64_t beyond_ns = BeyondTimeOutsNs(reached, margins_, soak_.clock());
    std::vector<Scenario> cases;
    for (const int64_t length_ns : std::set{kStallNs.front(), beyond_ns, 2 * beyond_ns})
      if (length_ns <= PatientNs(soak_.clock())) cases.push_back({{}, WithLength(stall, length_ns)});
    const std::optional<double> feedback = FeedbackOf(loop, reached.roles);
    double gain = feedback.value_or(0);
    if (const auto feeder = feeders_.find(loop); feeder != feeders_.end() && feeder->second.is_required) {
      cases.push_back({{}, feeder->second.trial->trigger});
      gain += std::min(1.0, feeder->second.Gain());
    }
    // Code that many kinds of thread share mostly carries the work of others.
    OfferLadders(loop, std::move(cases), gain / static_cast<double>(reached.roles.size()),
                 (gain > 0 || feedback) && !reached.of_load ? Priority::kLikely : Priority::kRest);
  }

  // Any time-out of the soak may be the one that waits for the end of a recovery. A recovery that gives a sign of life
  // now and then has to be much slower. What runs after a stall mostly passes its errors on, and copies no data.
  void OfferRecovery(const Feeder& feeder) {
    const Trigger& trigger = feeder.trial->trigger;
    const Fault& loop = feeder.work.fault;
    const int64_t slower_ns = std::min(PatientNs(soak_.clock()), static_cast<int64_t>(kLeap) * longest_ns_);
    for (int steps = 0; const int64_t length_ns : std::set{std::min(kPatientNs, longest_ns_), longest_ns_, slower_ns}) {
      const model::Condition condition{.slowed = loop,
                                       .cost_ns = RoundLevel(static_cast<double>(length_ns) / feeder.work.iterations),
                                       .recovery_ns = length_ns};
      // Another call counts other iterations, so the cost does not tell whether this was tried.
      // Chance decides which of equal nodes recovers, so a trial in which the loop did not run is repeated.
      int tries = 0;
      for (const auto& [key, row] : table_.Slowing(condition))
        for (const Trial* trial : row)
          if (key.first.recovery_ns == length_ns && SameTrigger(key.second, trigger))
            tries += trial->caveat == model::Caveat::kIdleStress ? 1 : kFresh;
      if (tries < kFresh)
        return Offer(loop, table_.Next({table_.With(condition), trigger}), steps,
                     trigger.fault ? std::min(1.0, FeedbackOf(loop, {}).value_or(0)) : feeder.Gain(),
                     !trigger.fault || FeedbackOf(loop, {}) > 0 ? Priority::kLikely : Priority::kRest);
      ++steps;
    }
  }

  // No device can be stalled, so the pause of its server stands in for that. Its ramp tells the slowest device that the
  // soak bears, even without any such trigger. In real time, its ladders would take the instances that slow recoveries need.
  void OfferDevice(const Fault& device) {
    const std::string_view server = model::OwnerOf(soak_.catalogue, device.site).name;
    // Few reports begin with a lack of memory, and in those a restart has more to load than fits.
    const bool is_memory = disturb::StressOf(device.site)->unit == disturb::Stress::Unit::kSize;
    const Priority priority =
        !is_memory && soak_.subject.LacksHooks(server) && soak_.clock() == model::Clock::kSimulated ? Priority::kLikely
                                                                                                    : Priority::kRest;
    if (table_.Probes({}, {.fault = device}).empty())
      return Offer(device, {table_.With({}), {.fault = device}, model::TrialRole::kCapacity}, 0, 0, priority);
    std::vector<Scenario> cases;
    for (const int64_t length_ns : kBlindNs)
      for (const config::SoakEvent& event : soak_.subject.events)
        if (const disturb::Trigger& kind = config::KindOf(event);
            event.faults.empty() && kind.HasLength() && !kind.is_rare &&
            (kind.fate == disturb::Fate::kStandsStill || (is_memory && kind.Restarts())) &&
            length_ns <= PatientNs(soak_.clock()) &&
            (server == model::kAllServers || std::ranges::count(event.victims, server) > 0))
          cases.push_back({{}, {.event = event.name, .length_ns = event.length_ns > 0 ? event.length_ns : length_ns}});
    if (const auto feeder = feeders_.find(device); feeder != feeders_.end())
      cases.push_back({{}, feeder->second.trial->trigger});
    OfferLadders(device, std::move(cases), 0, priority);
  }

  const Searched& soak_;
  const Table& table_;
  HeadroomOfThreads margins_;
  int64_t longest_ns_ = kStallNs.front();        // It outlasts the time-outs of all threads.
  std::map<Fault, Feeder> feeders_;              // The best of each loop and device.
  std::map<Fault, std::set<size_t>> waits_for_;  // By time-out or limit: the kinds of thread whose stall can fire it.
  std::multimap<double, Wanted> offers_;
};

}  // namespace

void WantCosts(const Searched& soak, std::span<const Reached* const> first, std::vector<Wanted>& wanted) {
  CostExplorer(soak, first).Want(wanted);
}

}  // namespace csnake::soak
