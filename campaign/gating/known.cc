#include "campaign/gating/known.h"

#include <algorithm>
#include <ctime>
#include <filesystem>
#include <span>

#include "campaign/strikes/strike_findings.h"
#include "config/input/limits.h"
#include "config/input/text.h"
#include "config/soaks/schedule.h"
#include "config/soaks/victims.h"
#include "gate/match/damage.h"
#include "runner/system/soak.h"
#include "soak/axes/capacity.h"
#include "soak/evidence/background.h"
#include "soak/evidence/trials.h"
#include "store/campaign/strikes.h"

namespace csnake::campaign {
namespace {

using model::Code;
using model::Fail;
using model::Result;

// "Nothing was tested" is an error, never a verdict.
Result<void> CheckTried(const store::Campaign& campaign, const gate::Tried& tried) {
  if (!tried.nothing()) return {};
  const auto workloads = campaign.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  if (!workloads->empty() && tried.tests.empty())
    return Fail(Code::kRedTests, "no test can take part: " + workloads->front().name + ": " +
                                     workloads->front().excluded + "; `csnake profile` lists them all");
  return Fail(Code::kNothingToTest,
              "the stored campaign has no injected fault and no finished trial yet; `csnake run` makes them");
}

Result<void> AddStrikes(const store::Campaign& campaign, const model::Catalogue& catalogue, gate::Tried& tried) {
  const auto strikes = store::ReadStrikes(campaign);
  if (!strikes) return std::unexpected(strikes.error());
  for (const model::StrikeResult& one : strikes->results) {
    const model::Trial trial{.setup = SetupOfStrike(one.strike), .trigger = TriggerOfStrike(catalogue, one.strike)};
    if (one.outcome == model::StrikeOutcome::kRecovered && !std::ranges::contains(strikes->again, one.strike))
      tried.survived.push_back(gate::RecoveryOf(catalogue, trial));
  }
  return {};
}

gate::RateCapacities RateCapacitiesOf(std::span<const model::Trial> trials) {
  std::set<model::SoakSetup> setups;
  for (const model::Trial& trial : trials)
    if (trial.setup.condition.rate > 0) setups.insert(AsConfigured(trial.setup));
  gate::RateCapacities rates;
  for (const model::SoakSetup& setup : setups)
    if (const soak::Capacity capacity = soak::CapacityOf(soak::Table(setup, trials)); !capacity.missing)
      rates[setup] = capacity.rate;
  return rates;
}

gate::Kills KillsOf(const config::Config& config) {
  gate::Kills kills;
  for (const config::Soak& soak : config.soaks)
    for (const config::SoakEvent& event : soak.events)
      if (config::Kills(event))
        for (const model::SoakSetup& setup : runner::SetupsOf(soak))
          kills.emplace(store::SoakKeyOf(setup), gate::TriggerKey{event.name});
  return kills;
}

Result<std::string> ReadIfThere(const std::string& path, size_t bytes_max) {
  auto text = input::ReadFile(path, bytes_max);
  if (text || text.error().code != Code::kNotFound) return text;
  if (std::error_code ignored; std::filesystem::is_symlink(path, ignored))
    return Fail(Code::kNotFound, path + " is a link to a file that does not exist; correct or remove the link");
  return "";
}

// A project has no such file before its first finding. A name that somebody typed may be a slip, though.
Result<void> CheckNamed(const config::Config& config, const std::string& key, const std::string& name,
                        const std::string& usual, Log log) {
  const auto origin = config.origins.find(key);
  const std::filesystem::path path = std::filesystem::path(config.root) / name;
  std::error_code error;
  if (origin == config.origins.end() || name == usual || std::filesystem::exists(path, error) || error) return {};
  const std::string what = key + ": " + path.string() + " does not exist";
  if (origin->second != config::Origin::kFile)
    return Fail(Code::kNotFound, what + "; correct the name, or name an empty file to begin with nothing");
  log("csnake: " + what + ", so it counts as empty\n");
  return {};
}

Result<gate::Baseline> ReadProjectBaseline(const config::Config& config) {
  const auto text = ReadBaselineText(config);
  if (!text) return std::unexpected(text.error());
  if (text->empty()) return gate::Baseline{};
  auto baseline = store::BaselineFromText(*text, config.gate.baseline);
  // `csnake baseline` has no flag for another file.
  const auto origin = config.origins.find("gate.baseline");
  if (!baseline && (origin == config.origins.end() || origin->second != config::Origin::kFlag))
    baseline.error().message +=
        ". Or remove the file and run `csnake baseline init`, which takes all findings of the stored campaign as known";
  return baseline;
}

}  // namespace

Result<Now> ReadNow(const store::Campaign& campaign, const config::Config& config, const gate::Wording& wording) {
  Now now;
  auto analysis = Analyze(campaign, config, {});
  if (!analysis) return std::unexpected(analysis.error());
  now.analysis = *std::move(analysis);
  const std::vector<model::Trial>& trials = now.analysis.soak_trials;
  auto tried = gate::ReadTried(campaign, trials, RateCapacitiesOf(trials));
  if (!tried) return std::unexpected(tried.error());
  now.tried = *std::move(tried);
  if (auto good = AddStrikes(campaign, now.analysis.catalogue, now.tried); !good) return std::unexpected(good.error());
  if (auto good = CheckTried(campaign, now.tried); !good && now.analysis.strikes == 0)
    return std::unexpected(good.error());
  now.cells = gate::CellsOf(now.analysis.catalogue, now.analysis.findings.survival);
  now.stories = gate::StoriesOf(now.analysis.catalogue, now.analysis.findings, wording);
  gate::RelateToDamage(now.tried.stayed, KillsOf(config), now.stories);
  return now;
}

Result<size_t> FindStory(const Now& now, const std::string& prefix) {
  if (!prefix.starts_with("d-")) return FindFinding(now.analysis, prefix);
  std::optional<size_t> found;
  const auto fits = [&](const std::string& id) { return id.starts_with(prefix); };
  for (size_t i = 0; i < now.stories.size(); ++i) {
    if (!fits(now.stories[i].id) && std::ranges::none_of(now.stories[i].former_ids, fits)) continue;
    if (found && now.stories[*found].id != now.stories[i].id)
      return Fail(Code::kInvalidArgument,
                  "several ids of permanent failures begin with `" + prefix + "`: give more of the id");
    if (!found) found = i;
  }
  if (found) return *found;
  return Fail(Code::kNotFound, "no id of a permanent failure begins with `" + prefix + "`; `csnake gate` lists them");
}

std::set<model::Fault> OrdinaryOf(const Analysis& analysis, const model::SoakSetup& setup) {
  std::set<model::Fault> ordinary = soak::BackgroundOf(soak::TrialsOf(analysis.soak_trials, setup)).failures;
  ordinary.merge(soak::BackgroundOf(soak::TrialsOf(analysis.soak_trials, AsConfigured(setup))).failures);
  return ordinary;
}

std::string BaselinePath(const config::Config& config) {
  return std::filesystem::path(config.root) / config.gate.baseline;
}
std::string TriagePath(const config::Config& config) { return std::filesystem::path(config.root) / config.gate.triage; }

Result<gate::Known> ReadKnown(const config::Config& config, Log log) {
  const config::Gate usual;
  auto good = CheckNamed(config, "gate.baseline", config.gate.baseline, usual.baseline, log);
  if (good) good = CheckNamed(config, "gate.triage", config.gate.triage, usual.triage, log);
  return good ? ReadKnown(config) : std::unexpected(good.error());
}

Result<gate::Known> ReadKnown(const config::Config& config) {
  auto baseline = ReadProjectBaseline(config);
  if (!baseline) return std::unexpected(baseline.error());
  const auto triage = ReadText(TriagePath(config));
  if (!triage) return std::unexpected(triage.error());
  auto decisions = DecisionsFor(*baseline, *triage, config.gate.triage);
  if (!decisions) return std::unexpected(decisions.error());
  return gate::Known{.baseline = *std::move(baseline), .decisions = *std::move(decisions)};
}

Result<std::string> ReadText(const std::string& path) { return ReadIfThere(path, input::kYamlBytesMax); }

Result<std::string> ReadBaselineText(const config::Config& config) {
  return ReadIfThere(BaselinePath(config), input::kJsonBytesMax);
}

Result<gate::Baseline> ReadBaseline(const std::string& path, const std::string& name) {
  const auto text = input::ReadFile(path, input::kJsonBytesMax);
  return text ? store::BaselineFromText(*text, name) : std::unexpected(text.error());
}

Result<std::vector<gate::Decision>> DecisionsFor(const gate::Baseline& baseline, std::string_view text,
                                                 const std::string& name) {
  std::vector<std::string> ids;
  ids.reserve(baseline.stories.size());
  for (const gate::Story& story : baseline.stories) ids.push_back(story.id);
  return store::DecisionsFromText(text, name, ids);
}

std::string Today() {
  const std::time_t now = std::time(nullptr);
  std::tm local{};
  localtime_r(&now, &local);
  char text[16];
  std::strftime(text, sizeof text, "%Y-%m-%d", &local);
  return text;
}

}  // namespace csnake::campaign
