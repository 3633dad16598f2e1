#include "cli/committed.h"

#include <filesystem>
#include <set>
#include <utility>

#include "campaign/gating/basis.h"
#include "cli/known.h"
#include "config/soaks/find_event.h"
#include "runner/system/soak.h"

namespace csnake::cli {

namespace fs = std::filesystem;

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
      .stories = baseline.stories, .soaks = OutlinesOf(config), .conditional = campaign::GatesConditions(config)};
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
    auto guard = gate::GuardFromText(*text, "csnake-guards/" + file.filename().string());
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
  const auto known = ReadKnown(config, Use::kWrite);
  auto committed = known ? ReadCommitted(config, known->baseline) : std::unexpected(known.error());
  if (committed) return ScenarioFinder(*std::move(committed));
  sink.OnMessage(runner::Severity::kWarning,
                 "the guards and the outages of the baseline file are not repeated: " + committed.error().message);
  return {};
}

}  // namespace csnake::cli
