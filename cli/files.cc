#include "cli/files.h"

#include <algorithm>
#include <filesystem>

#include "campaign/gating/project.h"
#include "cli/command.h"
#include "cli/terminal/output.h"

namespace csnake::cli {

model::Result<report::Subject> SubjectOf(const config::Config& config, const campaign::Analysis& analysis,
                                         const std::string& finding) {
  report::Subject subject{.catalogue = analysis.catalogue,
                          .findings = analysis.findings,
                          .project = config.name,
                          .campaign = analysis.campaign,
                          .overruns = campaign::OverrunsOf(config, analysis.soak_trials)};
  if (!finding.empty()) {
    const auto cycle = campaign::FindCycle(analysis, finding);
    if (!cycle) return std::unexpected(cycle.error());
    const size_t index = static_cast<size_t>(*cycle - analysis.findings.cycles.data());
    for (const model::Cluster& cluster : analysis.findings.clusters)
      if (std::ranges::find(cluster.cycles, index) != cluster.cycles.end()) subject.only = cluster.id;
  }
  subject.sources = report::ReadSources(subject, config.root);
  return subject;
}

model::Result<void> WriteTo(const std::string& path, const std::string& text) {
  if (path == "-") {
    PrintData(text);
    return {};
  }
  std::error_code error;
  const std::filesystem::path folder = std::filesystem::path(path).parent_path();
  if (!folder.empty()) std::filesystem::create_directories(folder, error);
  if (error) return model::Fail(model::Code::kUnavailable, "cannot write " + path + ": " + error.message());
  return WriteFile(path, text);
}

}  // namespace csnake::cli
