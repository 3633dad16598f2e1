// tests/bench/soak_map.cc — which planted cycles can the soak `ordinary` reach, when their loops are known?
//
//   soak_map PLAIN REPAIRED [CYCLE...] > map.yml        both are folders of a target that was built with the wrappers
//
// It tries three rates, the cycle's own stall at two lengths, each restart, and costs from overload downwards. It stops at
// the first scenario that stays down with the cycle's own time-out or limit. As for a finding, that outage has to outlast a
// long watch, and a control has to stay healthy for just as long.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cstdlib>
#include <map>
#include <memory>
#include <optional>
#include <ranges>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "config/config.h"
#include "config/soaks/victims.h"
#include "report/score/truth.h"
#include "runner/tests/project.h"
#include "soak/evidence/confirm.h"
#include "soak/evidence/trials.h"
#include "soak/judge/judge.h"
#include "soak/judge/levels.h"
#include "soak/run/real_world.h"
#include "soak/run/recorder.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Fault;
using model::Outcome;
using model::Trial;
using model::TrialPlan;
using model::TrialRole;
using model::Trigger;

constexpr std::array<double, 3> kDivisors = {1, 6, 30};
constexpr std::array<int64_t, 2> kLengthsNs = {8 * kSecond, 32 * kSecond};
constexpr std::array<double, 5> kShares = {1.25, 1, 0.8, 0.6, 0.4};  // Of the capacity that a ramp has shown.

template <typename T>
T Must(model::Result<T> result) {
  if (result) return *std::move(result);
  fmt::print(stderr, "soak_map: {}\n", result.error().message);
  std::quick_exit(2);
}

struct Quiet final : runner::ProgressSink {
  void OnProgress(const runner::Progress& /*progress*/) override {}
  void OnMessage(runner::Severity /*severity*/, const std::string& /*text*/) override {}
};

runner::Project ProjectOf(const config::Config& config) {
  runner::Project project;
  Quiet quiet;
  const auto good = runner::AddPrograms(config, project, quiet);
  return Must<runner::Project>(good ? model::Result<runner::Project>(project) : std::unexpected(good.error()));
}

// One build of a target, in which trials are made.
class Build {
 public:
  explicit Build(const std::string& folder)
      : config_(Must(config::Load({.directory = folder, .file = {}, .flags = {}, .environment = {}}))),
        sites_(config_.root, ProjectOf(config_)),
        directories_(Must(runner::RunDirectories::Make())),
        world_(RealWorld(config_, sites_, *directories_, stop_)),
        recorder_(config_, world_, healthy_, stop_),
        survey_(Must(recorder_.TakeSurvey(setup_, model::Clock::kSimulated))) {}

  const config::Soak& soak() const { return *std::ranges::find(config_.soaks, setup_.name, &config::Soak::name); }
  const Survey& survey() const { return survey_; }
  void EndSystem() { recorder_.EndSystem(); }

  Trial Make(const model::Condition& condition, const Trigger& trigger, TrialRole role = TrialRole::kSweep) {
    return Make({{setup_.name, {}, condition}, trigger, role, {}, 0, survey_.clock});
  }

  Trial Make(const TrialPlan& plan) {
    Trial trial = Judge(Must(recorder_.Record(plan)));
    std::string failures;
    for (const Fault& fault : trial.failures) failures += " " + NameOf(fault);
    fmt::print(stderr, "  {} {}: {} after {} s, health {:.0f}{}\n", ToName(plan.role),
               Told(plan.setup.condition, plan.trigger), ToName(trial.outcome), trial.watched_ns / kSecond,
               trial.health ? trial.health->after : 0, failures);
    return trial;
  }

  std::vector<Fault> FaultsAt(const std::set<score::Place>& places, bool loops) const {
    std::vector<Fault> faults;
    for (const auto& [id, site] : sites_.Now()->sites)
      if (places.contains({site.file, site.line}) && site.excluded.empty() &&
          (site.kind == model::Kind::kDelay) == loops)
        faults.push_back({id, site.kind, 0});
    return faults;
  }

