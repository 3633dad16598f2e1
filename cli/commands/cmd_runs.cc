// runs: what was run, how it ended, and what it printed.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>
#include <regex>

#include "cli/command.h"
#include "report/formats/json_parts.h"
#include "report/text/condition.h"
#include "report/text/story.h"
#include "report/text/trials.h"
#include "soak/view.h"
#include "store/campaign/campaign.h"

namespace csnake::cli {
namespace {

using model::Result;
using Logs = std::vector<model::ServerLog>;

const char* ToWord(model::Ending ending) {
  switch (ending) {
    case model::Ending::kPassed:
      return "passed";
    case model::Ending::kFailed:
      return "failed";
    case model::Ending::kCrashed:
      return "crashed";
    case model::Ending::kTimedOut:
      return "timed out";
    case model::Ending::kNotStarted:
      return "not started";
  }
  return "unknown";
}

class RunsCommand final : public Command {
 public:
  const char* name() const override { return "runs"; }
  const char* help() const override {
    return "List stored runs and soak trials with their result, time, health and lost data; -v adds their output";
  }
  const char* example() const override { return "csnake runs --test Failover --failed -v"; }
  void AddFlags(CLI::App& app) override {
    app.add_option("--test", test_, "Only tests and soaks whose name matches this regular expression")->type_name("RE");
    app.add_flag("--failed", failed_, "Only runs that did not pass, and trials whose system did not recover");
    app.add_option("--trial", trial_,
                   "Only the soak trial with this id, or a prefix of it; -v or --json adds the log of each server")
        ->type_name("ID");
  }

  int Run(const Globals& globals) override {
    const auto config = LoadConfig(globals);
    if (!config) return Report(config.error());
    const auto pattern = ToRegex("--test", test_);
    if (!pattern) return Report(pattern.error());
    pattern_ = *pattern;
    const auto campaign = store::Campaign::Open(config->root, store::OpenMode::kRead);
    if (!campaign) return Report(campaign.error());
    const auto listed = trial_.empty() ? List(globals, *config, **campaign) : ShowTrial(globals, *config, **campaign);
    return listed ? kPass : Report(listed.error());
  }

 private:
  static Result<std::vector<model::Trial>> ReadTrials(const config::Config& config, const store::Campaign& campaign,
                                                      const model::Catalogue& catalogue) {
    auto stored = campaign.ReadTrials();
    if (!stored) return stored;
    soak::View view = soak::ViewOf(config, catalogue, *std::move(stored));
    std::ranges::move(view.set_aside, std::back_inserter(view.trials));
    return std::move(view.trials);
  }

  Result<void> ShowTrial(const Globals& globals, const config::Config& config, const store::Campaign& campaign) const {
    const auto catalogue = campaign.ReadCatalogue();
    if (!catalogue) return std::unexpected(catalogue.error());
    auto trials = ReadTrials(config, campaign, *catalogue);
    if (!trials) return std::unexpected(trials.error());
    std::erase_if(*trials, [&](const model::Trial& trial) { return !report::IdOf(trial).starts_with(trial_); });
    if (trials->empty())
      return std::unexpected(model::Error{
          model::Code::kInvalidArgument, fmt::format("no soak trial has the id {}; `csnake runs` lists them", trial_)});
    for (const model::Trial& trial : *trials) {
      const auto record = campaign.ReadTrialRecord(trial);
      if (!record) return std::unexpected(record.error());
      const Logs logs = record->value_or(model::TrialRecord{}).logs;
      Print(globals.json() ? ToJson(*catalogue, trial, logs)
                           : report::TrialList(*catalogue, {trial}, true) + ToText(logs, globals.verbosity > 0));
    }
    return {};
  }

  static std::string ToText(const Logs& logs, bool whole) {
    if (!whole) return logs.empty() ? "" : "-v adds the logs of this trial, with their times.\n";
    std::string text;
    for (const model::ServerLog& log : logs)
      text += "The log of " + log.name + ", in seconds from the trigger:\n" + report::Quoted(log.text);
    return text;
  }

