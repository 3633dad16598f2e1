#include "cli/known.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <ctime>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "cli/output.h"

namespace csnake::cli {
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
  return Fail(Code::kNothingToTest, "the stored campaign made no fault yet; `csnake run` does");
}

}  // namespace

Result<Now> ReadNow(const store::Campaign& campaign, const config::Config& config) {
  Now now;
  auto analysis = campaign::Analyze(campaign, config, {});
  if (!analysis) return std::unexpected(analysis.error());
  now.analysis = *std::move(analysis);
  auto tried = gate::ReadTried(campaign);
  if (!tried) return std::unexpected(tried.error());
  now.tried = *std::move(tried);
  if (auto good = CheckTried(campaign, now.tried); !good) return std::unexpected(good.error());
  const auto trials = campaign.ReadTrials();
  if (!trials) return std::unexpected(trials.error());
  now.slowest = gate::SlowestRecoveries(now.analysis.catalogue, *trials);
  now.stories = gate::StoriesOf(now.analysis.catalogue, now.analysis.findings);
  return now;
}

std::string BaselinePath(const config::Config& config) {
  return std::filesystem::path(config.root) / config.gate.baseline;
}
std::string TriagePath(const config::Config& config) { return std::filesystem::path(config.root) / config.gate.triage; }

Result<gate::Known> ReadKnown(const config::Config& config) {
  gate::Known known;
  const auto baseline = ReadText(BaselinePath(config));
  if (!baseline) return std::unexpected(baseline.error());
  if (!baseline->empty()) {
    auto read = gate::BaselineFromText(*baseline, config.gate.baseline);
    if (!read) return std::unexpected(read.error());
    known.baseline = *std::move(read);
  }
  const auto triage = ReadText(TriagePath(config));
  if (!triage) return std::unexpected(triage.error());
  auto decisions = gate::DecisionsFromText(*triage, config.gate.triage);
  if (!decisions) return std::unexpected(decisions.error());
  known.decisions = *std::move(decisions);
  return known;
}

Result<std::string> ReadText(const std::string& path) {
  std::error_code ignored;
  if (!std::filesystem::exists(path, ignored)) return "";
  std::ifstream in(path);
  std::ostringstream text;
  text << in.rdbuf();
  if (!in || std::filesystem::is_directory(path, ignored))
    return Fail(Code::kUnavailable, "cannot read " + path + ": is it a file, and may you read it?");
  return text.str();
}

Result<void> WriteText(const std::string& path, std::string_view text) { return WriteFile(path, text); }

std::string Today() {
  const std::time_t now = std::time(nullptr);
  std::tm local{};
  localtime_r(&now, &local);
  char text[16];
  std::strftime(text, sizeof text, "%Y-%m-%d", &local);
  return text;
}

}  // namespace csnake::cli
