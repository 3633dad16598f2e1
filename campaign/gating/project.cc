#include "campaign/gating/project.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "campaign/gating/basis.h"
#include "campaign/gating/known.h"
#include "config/soaks/find_event.h"
#include "config/soaks/recovery.h"
#include "config/soaks/schedule.h"
#include "config/soaks/victims.h"
#include "gate/rules/bounds.h"
#include "model/runs/activity.h"
#include "runner/system/soak.h"
#include "soak/evidence/confirm.h"
#include "soak/obstacles.h"

namespace csnake::campaign {
namespace {

namespace fs = std::filesystem;

// An event beyond the required set has its bounds once it has been tried.
std::vector<gate::Bound> BoundsOf(const config::Soak& soak, const model::SoakSetup& setup,
                                  std::span<const model::Trial> trials) {
  std::vector<gate::Bound> bounds;
  for (const config::SoakEvent& event : config::AllEventsOf(soak)) {
    const auto has_result = [&](const model::Trial& trial) {
      return trial.setup == setup && trial.trigger.event == event.name && model::IsBack(trial.outcome);
    };
    if (config::IsSearched(soak, {.event = event.name}) && std::ranges::none_of(trials, has_result)) continue;
    const auto add = [&](gate::Bound::Kind kind, int64_t own_ns, int64_t soaks_ns) {
      bounds.push_back({setup, event.name, kind, own_ns > 0 ? own_ns : soaks_ns});
    };
    // The soak's bound is that of one fault, and a trial adds up the downtime of all faults of its event.
    int64_t faults = event.repeat * std::ssize(config::FaultsOf(event));
    // It does not promise a service while an automatic event has stopped all servers.
    if (event.automatic) faults *= config::StopsAllServers(soak, event) ? 0 : std::ssize(config::TurnsOf(soak, event));
    add(gate::Bound::Kind::kUnavailable, event.recovery.unavailable_ns, faults * soak.recovery.unavailable_ns);
    if (config::MeasuresBack(soak, event)) add(gate::Bound::Kind::kBack, event.recovery.back_ns, soak.recovery.back_ns);
  }
  return bounds;
}

}  // namespace

bool HasBounds(const config::Config& config) {
  return std::ranges::any_of(config.soaks, [](const config::Soak& soak) {
    return std::ranges::any_of(BoundsOf(soak, {}, {}), &gate::Bound::most_ns);
  });
}

void CheckBounds(const config::Config& config, std::span<const model::Trial> trials, const gate::Rules& rules,
                 gate::Judgement& judgement) {
  for (const config::Soak& soak : config.soaks) {
    std::string unmeasured;
    for (const config::SoakEvent& event : soak.events)
      if (soak.recovery.back_ns > 0 && !config::MeasuresBack(soak, event) && !config::Kills(event))
        unmeasured += (unmeasured.empty() ? "" : ", ") + event.name;
    for (const model::SoakSetup& setup : runner::SetupsOf(soak)) {
      for (const gate::Bound& bound : BoundsOf(soak, setup, trials)) gate::CheckBound(bound, trials, rules, judgement);
      if (!unmeasured.empty())
        gate::AddLimit(setup, "without `signals`, recovery.back does not apply to these events: " + unmeasured,
                       judgement);
    }
  }
}

void AdviseLimits(const config::Config& config, gate::Judgement& judgement) {
  std::set<std::string> notes;
  for (const gate::Finding& finding : judgement.findings) {
    if (!finding.fatal || !finding.story.margin) continue;
    const auto soak = std::ranges::find(config.soaks, finding.story.margin->soak.name, &config::Soak::name);
    const config::SoakEvent* event =
        soak == config.soaks.end() ? nullptr : config::FindEvent(*soak, finding.story.margin->trigger.event);
    if (event != nullptr && event->automatic && config::KindOf(*event).is_rare)
      notes.insert(
          fmt::format("if the system is documented to need an operator after this fault, add to the soak {}: limits: "
                      "{{{}: \"WHY\"}}",
                      soak->name, event->name));
  }
  judgement.notes.append_range(notes);
}

gate::Overruns OverrunsOf(const config::Config& config, std::span<const model::Trial> trials) {
  gate::Overruns overruns;
  for (const config::Soak& soak : config.soaks)
    for (const model::SoakSetup& setup : runner::SetupsOf(soak))
      for (const gate::Bound& bound : BoundsOf(soak, setup, trials))
        std::ranges::move(gate::OverrunsOf(bound, trials), std::back_inserter(overruns));
  return overruns;
}

std::vector<gate::SoakOutline> OutlinesOf(const config::Config& config) {
  std::vector<gate::SoakOutline> soaks;
  for (const config::Soak& soak : config.soaks)
    for (model::SoakSetup& setup : runner::SetupsOf(soak)) {
      soaks.push_back({.setup = std::move(setup), .has_rate = soak.rate > 0, .scales = soak.scales});
      for (const auto& events : {config::AllEventsOf(soak), soak.double_events})
        for (const config::SoakEvent& event : events) {
          soaks.back().events.insert(event.name);
          if (event.length_ns > 0) soaks.back().fixed.insert(event.name);
        }
    }
  return soaks;
}

model::Result<gate::Committed> ReadCommitted(const config::Config& config, const gate::Baseline& baseline) {
  gate::Committed committed{
      .stories = baseline.stories, .soaks = OutlinesOf(config), .conditional = GatesConditions(config)};
  std::set<fs::path> files;
  std::error_code error;
  for (fs::directory_iterator at(fs::path(config.root) / "csnake-guards", error); !error && at != fs::end(at);
       at.increment(error))
    if (at->path().extension() == ".yml" || at->path().extension() == ".yaml") files.insert(at->path());
  if (error && error != std::errc::no_such_file_or_directory)
    return model::Fail(model::Code::kUnavailable, "cannot list csnake-guards: " + error.message());
  for (const fs::path& file : files) {
    const auto text = ReadText(file);
    if (!text) return std::unexpected(text.error());
    auto guard = store::GuardFromText(*text, "csnake-guards/" + file.filename().string());
    if (!guard) return std::unexpected(guard.error());
    committed.guards.push_back(*std::move(guard));
  }
  return committed;
}

soak::FindScenarios ScenarioFinder(gate::Committed committed) {
  return [committed = std::move(committed)](const model::Catalogue& catalogue) {
    return gate::ScenariosOf(committed, catalogue).possible;
  };
}

soak::FindScenarios ScenarioFinder(const config::Config& config, runner::ProgressSink& sink) {
  if (config.soaks.empty()) return {};
  const auto known = ReadKnown(config);
  auto committed = known ? ReadCommitted(config, known->baseline) : std::unexpected(known.error());
  if (committed) return ScenarioFinder(*std::move(committed));
  sink.OnMessage(runner::Severity::kWarning,
                 "the guards and the outages of the baseline file are not repeated: " + committed.error().message);
  return {};
}

std::vector<std::string> StressGaps(const config::Config& config, const model::Basis& basis) {
  std::set<std::string> gaps;
  for (const model::SoakBasis& one : basis.soaks) {
    const config::Soak& entry = *std::ranges::find(config.soaks, one.setup.name, &config::Soak::name);
    if (!entry.names_conditions) continue;
    for (const config::Server& server : entry.servers)
      for (const disturb::Stress* stress : disturb::AllStresses())
        if (const std::string why = soak::WhyNoStress(*stress, server.name, entry.conditions, one.obstacles);
            stress->NeedsRelay(true) && !why.empty() &&
            !soak::IsSwitchedOff(*stress, server.name, entry.conditions, one.obstacles))
          gaps.insert(fmt::format(
              "{} has `{}` among its conditions, which could not be tried: {}", ToText(store::SoakKeyOf(one.setup)),
              disturb::ConditionsOf(FaultOf(stress->activity, server.name).site, true).front(), why));
  }
  return {gaps.begin(), gaps.end()};
}

model::Trigger TriggerToRepeat(const config::Config& config, const model::Confirmation& outage) {
  const auto entry = std::ranges::find(config.soaks, outage.setup.name, &config::Soak::name);
  const config::SoakEvent* event = entry == config.soaks.end() ? nullptr : FindEvent(*entry, outage.trigger.event);
  return event != nullptr && event->length_ns > 0 ? outage.trigger : soak::WellBeyondEdge(outage.trigger);
}

}  // namespace csnake::campaign