  Result<void> List(const Globals& globals, const config::Config& config, const store::Campaign& campaign) const {
    const auto catalogue = campaign.ReadCatalogue();
    if (!catalogue) return std::unexpected(catalogue.error());
    const auto workloads = campaign.ReadWorkloads();
    if (!workloads) return std::unexpected(workloads.error());
    size_t runs = 0, listed = 0;
    Result<void> good;
    for (const store::Workload& workload : *workloads) {
      if (!std::regex_search(workload.name, pattern_)) continue;
      const auto read = campaign.ForEachRun(workload.name, [&](const model::Run& run) {
        ++runs;
        if (!good || (failed_ && run.ending == model::Ending::kPassed)) return;
        ++listed;
        const auto output = campaign.ReadOutput(store::KeyOf(run));
        if (!output)
          good = std::unexpected(output.error());
        else
          Print(globals.json() ? ToJson(*catalogue, run, *output)
                               : ToText(*catalogue, run, globals.verbosity > 0 ? *output : ""));
      });
      if (!read) return read;
      if (!good) return good;
    }
    auto trials = ReadTrials(config, campaign, *catalogue);
    if (!trials) return std::unexpected(trials.error());
    std::erase_if(*trials, [&](const model::Trial& trial) {
      const bool well = model::IsProbe(trial.role) ? trial.outcome != model::Outcome::kNotMade
                                                   : trial.outcome == model::Outcome::kRecovered;
      return !std::regex_search(trial.setup.name, pattern_) || (failed_ && well);
    });
    std::ranges::stable_sort(*trials, {}, &model::Trial::made_ns);
    if (globals.json()) {
      for (const model::Trial& trial : *trials) Print(ToJson(*catalogue, trial));
      return {};
    }
    Print(report::TrialList(*catalogue, *trials, globals.verbosity > 0));
    Print(fmt::format("{} of {} runs, {} soak trials\n", listed, runs, trials->size()));
    return {};
  }

  static std::string ToText(const model::Catalogue& catalogue, const model::Run& run, const std::string& output) {
    std::string lost;
    for (const auto& [name, count] : run.losses) lost += fmt::format("; lost: {} {}", count, name);
    return fmt::format("{:<11} {:>8.2f} s  {}  {}, run {}{}\n", ToWord(run.ending),
                       static_cast<double>(run.start_ns + run.body_ns) / 1e9, run.workload,
                       run.fault ? report::Describe(catalogue, *run.fault) : "without a fault", run.repeat, lost) +
           report::Quoted(output);
  }

  static std::string ToJson(const model::Catalogue& catalogue, const model::Run& run, const std::string& output) {
    nlohmann::ordered_json json = {{"test", run.workload}, {"outcome", ToWord(run.ending)},
                                   {"status", run.status}, {"ms", (run.start_ns + run.body_ns) / 1'000'000},
                                   {"repeat", run.repeat}, {"clock", model::ToName(run.clock)}};
    if (run.fault) {
      json["fault"] = {{"site", model::ToHex(run.fault->site.value)},
                       {"kind", model::ToName(run.fault->kind)},
                       {"story", report::Describe(catalogue, *run.fault)}};
      json["fired"] = run.injection.fired;
    }
    json["lost"] = run.losses;
    json["output"] = output;
    return json.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
  }

  static std::string ToJson(const model::Catalogue& catalogue, const model::Trial& trial, const Logs& logs = {}) {
    nlohmann::ordered_json json = {{"soak", trial.setup.name},
                                   {"settings", report::SettingsJson(trial.setup)},
                                   {"outcome", model::ToName(trial.outcome)},
                                   {"trigger_ms", trial.trigger.length_ns / 1'000'000},
                                   {"recovery_ms", trial.recovery_ns / 1'000'000},
                                   {"fresh", trial.fresh},
                                   {"repeat", trial.repeat}};
    if (trial.trigger.fault)
      json["fault"] = {{"site", model::ToHex(trial.trigger.fault->site.value)},
                       {"story", report::Describe(catalogue, *trial.trigger.fault)}};
    if (!trial.trigger.event.empty()) json["event"] = trial.trigger.event;
    json.update(report::TrialDetailsJson(catalogue, trial));
    for (const model::ServerLog& log : logs) json["logs"].push_back({{"name", log.name}, {"text", log.text}});
    return json.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
  }

  std::string test_, trial_;
  std::regex pattern_;
  bool failed_ = false;
};

}  // namespace

std::unique_ptr<Command> MakeRuns() { return std::make_unique<RunsCommand>(); }

}  // namespace csnake::cli