  std::string NameOf(const Fault& fault) const {
    const model::Site* site = sites_.Now()->Find(fault.site);
    return site == nullptr ? "?" : fmt::format("{}:{}", site->file, site->line);
  }

  std::string Told(const model::Condition& condition, const Trigger& trigger) const {
    return fmt::format("rate: {}, loop: \"{}\", cost_ms: {}, trigger: \"{}\", length_s: {}",
                       condition.rate > 0 ? static_cast<double>(condition.rate) : soak().rate,
                       condition.slowed ? NameOf(*condition.slowed) : "",
                       static_cast<double>(condition.cost_ns) / kMillisecond,
                       trigger.fault ? "stall " + NameOf(*trigger.fault) : trigger.event, trigger.length_ns / kSecond);
  }

 private:
  const model::SoakSetup setup_{"ordinary", {}};
  std::atomic<int> stop_ = 0;
  config::Config config_;
  Sites sites_;
  std::unique_ptr<runner::RunDirectories> directories_;
  World world_;
  Healthy healthy_;
  Recorder recorder_;
  Survey survey_;
};

class Mapper {
 public:
  Mapper(Build& build, const score::Entry& cycle) : build_(build) {
    for (const score::Hop& hop : cycle.hops) {
      for (const auto* places : {&hop.places, &hop.work})
        if (hop.kind == model::Kind::kDelay)
          std::ranges::copy(build.FaultsAt(*places, true), std::back_inserter(loops_));
      std::ranges::copy(build.FaultsAt(hop.limits, false), std::back_inserter(limits_));
    }
  }

  std::optional<Trial> Search() {
    for (const Fault& loop : loops_) {
      const auto reached = std::ranges::find(build_.survey().reached, std::optional(loop),
                                             [](const Reached& one) { return one.trigger.fault; });
      if (auto found = reached == build_.survey().reached.end() ? OfRecovery(loop) : OfBusyLoop(reached->trigger))
        return found;
    }
    return std::nullopt;
  }

  bool Shows(const Trial& trial) const {
    return trial.outcome == Outcome::kStayed && std::ranges::any_of(trial.failures, [&](const Fault& fault) {
             return std::ranges::count(limits_, fault.site, &Fault::site) > 0;
           });
  }

 private:
  bool Lasts(const Trial& seen) {
    const Rule rule{.stays = 1, .controls = 1, .is_backed = true, .clock = seen.clock, .needs_horizon = true};
    const Asked asked =
        Must(Ask(seen.setup, seen.trigger, rule, [&](const TrialPlan& plan) { return build_.Make(plan); }));
    return asked.answer == Answer::kConfirmed && Shows(asked.last);
  }

  std::vector<Trigger> Restarts() const {
    std::vector<Trigger> restarts;
    for (const config::SoakEvent& event : build_.soak().events)
      if (!config::KindOf(event).HasLength()) restarts.push_back({.event = event.name});
    return restarts;
  }

  std::optional<Trial> Descend(model::Condition condition, double capacity_ns, const Trigger& trigger) {
    std::vector<Trial> stayed;
    for (const double share : kShares) {
      condition.cost_ns = RoundLevel(share * capacity_ns);
      Trial trial = build_.Make(condition, trigger);
      if (trial.outcome == Outcome::kRecovered) break;
      if (Shows(trial)) stayed.push_back(std::move(trial));
    }
    // The lowest cost may be a slow recovery, and the next is the last at which a control is likely to stay healthy.
    for (const Trial& trial : stayed | std::views::reverse | std::views::take(2))
      if (Lasts(trial)) return trial;
    return std::nullopt;
  }

