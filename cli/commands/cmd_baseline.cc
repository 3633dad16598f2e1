// baseline, triage, diff: what a project knows of, and how two campaigns differ.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <filesystem>
#include <map>
#include <optional>

#include "campaign/gating/basis.h"
#include "campaign/gating/decisions.h"
#include "campaign/gating/known.h"
#include "campaign/gating/project.h"
#include "cli/command.h"
#include "cli/terminal/colour.h"
#include "cli/terminal/log.h"
#include "cli/terminal/output.h"
#include "gate/match/update.h"
#include "gate/rules/gaps.h"
#include "gate/rules/times.h"
#include "report/formats/verdict_json.h"
#include "report/text/log_text.h"
#include "report/text/matrix.h"
#include "report/text/verdict.h"
#include "store/committed/folder_lock.h"

namespace csnake::cli {
namespace {

using model::Code;
using model::Fail;
using model::Result;

enum class Use { kRead, kWrite };

// Everything that these commands begin with.
struct Project {
  config::Config config;
  campaign::Now now;
  gate::Known known;
  std::shared_ptr<void> lock;  // Of its committed files, if they are to be changed.
};

Result<Project> Open(const Globals& globals, Use use) {
  auto config = LoadConfig(globals);
  if (!config) return std::unexpected(config.error());
  auto lock = use == Use::kWrite ? store::LockFolder(config->root) : std::shared_ptr<void>();
  if (!lock) return std::unexpected(lock.error());
  auto known = campaign::ReadKnown(*config);
  if (!known) return std::unexpected(known.error());
  const auto campaign = store::Campaign::Open(config->root, store::OpenMode::kRead);
  if (!campaign) return std::unexpected(campaign.error());
  auto now = campaign::ReadNow(**campaign, *config, report::kWording);
  if (!now) return std::unexpected(now.error());
  return Project{*std::move(config), *std::move(now), *std::move(known), *std::move(lock)};
}

size_t CountDamage(const gate::Baseline& baseline) {
  return static_cast<size_t>(std::ranges::count(baseline.stories, true, &gate::Story::damage));
}

// What a short campaign has missed would count as new in a later, innocent build.
Result<void> TellLimits(const config::Config& config) {
  const auto campaign = store::Campaign::Open(config.root, store::OpenMode::kRead);
  if (!campaign) return std::unexpected(campaign.error());
  const auto basis = campaign::ReadBasis(config, **campaign);
  if (!basis) return std::unexpected(basis.error());
  const std::vector<std::string> gaps = gate::GapsOf(*basis, {.fail_on = config.gate.fail_on});
  for (const std::string& line : report::Limits(*basis)) PrintToLog("limit        " + report::OneLine(line) + "\n");
  for (const std::string& line : gaps) PrintToLog("not checked  " + report::OneLine(line) + "\n");
  if (!gaps.empty())
    PrintToLog(
        "csnake: warning: the campaign is incomplete, so a later gate may call a finding new that is there now\n");
  return {};
}

// Says which measurements the file keeps although the campaign lacks them, which it loses, and which get clearly worse.
void UpdateOutcomes(const Project& project, gate::Baseline& baseline) {
  const gate::Places& code = project.now.tried.code;
  const gate::Outcomes before = baseline.outcomes;
  const std::vector<gate::SoakOutline> soaks = campaign::OutlinesOf(project.config);
  const auto can_recur = [&](const gate::CellKey& key) { return gate::CanRecur(key, soaks, code); };
  baseline.outcomes = gate::UpdateOutcomes(before, project.now.cells, baseline.stories, code, can_recur);
  std::map<std::string, std::vector<gate::CellKey>> lists;  // By the words that introduce them.
  const auto tell = [&](const gate::CellKey& key) {
    const auto is_measured = [&](const gate::Cell& cell) { return gate::IsSame(key, cell.key, code); };
    if (std::ranges::any_of(project.now.cells, is_measured)) return;
    lists[ToText(key.soak) + (can_recur(key) ? ": kept, because this campaign has no such trial: "
                                             : ": removed, because no campaign can repeat the trial: ")]
        .push_back(key);
  };
  std::ranges::for_each(before.times, tell, &gate::CellTimes::key);
  std::ranges::for_each(before.failures, tell, &gate::CellFailure::key);
  for (const auto& [words, keys] : lists) PrintToLog("note: " + report::OneLine(words + gate::ListOf(keys)) + "\n");
  for (const std::string& slower : gate::SlowerCells(before, project.now.cells, code))
    PrintToLog("note: " + report::OneLine(slower) + "\n");
}

int Finish(const Result<std::string>& said) {
  if (!said) return Report(said.error());
  Print(*said + "\n");
  return kPass;
}

class BaselineCommand final : public Command {
 public:
  const char* name() const override { return "baseline"; }
  const char* help() const override {
    return "Maintain the baseline file: the committed list of known findings, which do not fail the gate";
  }
  const char* example() const override { return "csnake baseline init && git add csnake-baseline.json"; }
  void AddFlags(CLI::App& app) override {
    app.add_option("ACTION", action_,
                   "init: write it from the stored campaign; update: add, change and remove; accept FP: add one "
                   "finding; prune: remove what is fixed, and what needs a site that is gone")
        ->required()
        ->check(CLI::IsMember({"init", "update", "accept", "prune"}));
    app.add_option(
        "FP", finding_,
        "For `accept`: the id or fingerprint of a finding, the id of a permanent failure, or a prefix of it");
  }
  int Run(const Globals& globals) override {
    auto project = Open(globals, Use::kWrite);
    return project ? Finish(Change(*project)) : Report(project.error());
  }

