#include "soak/search/recoveries.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <tuple>

#include "config/soaks/find_event.h"
#include "config/soaks/victims.h"
#include "model/disturb/stress.h"
#include "model/trials/equal_nodes.h"
#include "soak/judge/levels.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Trial;

constexpr double kSteadyShare = 0.5;  // Of a slowed device. Its backlog then drains within one length of the trigger.
// Real time begins with it. It outlasts time-outs of 30 s, and is confirmed within ten minutes.
constexpr int64_t kBriefRecoveryNs = 40 * kSecond;

// What one trigger has moved through one device.
struct Recovery {
  const Trial* trial = nullptr;
  model::ExtraWork work;
  const disturb::Stress* stress = nullptr;
  std::vector<model::Fault> victims = {};  // Each stands for a server, in the first of equal nodes.
  bool restarts = false;                   // They read their own data again.

  // The cost with which it takes `length_ns`, or the highest that the device and the steady load allow.
  model::Condition Lasting(int64_t length_ns) const {
    const double wanted_ns = static_cast<double>(length_ns) / work.iterations;
    const double most_ns =
        std::min(static_cast<double>(stress->most_ns), work.usual > 0 ? kSteadyShare * kSecond / work.usual : INFINITY);
    return {.slowed = work.fault,
            .cost_ns = RoundLevel(std::min(wanted_ns, most_ns)),
            .recovery_ns = wanted_ns <= most_ns ? length_ns : RoundLevel(most_ns * work.iterations)};
  }

  model::TrialPlan Plan(const Table& table, int64_t length_ns) const {
    return {table.With(Lasting(length_ns)), trial->trigger};
  }

  // A mere backlog comes after nearly every trigger, and seldom has a timeout.
  bool IsBacklog() const {
    return work.iterations * kSecond < kMoved * work.usual * static_cast<double>(trial->trigger.length_ns);
  }

  bool IsLike(const Recovery& other) const {
    const auto [less, more] = std::minmax(work.iterations, other.work.iterations);
    return work.fault == other.work.fault && victims == other.victims && restarts == other.restarts &&
           more < kTippingRatio * less;
  }
};

// Whether a joint stress, or one of all servers, would slow little more than a narrower stress does.
bool IsNeedlesslyWide(const Recovery& wide, bool has_peers) {
  const auto is_inside = [&](const model::ExtraWork& work) {
    const disturb::Stress* stress = disturb::StressOf(work.fault.site);
    return stress != nullptr && std::ranges::count(wide.stress->parts, stress) > 0 &&
           work.fault == model::SiblingOf(wide.work.fault.site, stress->activity) &&
           kTippingRatio * work.iterations > wide.work.iterations;
  };
  const auto has_it_too = [&](const model::ExtraWork& work) {
    return work.fault != wide.work.fault && disturb::StressOf(work.fault.site) == wide.stress;
  };
  return std::ranges::any_of(wide.trial->extra, is_inside) ||
         (!has_peers && disturb::IsOfAllServers(wide.work.fault.site) &&
          std::ranges::count_if(wide.trial->extra, has_it_too) == 1);
}

// Each once. The first trigger that has shown a recovery stands for the others, so that a further trial changes no plan.
// The required set comes first, because every campaign has its triggers.
std::vector<Recovery> RecoveriesOf(const Searched& soak, int64_t length_ns) {
  Trials trials = RecoveriesAsConfigured(soak.table);
  std::ranges::sort(trials, {}, [&](const Trial* one) {
    return std::pair(soak.subject.IsSearched(one->trigger), one->made_ns + one->real_ns);
  });
  const bool has_peers = std::ranges::any_of(soak.subject.survey.reached, [&](const Reached& reached) {
    return InFirstNode(soak.catalogue, reached.trigger.fault) != reached.trigger.fault;
  });
  std::vector<Recovery> all;
  for (const Trial* trial : trials)
    for (const model::ExtraWork& work : trial->extra) {
      Recovery one{trial, work, disturb::StressOf(work.fault.site)};
      if (!soak.MaySlow(work.fault) || !one.stress->adds_up || work.iterations < kLacks ||
          IsNeedlesslyWide(one, has_peers) || one.Lasting(length_ns).recovery_ns < kStallNs.front())
        continue;
      if (const config::SoakEvent* event = soak.subject.FindEvent(trial->trigger.event)) {
        if ((event->automatic && !event->faults.empty()) || soak.subject.IsRare(trial->trigger)) continue;
        one.restarts = config::KindOf(*event).fate == disturb::Fate::kRestarts;
        for (const std::string& victim : event->victims)
          one.victims.push_back(InFirstNode(soak.catalogue, model::FaultOf(model::Activity::kConnect, victim)));
      }
      if (std::ranges::none_of(all, [&](const Recovery& other) { return one.IsLike(other); })) all.push_back(one);
    }
  // The hardest case outlasts the timeouts, is more than a backlog, and slows the most servers and devices.
  std::ranges::stable_sort(all, {}, [&](const Recovery& one) {
    return std::tuple(2 * one.Lasting(length_ns).recovery_ns < length_ns, one.IsBacklog(),
                      !disturb::IsOfAllServers(one.work.fault.site), one.stress->parts.empty(),
                      model::HashMix(soak.options.seed, one.work.fault.site.value));
  });
  return all;
}

