#include "soak/search/recoveries.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>

#include "config/victims.h"
#include "disturb/stress.h"
#include "model/peers.h"
#include "soak/judge/levels.h"
#include "soak/obstacles.h"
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
  double weight = 1;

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

void Weigh(const model::Catalogue& catalogue, const Subject& subject, int64_t longest_ns, Recovery& one) {
  const model::Fault& device = one.work.fault;
  const bool is_blind = subject.LacksHooks(model::OwnerOf(catalogue, device.site).name);
  bool is_victim = false, has_peers = false;
  if (const config::SoakEvent* event = EventOf(subject, one.trial->trigger)) {
    one.restarts = config::KindOf(*event).fate == disturb::Fate::kRestarts;
    for (const std::string& victim : event->victims) {
      is_victim = is_victim || device == model::FaultOf(one.stress->activity, victim);
      one.victims.push_back(InFirstPeer(catalogue, model::FaultOf(one.stress->activity, victim)));
    }
  }
  for (const Reached& reached : subject.survey.reached)
    has_peers = has_peers || InFirstPeer(catalogue, reached.trigger.fault) != reached.trigger.fault;
  // Chance decides which of equal members serves a recovery, so all are slowed at once. Otherwise one server tells more.
  if (disturb::IsOfAllServers(device.site) ? !has_peers : has_peers && !is_victim) one.weight *= kLetDown;
  // Somebody waits for what a server does for another, but nobody for what it does by itself while it starts.
  if (is_victim && one.stress->way != disturb::Stress::Way::kRelay) one.weight *= one.restarts ? kLetDown : 1 / kMoved;
  // A mere backlog comes after nearly every trigger, and seldom has a time-out.
  if (one.work.iterations * kSecond < kMoved * one.work.usual * static_cast<double>(one.trial->trigger.length_ns))
    one.weight *= is_blind ? 1 / kMoved : kUnlikely * kUnlikely;
  if (!is_blind) one.weight *= kUnlikely;  // A cost in a loop names the work.
  one.weight *= std::sqrt(std::min(1.0, one.work.iterations / kBulk)) *
                static_cast<double>(one.Lasting(longest_ns).recovery_ns) / static_cast<double>(longest_ns);
}

// Each once, the most promising first. The first trigger that has shown it stands for the others, so that a further trial
// changes no plan. But a gate counts only what csnake.yml asks for.
std::vector<Recovery> RecoveriesOf(const model::Catalogue& catalogue, const Subject& subject, const Table& table,
                                   const SweepOptions& options, int64_t longest_ns) {
  Trials trials;
  for (const auto& [key, row] : table.rows())
    if (key.first.IsNone() && key.second.IsFromOutside()) trials.insert(trials.end(), row.begin(), row.end());
  std::ranges::sort(trials, {}, [](const Trial* one) { return std::pair(one->unasked, one->made_ns + one->real_ns); });
  std::vector<Recovery> all;
  for (const Trial* trial : trials)
    for (const model::ExtraWork& work : trial->extra) {
      Recovery one{trial, work, disturb::StressOf(work.fault.site)};
      if (one.stress == nullptr || !one.stress->adds_up || work.iterations < kLacks || IsOfOnePart(one) ||
          one.Lasting(longest_ns).recovery_ns < kStallNs.front() || !IsChosen({.fault = work.fault}, options))
        continue;
      const std::string_view server = model::OwnerOf(catalogue, work.fault.site).name;
      if (!WhyNoStress(*one.stress, server, subject.conditions, subject.survey.obstacles).empty()) continue;
      Weigh(catalogue, subject, longest_ns, one);
      if (std::ranges::none_of(all, [&](const Recovery& other) { return one.IsLike(other); })) all.push_back(one);
    }
  std::ranges::stable_sort(all, std::greater(), &Recovery::weight);
  return all;
}

}  // namespace

void WantSlowRecoveries(const model::Catalogue& catalogue, const Subject& subject, const Table& table,
                        const SweepOptions& options, std::vector<Wanted>& wanted) {
  // The hardest case may end in a clean failure, or the step that has the time-out may be a small part of the work.
  const int64_t usual_ns = LongPauseNs(subject.longest_timeout_ns), brief_ns = std::min(usual_ns, kBriefRecoveryNs);
  const auto lengths = subject.survey.clock == model::Clock::kReal
                           ? std::vector{brief_ns, usual_ns}
                           : std::vector{usual_ns, kRounds * usual_ns, brief_ns};
  std::map<model::Fault, int> of_device;
  for (const Recovery& one : RecoveriesOf(catalogue, subject, table, options, lengths.front())) {
    double score = kMoved * one.weight / ++of_device[InFirstPeer(catalogue, one.work.fault)];
    int64_t crashes_ns = INT64_MAX;
    for (const int64_t length_ns : lengths) {
      if (length_ns > crashes_ns) continue;
      const model::TrialPlan plan{
          .setup = table.With(one.Lasting(length_ns)), .trigger = one.trial->trigger, .clock = subject.survey.clock};
      const Trial* made = SweepIn(table.Row(plan.setup.condition, plan.trigger), plan.trigger.length_ns);
      if (made == nullptr) {
        wanted.push_back({.plan = plan, .promise = PromiseFor(score, plan, options.seed), .is_conditional = true});
        break;
      }
      // A storm may crash a server, which is no finding under stress. A milder one is as promising as this was.
      if (made->outcome == model::Outcome::kDown)
        crashes_ns = length_ns;
      else
        score *= kUnlikely;
    }
  }
}

}  // namespace csnake::soak
