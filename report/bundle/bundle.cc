#include "report/bundle/bundle.h"

#include <fmt/format.h>
#include <sys/utsname.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <sstream>

#include "campaign/impact/named_inputs.h"
#include "config/soaks/find_event.h"
#include "model/trials/strike.h"
#include "report/bundle/script.h"
#include "report/formats/drawing.h"
#include "report/text/condition.h"
#include "report/text/diagnosis.h"
#include "report/text/evidence.h"
#include "report/text/fold.h"
#include "report/text/outage.h"
#include "runner/process/process.h"
#include "runner/process/run_directories.h"
#include "runner/programs.h"
#include "runner/shell.h"
#include "store/campaign/inputs.h"
#include "store/replace_file.h"

namespace csnake::report {
namespace {

namespace fs = std::filesystem;
using model::Code;
using model::Fail;
using model::Result;

constexpr size_t kWidth = 110;

// Markdown shows it as it is, whatever it holds.
std::string Verbatim(const std::string& text) {
  std::istringstream lines(text);
  std::string block;
  for (std::string line; std::getline(lines, line);) block += line.empty() ? "\n" : "    " + line + "\n";
  return block;
}

// It asks the package manager, because a server may take `--version` for the order to start.
std::string PackagesOf(const std::vector<std::string>& paths) {
  constexpr size_t kAnswerMax = 16 << 10;
  constexpr int64_t kLimitNs = 60'000'000'000;
  const auto scratch = runner::RunDirectories::Make();
  if (!scratch) return "The packages are not known: " + scratch.error().message + "\n";
  runner::Command ask{
      {"/bin/sh", "-c",
       R"(exec 2>/dev/null; dpkg-query -S "$@" | cut -d: -f1 | sort -u | xargs -r dpkg-query -W; rpm -qf "$@" | sort -u)",
       "sh"},
      {"PATH=/usr/bin:/bin"},
      "/",
      (*scratch)->path() + "/packages",
      kLimitNs};
  ask.arguments.insert(ask.arguments.end(), paths.begin(), paths.end());
  const std::string packages = runner::Execute(ask, std::atomic<int>(0)) ? runner::TailOf(ask.output, kAnswerMax) : "";
  return packages.empty() ? "No package manager knows its programs.\n" : packages;
}

class Bundle {
 public:
  Bundle(const config::Config& config, const store::Campaign& campaign) : config_(config), campaign_(campaign) {}

  void Add(const std::string& name, std::string text, bool is_executable = false) {
    files_[name] = std::move(text);
    if (is_executable) executable_.insert(name);
  }

  Result<void> AddLogs(const std::string& folder, const model::Trial* trial) {
    if (trial == nullptr) return {};
    const auto record = campaign_.ReadTrialRecord(*trial);
    if (!record) return std::unexpected(record.error());
    const auto logs = record->value_or(model::TrialRecord()).logs;
    for (const model::ServerLog& log : logs)
      Add(fmt::format("logs/{}/{}.log", folder, fs::path(log.name).filename().string()), log.text);
    if (logs.empty()) Add("logs/" + folder + "/end.log", trial->output);
    return {};
  }

  // Adds the project's small texts. Returns the versions of all else.
  Result<std::string> AddInputs() {
    const auto stored = store::ReadInputs(campaign_);
    if (!stored) return std::unexpected(stored.error());
    utsname machine{};
    uname(&machine);
    std::string versions =
        fmt::format("csnake {} on {} {} {}\n", CSNAKE_VERSION, machine.sysname, machine.release, machine.machine);
    std::vector<std::string> outside;
    const store::Inputs inputs = stored->value_or(store::Inputs());
    for (const auto& [name, input] : inputs.files) {
      const std::string path = runner::AbsolutePath(config_, name);
      if (std::error_code ignored; !input.soaks || fs::is_directory(path, ignored)) continue;
      if (const fs::path cached(name); cached.parent_path().filename() == "__pycache__") {
        AddText(cached.parent_path().parent_path() / cached.stem().replace_extension(".py"));
        continue;
      }
      if (store::DigestOf(path) != input.digest) versions += name + " has changed since the trials.\n";
      if (name.starts_with('/') || name.starts_with("../"))
        outside.push_back(path);
      else if (!AddText(name))
        versions += fmt::format("{} ({}) is not included, because it is binary or large. Copy it into files/.\n", name,
                                input.digest);
    }
    AddConfiguration();
    return versions + PackagesOf(outside);
  }

  Result<void> Write(const fs::path& folder) const {
    for (const auto& [name, text] : files_) {
      std::error_code error;
      fs::create_directories((folder / name).parent_path(), error);
      if (!error) error = store::ReplaceFile(folder / name, text);
      if (!error && executable_.contains(name))
        fs::permissions(folder / name, fs::perms::owner_exec | fs::perms::group_exec | fs::perms::others_exec,
                        fs::perm_options::add, error);
      if (error) return Fail(Code::kUnavailable, "cannot write " + (folder / name).string() + ": " + error.message());
    }
    return {};
  }

