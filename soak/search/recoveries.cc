#include "soak/search/recoveries.h"

#include <algorithm>
#include <cmath>
#include <map>

#include "config/victims.h"
#include "disturb/stress.h"
#include "model/peers.h"
#include "soak/judge/levels.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Trial;

constexpr double kSteadyShare = 0.5;  // Of a slowed device. Its backlog then drains within one length of the trigger.
constexpr double kBulk = 1000;        // Iterations. So many mostly grow with the data, and a few dozen do not.
// Real time begins with it. It outlasts time-outs of 30 s, and is confirmed within ten minutes.
constexpr int64_t kBriefRecoveryNs = 40 * kSecond;

// What one trigger has moved through one device.
struct Recovery {
  const Trial* trial = nullptr;
  model::ExtraWork work;
  const disturb::Stress* stress = nullptr;
  std::vector<model::Fault> victims = {};  // Their devices of this kind, in the first of equal members.
  bool restarts = false;                   // They read their own data again.
  int doubts = 0;                          // How many reasons speak against it.

  // The cost with which it takes `length_ns`, or the highest that the device and the steady load allow.
  model::Condition Lasting(int64_t length_ns) const {
    const double wanted_ns = static_cast<double>(length_ns) / work.iterations;
    const double most_ns =
        std::min(static_cast<double>(stress->most_ns), work.usual > 0 ? kSteadyShare * kSecond / work.usual : INFINITY);
    return {.slowed = work.fault,
            .cost_ns = RoundLevel(std::min(wanted_ns, most_ns)),
            .recovery_ns = wanted_ns <= most_ns ? length_ns : RoundLevel(most_ns * work.iterations)};
  }

  bool IsLike(const Recovery& other) const {
    const auto [less, more] = std::minmax(work.iterations, other.work.iterations);
    return work.fault == other.work.fault && victims == other.victims && restarts == other.restarts &&
           more < kTippingRatio * less;
  }
};

const config::SoakEvent* EventOf(const Subject& subject, const model::Trigger& trigger) {
  for (const auto events : {subject.events, subject.unasked_events})
    if (const auto event = std::ranges::find(events, trigger.event, &config::SoakEvent::name); event != events.end())
      return &*event;
  return nullptr;
}

// Whether a joint stress would slow little more than one of its parts does alone.
bool IsOfOnePart(const Recovery& one) {
  return std::ranges::any_of(one.stress->parts, [&](const disturb::Stress* part) {
    const auto work = std::ranges::find(one.trial->extra, model::SiblingOf(one.work.fault.site, part->activity),
                                        &model::ExtraWork::fault);
    return work != one.trial->extra.end() && kTippingRatio * work->iterations > one.work.iterations;
  });
}

// Whether it would slow all servers, although only one of them has this work.
bool IsOfOneServer(const Recovery& recovery) {
  return disturb::IsOfAllServers(recovery.work.fault.site) &&
         std::ranges::count_if(recovery.trial->extra, [&](const model::ExtraWork& work) {
           return work.fault != recovery.work.fault && disturb::StressOf(work.fault.site) == recovery.stress;
         }) == 1;
}

void AddVictimsAndDoubts(const Searched& soak, bool has_peers, int64_t longest_ns, Recovery& recovery) {
  const model::ExtraWork& work = recovery.work;
  bool is_victim = false;
  if (const config::SoakEvent* event = EventOf(soak.subject, recovery.trial->trigger)) {
    recovery.restarts = config::KindOf(*event).fate == disturb::Fate::kRestarts;
    for (const std::string& victim : event->victims) {
      is_victim = is_victim || work.fault == model::FaultOf(recovery.stress->activity, victim);
      recovery.victims.push_back(InFirstPeer(soak.catalogue, model::FaultOf(recovery.stress->activity, victim)));
    }
  }
  const std::array doubts = {
      // Chance decides which of equal members serves a recovery, so all are slowed at once. Otherwise one server tells more.
      disturb::IsOfAllServers(work.fault.site) ? !has_peers : has_peers && !is_victim,
      // Somebody waits for what a server does for another, but nobody for what it does by itself while it starts.
      is_victim && recovery.stress->way != disturb::Stress::Way::kRelay,
      // A mere backlog comes after nearly every trigger, and seldom has a time-out.
      work.iterations * kSecond < kMoved * work.usual * static_cast<double>(recovery.trial->trigger.length_ns),
      work.iterations < kBulk, 2 * recovery.Lasting(longest_ns).recovery_ns < longest_ns};
  recovery.doubts = static_cast<int>(std::ranges::count(doubts, true));
}

