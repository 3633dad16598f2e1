// status: what is stored, how far the campaign is, and what comes next. Runs nothing.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "campaign/analysis.h"
#include "campaign/gating/project.h"
#include "campaign/impact/stale.h"
#include "campaign/tests/possible.h"
#include "cli/command.h"
#include "cli/finding_counts.h"
#include "cli/terminal/colour.h"
#include "cli/terminal/progress.h"
#include "cli/terminal/sizes.h"
#include "report/text/survival.h"
#include "stitcher/single_run.h"
#include "store/campaign/folder.h"

namespace csnake::cli {
namespace {

struct Status {
  size_t tests = 0, left_out = 0;
  size_t possible = 0;                     // Experiments, by the stored profile.
  std::map<std::string, size_t> findings;  // By verdict.
  std::string stale;                       // Why what is stored does not describe the programs of now.
  campaign::Analysis analysis;
  report::Overruns overruns;
};

model::Result<Status> Look(const config::Config& config, const store::Campaign& campaign) {
  Status status;
  const auto workloads = campaign.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  status.tests = static_cast<size_t>(std::ranges::count(*workloads, std::string(), &store::Workload::excluded));
  status.left_out = workloads->size() - status.tests;
  const auto meta = campaign.ReadMeta();
  if (!meta) return std::unexpected(meta.error());
  if (*meta)
    if (const auto belongs = impact::CheckCurrent(config, campaign); !belongs) status.stale = belongs.error().message;
  auto analysis = campaign::Analyze(campaign, config, {});
  if (!analysis) return std::unexpected(analysis.error());
  status.analysis = *std::move(analysis);
  status.overruns = campaign::OverrunsOf(config, status.analysis.soak_trials);
  const auto possible = campaign::CountPossible(config, campaign, status.analysis.catalogue);
  if (!possible) return std::unexpected(possible.error());
  status.possible = *possible;
  status.findings = CountByStatus(status.analysis.findings);
  std::erase_if(status.findings, [](const auto& entry) { return entry.second == 0; });
  return status;
}

bool AwaitsRepeat(const model::Findings& findings) {
  return std::ranges::any_of(findings.clusters, [&](const model::Cluster& cluster) {
    const model::Cycle& best = findings.cycles[cluster.cycles.front()];
    return model::IsDoubtful(best) && stitcher::DoubtAbout(findings.edges, best) == stitcher::Doubt::kSingleRun;
  });
}

// The command that helps most now, and why.
std::string Next(const config::Config& config, const Status& status) {
  const campaign::Analysis& analysis = status.analysis;
  if (!status.stale.empty()) return status.stale;  // It ends with its own advice.
  if (analysis.experiments < status.possible)
    return AwaitsRepeat(analysis.findings)
               ? "csnake run: repeats what rests on a single run, and continues where it was"
               : "csnake run: continues where it was";
  if (config.soaks.empty() && status.findings.contains("plausible"))
    return "csnake help soak: a command that keeps the system under load lets csnake confirm its findings";
  if (!config.soaks.empty() && analysis.trials == 0) return "csnake soak: tries to confirm the findings";
  if (!analysis.findings.clusters.empty())
    return "csnake show " + analysis.findings.clusters.front().id + ": the first finding";
  if (std::ranges::any_of(analysis.findings.survival,
                          [](const model::Survival& one) { return one.left != 0U || one.left_conditional > 0U; }))
    return "csnake soak: continues where it was";
  if (config.tests.empty() && analysis.trials > 0)
    return "no finding: a soak with more data, another load or further events would show more";
  return "no finding: tests with more load, several nodes or a failure on the way would show more";
}

class StatusCommand final : public Command {
 public:
  const char* name() const override { return "status"; }
  const char* help() const override { return "Show what is stored, how far the campaign is, and what comes next"; }
  const char* example() const override { return "csnake status"; }

  int Run(const Globals& globals) override {
    const auto config = LoadConfig(globals);
    if (!config) return Report(config.error());
    nlohmann::ordered_json answer{{"schema", 1}, {"project", config->name}, {"config", config->file}};
    std::string text = fmt::format("{:<12} {}\n", config->name, config->file);
    std::string next = "csnake doctor, then csnake run: nothing is stored yet";
    std::string survival;
    const auto campaign = store::Campaign::Open(config->root, store::OpenMode::kRead);
    if (!campaign && campaign.error().code != model::Code::kNotFound) return Report(campaign.error());
    if (campaign) {
      const auto status = Look(*config, **campaign);
      if (!status) return Report(status.error());
      text += Tell(*status, answer);
      survival = report::SurvivalText(status->analysis.catalogue, status->analysis.findings.survival, status->overruns,
                                      {.has_colours = HasColours(), .has_reasons = true});
      next = Next(*config, *status);
    }
    uint64_t bytes = 0;
    for (const store::Part& part : store::PartsOf(config->root)) bytes += part.bytes;
    if (const std::string writer = store::WriterOf(config->root); !writer.empty())
      next = "wait: process " + writer + " works on the campaign";
    answer.update({{"bytes", bytes}, {"next", next}});
    Print(globals.json() ? answer.dump(1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n"
                         : text + fmt::format("{:<12} {}\n{}next: {}\n", "disk", FormatSize(bytes),
                                              survival.empty() ? "" : "\n" + survival, next));
    return kPass;
  }

 private:
  static std::string Tell(const Status& status, nlohmann::ordered_json& answer) {
    const campaign::Analysis& analysis = status.analysis;
    answer.update(
        {{"tests", status.tests},
         {"tests_left_out", status.left_out},
         {"experiments", analysis.experiments},
         {"experiments_possible", status.possible},
         {"runs", analysis.runs},
         {"wall_s", analysis.wall_s},
         {"trials", analysis.trials},
         {"findings", status.findings},
         {"survival", report::SurvivalJson(analysis.catalogue, analysis.findings.survival, status.overruns)}});
    std::string findings;
    for (const char* verdict : kStatuses)
      if (const auto count = status.findings.find(verdict); count != status.findings.end())
        findings += fmt::format("{}{} {}", findings.empty() ? "" : ", ", count->second, verdict);
    return fmt::format("{:<12} {} take part, {} are left out\n", "tests", status.tests, status.left_out) +
           fmt::format("{:<12} {} made, of {} possible; {} runs with a fault, {} in all\n", "experiments",
                       analysis.experiments, status.possible, analysis.runs,
                       FormatTime(static_cast<int64_t>(analysis.wall_s * 1e9))) +
           fmt::format("{:<12} {} in all, with controls and stress\n", "soak trials", analysis.trials) +
           fmt::format("{:<12} {}\n", "findings", findings.empty() ? "none" : findings);
  }
};

}  // namespace

std::unique_ptr<Command> MakeStatus() { return std::make_unique<StatusCommand>(); }

}  // namespace csnake::cli