 private:
  Result<std::string> Change(Project& project) {
    const std::string path = campaign::BaselinePath(project.config);
    const gate::Baseline& before = project.known.baseline;
    if (action_ == "init" && std::filesystem::exists(path))
      return Fail(Code::kInvalidArgument,
                  project.config.gate.baseline + " exists; `csnake baseline update` brings it up to date");
    auto after = Changed(project);
    if (!after) return std::unexpected(after.error());
    std::vector<std::pair<std::string, std::string>> ids;  // Renamed code changes them, and decisions follow.
    if (action_ == "init" || action_ == "update") {
      if (auto good = TellLimits(project.config); !good) return std::unexpected(good.error());
      UpdateOutcomes(project, *after);
      ids = gate::ChangedIds(before, project.now.stories, project.now.tried);
    }
    const auto rename = [&](const std::string& text) {
      return store::RenameDecisions(text, ids, project.config.gate.triage);
    };
    if (auto good = campaign::SaveKnown(project.config, *after, rename, WriteFile); !good)
      return std::unexpected(good.error());
    const size_t damage = CountDamage(*after), damage_before = CountDamage(before);
    return fmt::format("{}: {}, {} before; {}commit it with the code", project.config.gate.baseline,
                       report::Counted(after->stories.size() - damage, "finding"),
                       before.stories.size() - damage_before,
                       damage + damage_before == 0 ? ""
                                                   : fmt::format("permanent failures after {}, {} before; ",
                                                                 report::Counted(damage, "trigger"), damage_before));
  }

  Result<gate::Baseline> Changed(const Project& project) const {
    const gate::Baseline& before = project.known.baseline;
    if (action_ == "prune") return gate::Prune(before, project.now.stories, project.now.tried);
    if (action_ != "accept") return gate::Update(before, project.now.stories, project.now.tried);
    const auto story = campaign::FindStory(project.now, finding_);
    if (!story) return std::unexpected(story.error());
    return gate::Accept(before, project.now.stories[*story], project.now.stories);
  }

