#include "campaign/gating/previous.h"

#include <filesystem>
#include <string>
#include <system_error>
#include <utility>

#include "campaign/gating/basis.h"
#include "campaign/gating/known.h"
#include "campaign/soaks/soak_campaign.h"
#include "config/soaks/builds.h"
#include "config/soaks/schedule.h"
#include "config/soaks/victims.h"

namespace csnake::campaign {
namespace {

// A change of the build has no time to compare with.
config::Config OfPreviousBuild(config::Config config) {
  const auto switches = [](const config::SoakEvent& event) {
    return std::ranges::any_of(config::FaultsOf(event),
                               [](const auto& one) { return config::KindOf(one).SwitchesBuild(); });
  };
  config.tests.clear();
  config.programs.clear();
  std::erase_if(config.soaks, [](const config::Soak& soak) { return soak.other_build.empty(); });
  for (config::Soak& soak : config.soaks) {
    soak = config::WithOtherBuild(std::move(soak));
    std::erase_if(soak.events, switches);
  }
  return config;
}

std::string FolderOf(const config::Config& config) { return config.root + "/.csnake/previous"; }

model::Result<void> Measure(const config::Config& config, const Workplace& place, const SoakOptions& options) {
  std::error_code error;  // The store says why it cannot be opened.
  std::filesystem::create_directories(FolderOf(config), error);
  const auto campaign = store::Campaign::Open(FolderOf(config), store::OpenMode::kFresh);
  if (!campaign) return std::unexpected(campaign.error());
  const auto report = RunSoaks(config, options, **campaign, place.sink, place.stop);
  if (!report) return model::Fail(report.error().code, "the previous build: " + report.error().message);
  if (report->interrupted) return model::Fail(model::Code::kInterrupted, "interrupted before the verdict");
  const auto basis = ReadBasis(config, **campaign, {}, options.session.sweep.shard);
  if (!basis) return std::unexpected(basis.error());
  for (const model::SoakBasis& soak : basis->soaks)
    if (!soak.required.begun || soak.required.open > 0)
      return model::Fail(model::Code::kUnavailable,
                         "the previous build did not complete its required trials in half of the budget; raise it");
  return {};
}

}  // namespace

model::Result<void> MeasurePreviousBuild(const Workplace& place, int64_t budget_ns, const model::Shard& shard) {
  const config::Config config = OfPreviousBuild(place.config);
  if (config.soaks.empty())
    return model::Fail(model::Code::kInvalidArgument,
                       "no soak names a previous build; give it builds: {current: FOLDER, previous: FOLDER}");
  place.sink.OnMessage(runner::Severity::kNote, "the previous build makes the required trials first");
  SoakOptions options;
  options.session.sweep = {.shard = shard, .as_configured = true, .required_first = true, .required_only = true};
  options.session.budget_ns = budget_ns;
  auto measured = Measure(config, place, options);
  // With some of its times, the other cells would be compared with those of another machine.
  return measured ? measured : ForgetPreviousBuild(config).and_then([&] { return measured; });
}

model::Result<gate::Known> WithPreviousTimes(const config::Config& config, const gate::Wording& wording,
                                             gate::Known known) {
  if (std::error_code error; !std::filesystem::exists(FolderOf(config), error)) return known;
  const auto campaign = store::Campaign::Open(FolderOf(config), store::OpenMode::kRead);
  if (!campaign) return std::unexpected(campaign.error());
  const auto now = ReadNow(**campaign, OfPreviousBuild(config), wording);
  if (!now) return model::Fail(now.error().code, "the previous build: " + now.error().message);
  const auto keeps = [](const gate::CellKey&) { return true; };
  known.baseline.outcomes.times =
      gate::UpdateOutcomes(known.baseline.outcomes, now->cells, {}, now->tried.code, keeps).times;
  return known;
}

model::Result<void> ForgetPreviousBuild(const config::Config& config) {
  std::error_code error;
  std::filesystem::remove_all(FolderOf(config), error);
  if (error)
    return model::Fail(model::Code::kUnavailable, "cannot remove " + FolderOf(config) + ": " + error.message());
  return {};
}

}  // namespace csnake::campaign