// A repeat that has recovered stands for a first trial that only seemed to stay down.
const Trial* MadeOf(const Searched& soak, const model::TrialPlan& plan) {
  const Trials& row = soak.table.Row(plan.setup.condition, plan.trigger);
  const Trial* const first = SweepIn(row, plan.trigger.length_ns);
  const auto repeat =
      std::ranges::find_if(row, [&](const Trial* one) { return first != nullptr && Overrules(*one, *first); });
  return repeat != row.end() ? *repeat : first;
}

// A second fault during a recovery meets a system that has little room left.
void WantSecondStrike(const Searched& soak, const Trial& slow, Priority priority, std::vector<Wanted>& wanted) {
  const config::SoakEvent* event = soak.subject.FindEvent(config::DoubleOf(slow.trigger.event));
  if (event == nullptr || slow.outcome != model::Outcome::kRecovered || slow.recovery_ns <= config::kSecondStrikeNs)
    return;
  const model::TrialPlan plan{slow.setup, {.event = event->name, .length_ns = event->length_ns}};
  if (MadeOf(soak, plan) == nullptr) wanted.push_back(soak.Explore(plan, priority));
}

// Where a device cannot be slowed any further, only more data lengthens the recovery.
void WantMoreData(const Searched& soak, const Trial& slowest, Priority priority, std::vector<Wanted>& wanted) {
  if (!soak.subject.May("scales") || soak.subject.scales.empty()) return;
  model::TrialPlan plan{slowest.setup, slowest.trigger};
  model::Condition& condition = plan.setup.condition;
  for (const auto& [name, today] : soak.subject.scales) condition.scales[name] = kRounds * today;
  condition.recovery_ns *= kRounds;
  if (MadeOf(soak, plan) == nullptr) wanted.push_back(soak.Explore(plan, priority));
}

// The step with the timeout may be a small part of a recovery, so one that merely took longer is slowed further. A shorter
// length comes last, or at once after a crash, which is no finding under stress.
void WantFurther(const Searched& soak, const Recovery& one, int64_t first_ns, Priority priority,
                 std::vector<Wanted>& wanted) {
  const auto want = [&](int64_t length_ns, Priority own) {
    const model::TrialPlan plan = one.Plan(soak.table, length_ns);
    if (MadeOf(soak, plan) == nullptr) wanted.push_back(soak.Explore(plan, own));
  };
  const Trial* const first = MadeOf(soak, one.Plan(soak.table, first_ns));
  if (first == nullptr) return;
  const Priority later = priority <= Priority::kNext ? Priority::kLikely : Priority::kRest;
  const bool has_recovered = first->outcome == model::Outcome::kRecovered;
  const bool took_longer = has_recovered && first->recovery_ns > 2 * (one.trial->recovery_ns + kQuietNs);
  if (has_recovered) want(kRounds * first_ns, took_longer ? later : Priority::kRest);
  if (took_longer && one.Lasting(kRounds * first_ns).recovery_ns < 2 * first_ns)
    WantMoreData(soak, *first, later, wanted);
  WantSecondStrike(soak, *first, later, wanted);
  if (kBriefRecoveryNs < first_ns)
    want(kBriefRecoveryNs, first->outcome == model::Outcome::kDown ? priority : Priority::kRest);
}

}  // namespace

// Each recovery has one hardest case for each kind of device. A backlog counts only for the data that it moves. With hooks a
// cost in a loop tells more, because it names the work.
void WantSlowRecoveries(const Searched& soak, std::vector<Wanted>& wanted) {
  const int64_t usual_ns = LongPauseNs(soak.subject.longest_timeout_ns);
  const int64_t first_ns = soak.clock() == model::Clock::kReal ? std::min(usual_ns, kBriefRecoveryNs) : usual_ns;
  std::set<std::tuple<std::vector<model::Fault>, bool, const disturb::Stress*>> served;
  std::vector<Wanted> further;
  for (const Recovery& one : RecoveriesOf(soak, first_ns)) {
    const bool is_hardest = (!one.IsBacklog() || one.stress->unit == disturb::Stress::Unit::kSpeed) &&
                            served.emplace(one.victims, one.restarts, one.stress).second;
    const bool is_blind = soak.subject.LacksHooks(model::OwnerOf(soak.catalogue, one.work.fault.site).name);
    const Priority priority = is_blind ? (is_hardest ? Priority::kNext : Priority::kLikely)
                                       : (is_hardest ? Priority::kLikely : Priority::kRest);
    if (MadeOf(soak, one.Plan(soak.table, first_ns)) == nullptr)
      wanted.push_back(soak.Explore(one.Plan(soak.table, first_ns), priority));
    WantFurther(soak, one, first_ns, priority, further);
  }
  for (const Trial* trial : RecoveriesAsConfigured(soak.table))
    if (IsChosen(trial->trigger, soak.options)) WantSecondStrike(soak, *trial, Priority::kLikely, further);
  wanted.insert(wanted.end(), further.begin(), further.end());
}

}  // namespace csnake::soak