  std::string action_, finding_;
};

class TriageCommand final : public Command {
 public:
  const char* name() const override { return "triage"; }
  const char* help() const override {
    return "Maintain the triage file: committed decisions about findings, each with a reason and an optional expiry "
           "date";
  }
  const char* example() const override {
    return "csnake triage set c-3f2a accepted --reason 'back-off comes with 2.4' --expires 2027-01-31";
  }
  void AddFlags(CLI::App& app) override {
    app.add_option("ACTION", action_, "set FP STATE; clear FP; list")
        ->check(CLI::IsMember({"set", "clear", "list"}))
        ->capture_default_str();
    app.add_option("FP", finding_,
                   "The id or fingerprint of a finding, the id of a permanent failure, or a prefix of it");
    app.add_option("STATE", state_,
                   "false-positive: it cannot happen; expected: it is intended; accepted: a defect that you live with")
        ->check(CLI::IsMember({"false-positive", "expected", "accepted"}));
    app.add_option("--reason", decision_.reason, "The reason for the decision, which the build log shows");
    app.add_option("--owner", decision_.owner, "The person or team to ask about it");
    app.add_option("--expires", decision_.expires, "Last day on which the decision holds, such as 2027-01-31")
        ->type_name("DAY");
  }
  int Run(const Globals& globals) override {
    if (action_ == "list") return Finish(List(globals));
    return Finish(action_ == "clear" ? Clear(globals) : Set(globals));
  }

 private:
  static Result<std::string> List(const Globals& globals) {
    const auto config = LoadConfig(globals);
    if (!config) return std::unexpected(config.error());
    const auto known = campaign::ReadKnown(*config, PrintToLog);
    if (!known) return std::unexpected(known.error());
    std::string text;
    for (const gate::Decision& one : known->decisions)
      text += fmt::format("{}  {:<14}  {:<10}  {}{}\n", one.id, ToName(one.state),
                          one.expires.empty() ? "for good" : one.expires, one.reason,
                          store::IsExpired(one, campaign::Today()) ? " (expired)" : "");
    return text + fmt::format("{} in {}", report::Counted(known->decisions.size(), "decision"), config->gate.triage);
  }

  Result<std::string> Set(const Globals& globals) {
    const auto state = store::StateFromName(state_);
    if (!state)
      return Fail(Code::kInvalidArgument,
                  "say what you decided: csnake triage set FP false-positive, expected or accepted");
    const auto project = Open(globals, Use::kWrite);
    if (!project) return std::unexpected(project.error());
    const auto index = campaign::FindStory(project->now, finding_);
    if (!index) return std::unexpected(index.error());
    const gate::Story& story = project->now.stories[*index];
    decision_.state = *state;
    decision_.id = story.id;
    if (auto good = campaign::Decide(project->config, std::array{store::Change{story.id, decision_}},
                                     project->now.stories, WriteFile);
        !good)
      return std::unexpected(good.error());
    return fmt::format(
        "{} is {} now{}; commit {} and {}", story.id, state_,
        store::IsExpired(decision_, campaign::Today()) ? ", but that day is over, so it counts as new" : "",
        project->config.gate.triage, project->config.gate.baseline);
  }

  // By the file alone: the finding may be gone.
  Result<std::string> Clear(const Globals& globals) const {
    const auto config = LoadConfig(globals);
    if (!config) return std::unexpected(config.error());
    const auto lock = store::LockFolder(config->root);
    if (!lock) return std::unexpected(lock.error());
    const auto known = campaign::ReadKnown(*config, PrintToLog);
    if (!known) return std::unexpected(known.error());
    const auto id = DecidedId(known->decisions);
    if (!id) return id;
    if (auto good = campaign::Decide(*config, std::array{store::Change{*id, std::nullopt}}, {}, WriteFile); !good)
      return std::unexpected(good.error());
    return *id + " counts as new again, if it still occurs";
  }