  std::optional<Trial> OfBusyLoop(const Trigger& stall) {
    std::map<int64_t, double> capacities_ns;
    for (const int64_t length_ns : kLengthsNs)
      for (const double divisor : kDivisors) {
        const int64_t rate = divisor > 1 ? RoundLevel(std::max(kLeastRate, build_.soak().rate / divisor)) : 0;
        if (!capacities_ns.contains(rate)) {
          const Trial ramp = build_.Make({.rate = rate}, {.fault = stall.fault}, TrialRole::kCapacity);
          capacities_ns[rate] = ramp.borne ? static_cast<double>(ramp.borne->cost_ns) : 0;
        }
        std::vector<Trigger> triggers = length_ns == kLengthsNs[0] && rate == 0 ? Restarts() : std::vector<Trigger>();
        triggers.insert(triggers.begin(), WithLength(stall, length_ns));
        for (const Trigger& trigger : triggers)
          if (auto found = capacities_ns[rate] > 0
                               ? Descend({.rate = rate, .slowed = stall.fault}, capacities_ns[rate], trigger)
                               : std::nullopt)
            return found;
      }
    return std::nullopt;
  }

  // Any trigger that makes the loop run will do, and the cost stretches that run to each length.
  std::optional<Trial> OfRecovery(const Fault& loop) {
    std::vector<Trigger> triggers = Restarts();
    std::set<std::set<size_t>> roles;
    for (const Reached& one : build_.survey().reached)
      if (one.roles.size() == 1 && roles.insert(one.roles).second)
        triggers.push_back(WithLength(one.trigger, 2 * kLengthsNs[0]));
    for (const Trigger& trigger : triggers) {
      const Trial plain = build_.Make({}, trigger);
      const auto work = std::ranges::find(plain.extra, loop, &model::ExtraWork::fault);
      if (work == plain.extra.end()) continue;
      for (const int64_t length_ns : {kLengthsNs[0], kLengthsNs[1], 4 * kLengthsNs[1]}) {
        Trial trial = build_.Make({.slowed = loop,
                                   .cost_ns = RoundLevel(static_cast<double>(length_ns) / work->iterations),
                                   .recovery_ns = std::min(length_ns, kLengthsNs[1])},
                                  trigger);
        if (Shows(trial) && Lasts(trial)) return trial;
      }
    }
    return std::nullopt;
  }

  Build& build_;
  std::vector<Fault> loops_;
  std::vector<Fault> limits_;
};

int Map(const std::vector<std::string>& words) {
  const std::vector<score::Entry> truth = Must(score::ReadTruth(words[0] + "/truth.yml", words[0]));
  for (const std::string& id : std::span(words).subspan(2))
    if (std::ranges::count(truth, id, &score::Entry::id) == 0) {
      fmt::print(stderr, "soak_map: {}/truth.yml has no cycle named {}\n", words[0], id);
      return 2;
    }
  Build plain(words[0]);
  plain.EndSystem();
  Build repaired(words[1]);
  for (const score::Entry& cycle : truth) {
    if (cycle.role != score::Role::kPlanted || (words.size() > 2 && std::ranges::count(words, cycle.id) == 0)) continue;
    fmt::print(stderr, "{}\n", cycle.id);
    repaired.EndSystem();
    Mapper mapper(plain, cycle);
    if (const std::optional<Trial> found = mapper.Search()) {
      const model::Condition& condition = found->setup.condition;
      const Trial fixed = repaired.Make(condition, found->trigger, TrialRole::kLongWatch);
      const bool has_verdict = fixed.outcome == Outcome::kRecovered || fixed.outcome == Outcome::kStayed;
      fmt::print("{}: {{{}, repaired: {}}}\n", cycle.id, plain.Told(condition, found->trigger),
                 !has_verdict                                  ? ToName(fixed.outcome)
                 : mapper.Shows(fixed) || HasLostHealth(fixed) ? "stays down"
                                                               : "recovers");
    } else {
      fmt::print("{}: not reached\n", cycle.id);
    }
    static_cast<void>(std::fflush(stdout));
  }
  return 0;
}

}  // namespace
}  // namespace csnake::soak

int main(int count, char** arguments) {
  if (count >= 3) return csnake::soak::Map({arguments + 1, arguments + count});
  fmt::print(stderr, "usage: soak_map PLAIN REPAIRED [CYCLE...]\n");
  return 2;
}