// Each once, with the fewest doubts first. The first trigger that has shown a recovery stands for the others, so that a
// further trial changes no plan. But a gate counts only what csnake.yml asks for.
std::vector<Recovery> RecoveriesOf(const Searched& soak, int64_t longest_ns) {
  Trials trials = RecoveriesAsConfigured(soak.table);
  std::ranges::sort(trials, {}, [](const Trial* one) { return std::pair(one->unasked, one->made_ns + one->real_ns); });
  const bool has_peers = std::ranges::any_of(soak.subject.survey.reached, [&](const Reached& reached) {
    return InFirstPeer(soak.catalogue, reached.trigger.fault) != reached.trigger.fault;
  });
  std::vector<Recovery> all;
  for (const Trial* trial : trials)
    for (const model::ExtraWork& work : trial->extra) {
      Recovery one{trial, work, disturb::StressOf(work.fault.site)};
      if (!soak.MaySlow(work.fault) || !one.stress->adds_up || work.iterations < kLacks || IsOfOnePart(one) ||
          (!has_peers && IsOfOneServer(one)) || one.Lasting(longest_ns).recovery_ns < kStallNs.front())
        continue;
      AddVictimsAndDoubts(soak, has_peers, longest_ns, one);
      if (std::ranges::none_of(all, [&](const Recovery& other) { return one.IsLike(other); })) all.push_back(one);
    }
  std::ranges::stable_sort(all, {}, [&](const Recovery& one) {
    return std::pair(one.doubts, model::HashMix(soak.options.seed, one.work.fault.site.value));
  });
  return all;
}

// Most real outages are a slow recovery, so the first two rounds go before all other exploration.
// With hooks a cost in a loop tells more, because it names the work.
Priority PriorityIn(int round, bool lacks_hooks) {
  if (!lacks_hooks) return round == 0 ? Priority::kLikely : Priority::kRest;
  return round <= 1 ? Priority::kNext : round <= kLikelyRounds ? Priority::kLikely : Priority::kRest;
}

}  // namespace

// A recovery comes one round later for each doubt, and for each recovery before it with the same device and victims. Each
// further length comes two rounds later.
void WantSlowRecoveries(const Searched& soak, std::vector<Wanted>& wanted) {
  // The hardest case may end in a clean failure, or the step that has the time-out may be a small part of the work.
  const int64_t usual_ns = LongPauseNs(soak.subject.longest_timeout_ns),
                brief_ns = std::min(usual_ns, kBriefRecoveryNs);
  const auto lengths = soak.clock() == model::Clock::kReal ? std::vector{brief_ns, usual_ns}
                                                           : std::vector{usual_ns, kRounds * usual_ns, brief_ns};
  std::map<std::pair<model::Fault, std::vector<model::Fault>>, int> alike;
  std::multimap<int, Wanted> by_round;
  for (const Recovery& one : RecoveriesOf(soak, lengths.front())) {
    int round = one.doubts + alike[{InFirstPeer(soak.catalogue, one.work.fault), one.victims}]++;
    const bool is_blind = soak.subject.LacksHooks(model::OwnerOf(soak.catalogue, one.work.fault.site).name);
    int64_t crashes_ns = INT64_MAX;
    for (const int64_t length_ns : lengths) {
      if (length_ns > crashes_ns) continue;
      const model::TrialPlan plan{soak.table.With(one.Lasting(length_ns)), one.trial->trigger};
      const Trial* made = SweepIn(soak.table.Row(plan.setup.condition, plan.trigger), plan.trigger.length_ns);
      if (made == nullptr) {
        by_round.emplace(round, soak.Explore(plan, PriorityIn(round, is_blind)));
        break;
      }
      // A storm may crash a server, which is no finding under stress. So a milder one follows in the same round.
      if (made->outcome == model::Outcome::kDown)
        crashes_ns = length_ns;
      else
        round += 2;
    }
  }
  for (auto& [round, next] : by_round) wanted.push_back(std::move(next));
}

}  // namespace csnake::soak