  Result<std::string> DecidedId(const std::vector<gate::Decision>& decisions) const {
    std::vector<std::string> ids;
    for (const gate::Decision& one : decisions) {
      if (one.id == finding_) return one.id;
      if (!finding_.empty() && one.id.starts_with(finding_)) ids.push_back(one.id);
    }
    if (ids.size() == 1) return ids.front();
    if (ids.empty())
      return Fail(Code::kNotFound,
                  "no decision about a finding that begins with `" + finding_ + "`; `csnake triage` lists them");
    return Fail(Code::kInvalidArgument,
                fmt::format("{} decisions begin with `{}`, such as {} and {}: give more of the id", ids.size(),
                            finding_, ids[0], ids[1]));
  }

  std::string action_ = "list", finding_, state_;
  gate::Decision decision_;
};

class DiffCommand final : public Command {
 public:
  const char* name() const override { return "diff"; }
  const char* help() const override {
    return "Compare two campaigns: their downtimes and recovery times, and which findings are new, known, fixed, or "
           "not checked";
  }
  const char* example() const override { return "csnake diff ../release-2.3 ."; }
  void AddFlags(CLI::App& app) override {
    app.add_option("A", before_, "A project with a stored campaign, or a baseline file")->required();
    app.add_option("B", after_, "A project with a stored campaign")->required();
  }
  int Run(const Globals& globals) override {
    const auto before = Before(globals);
    if (!before) return Report(before.error());
    const auto after = Open(In(globals, after_), Use::kRead);
    if (!after) return Report(after.error());
    gate::Judgement judgement = gate::Judge({.baseline = before->baseline, .decisions = {}}, after->now.stories,
                                            after->now.tried, {.fail_on = {}, .today = campaign::Today()});
    const std::vector<model::Survival>& survival = after->now.analysis.findings.survival;
    const gate::Outcomes& outcomes = before->baseline.outcomes;
    for (const auto& notes : {gate::SlowerCells(outcomes, after->now.cells, after->now.tried.code),
                              gate::OneSidedTimes(outcomes, after->now.cells, after->now.tried.code, before_, after_)})
      judgement.notes.insert(judgement.notes.end(), notes.begin(), notes.end());
    std::string text;
    const report::MatrixSide later{after_, survival,
                                   campaign::OverrunsOf(after->config, after->now.analysis.soak_trials)};
    for (const report::Matrix& matrix : report::SideBySide({before_, before->survival, before->overruns}, later))
      text += report::MatrixText(matrix, HasColours()) + "\n";
    text += report::ToText(judgement) + fmt::format("from {} to {}: {}\n", before_, after_, report::Counts(judgement));
    Print(globals.json() ? report::ToJson(judgement) : text);
    return kPass;
  }

 private:
  static Globals In(Globals globals, const std::string& directory) {
    globals.directory = std::filesystem::path(globals.directory) / directory;
    return globals;
  }

  struct Earlier {
    gate::Baseline baseline;
    std::vector<model::Survival> survival = {};  // A baseline file has none.
    report::Overruns overruns = {};
  };

  Result<Earlier> Before(const Globals& globals) const {
    const std::string path = std::filesystem::path(globals.directory) / before_;
    if (std::filesystem::is_regular_file(path)) {
      const auto file = campaign::ReadBaseline(path, before_);
      if (!file) return std::unexpected(file.error());
      return Earlier{*file};
    }
    const auto project = Open(In(globals, before_), Use::kRead);
    if (!project) return std::unexpected(project.error());
    const std::vector<model::Survival>& survival = project->now.analysis.findings.survival;
    gate::Baseline baseline = gate::Update({}, project->now.stories, project->now.tried);
    baseline.outcomes = gate::UpdateOutcomes({}, project->now.cells, baseline.stories, project->now.tried.code, {});
    return Earlier{std::move(baseline), survival,
                   campaign::OverrunsOf(project->config, project->now.analysis.soak_trials)};
  }

  std::string before_, after_;
};

}  // namespace

std::unique_ptr<Command> MakeBaseline() { return std::make_unique<BaselineCommand>(); }
std::unique_ptr<Command> MakeTriage() { return std::make_unique<TriageCommand>(); }
std::unique_ptr<Command> MakeDiff() { return std::make_unique<DiffCommand>(); }

}  // namespace csnake::cli