 private:
  // False: it is no small text of the project.
  bool AddText(const fs::path& relative) {
    const std::string name = relative.lexically_normal(), path = runner::AbsolutePath(config_, name);
    std::string text = name.starts_with('/') || name.starts_with("../") ? "" : impact::ScriptOf(path);
    if (text.empty()) return false;
    Add("files/" + name, std::move(text), access(path.c_str(), X_OK) == 0);
    return true;
  }

  // No trial opens a template, so the stored inputs lack them. The script has their texts itself.
  void AddConfiguration() {
    Add("files/csnake.yml", impact::TextOf(config_.file));
    for (const config::Soak& soak : config_.soaks)
      for (const config::Server& server : soak.servers)
        for (const std::string& name : server.templates) AddText(name);
  }

  const config::Config& config_;
  const store::Campaign& campaign_;
  std::map<std::string, std::string> files_;
  std::set<std::string> executable_;
};

// Returns how the outage can be repeated.
std::string AddScript(const config::Config& config, const model::Catalogue& catalogue, const model::Trial& trial,
                      Bundle& bundle) {
  const auto soak = std::ranges::find(config.soaks, trial.setup.name, &config::Soak::name);
  const std::string why =
      soak == config.soaks.end() ? "csnake.yml no longer has its soak" : WhyNoScript(*soak, trial.trigger);
  if (!why.empty())
    return "There is no script, because " + why + ".\n" +
           (soak == config.soaks.end() || config::FindEvent(*soak, trial.trigger.event) == nullptr
                ? ""
                : "With CSnake: csnake -C files soak --event " + runner::ShellWord(trial.trigger.event) + "\n");
  const model::Condition& condition = trial.setup.condition;
  const std::string warning =
      !condition.slowed
          ? ""
          : "The outage also needs " + PhraseOf(catalogue, condition) +
                ". That takes CSnake or a system that is as slow, so the script alone will probably show a recovery.";
  bundle.Add("repro.sh", ScriptOf(*soak, trial, warning), true);
  return "./repro.sh applies the trigger without CSnake, and ./repro.sh --control leaves it out.\n" +
         (warning.empty() ? "" : warning + "\n");
}

}  // namespace

Result<std::string> WriteBundle(const config::Config& config, const store::Campaign& campaign, const Subject& subject,
                                std::span<const model::Trial> all_trials, const std::string& folder) {
  if (std::error_code ignored;
      fs::exists(folder, ignored) && !(fs::is_directory(folder, ignored) && fs::is_empty(folder, ignored)))
    return Fail(Code::kInvalidArgument, folder + " exists and is no empty folder: name another for --bundle");
  const std::vector<Finding> told = FindingsOf(subject);
  const model::Confirmation* outage = told.empty() ? nullptr : told.front().outage;
  const auto trials = outage ? TrialsOf(*outage, all_trials) : std::vector<const model::Trial*>();
  if (outage != nullptr && model::IsOfStrike(outage->setup))
    return Fail(Code::kInvalidArgument,
                "a strike cannot be made without CSnake, so it has no bundle; `csnake report --issue " + subject.only +
                    "` writes a bug report");
  if (outage == nullptr || trials.empty())
    return Fail(Code::kInvalidArgument,
                "no soak trial has shown this finding, so there is no outage to report; `csnake soak " + subject.only +
                    "` tries it");
  Bundle bundle(config, campaign);
  const model::Trial* control = ControlOf(*trials.front(), all_trials);
  if (auto good = bundle.AddLogs("outage", trials.front()); !good) return std::unexpected(good.error());
  if (auto good = bundle.AddLogs("control", control); !good) return std::unexpected(good.error());
  const auto versions = bundle.AddInputs();
  if (!versions) return std::unexpected(versions.error());
  std::string how = AddScript(config, subject.catalogue, *trials.front(), bundle) +
                    "In the project that found it: " + ReproCommand(told.front().cluster->id, *outage) + "\n";
  bundle.Add("finding.svg", ToSvg(subject, told.front()));
  bundle.Add(
      "README.md",
      fmt::format("# An outage that outlasts its trigger ({})\n\n{}\n![The course of the outage](finding.svg)\n\n"
                  "## How to repeat it\n\n{}\nEach line in logs/ begins with its seconds from the trigger.\n\n"
                  "## Evidence\n\n{}\n## Versions\n\n{}",
                  told.front().cluster->id, Verbatim(Fold(TerminalText(told.front().diagnosed, true), kWidth)),
                  Verbatim(Fold(how, kWidth)),
                  Verbatim(Fold(
                      Tell(subject.catalogue, *outage, kWidth, {.whole = true}) + ClientRetriesIn(*outage, all_trials),
                      kWidth)),
                  Verbatim(*versions)));
  if (auto good = bundle.Write(folder); !good) return std::unexpected(good.error());
  return how;
}

}  // namespace csnake::report
