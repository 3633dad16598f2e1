#include "cli/tests.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "cli/terminal/interrupt.h"
#include "cli/terminal/progress.h"
#include "runner/names.h"
#include "store/spool/losses.h"

namespace csnake::cli {
namespace {

constexpr config::Budget kBudget{.runs = 0, .time_ns = 1'800'000'000'000};  // Without --budget.

}  // namespace

void AddShard(CLI::App& app, std::string& shard) {
  app.add_option(
         "--shard", shard,
         "Only one part of the plan, such as 2/3: each machine runs one, and `csnake merge OUT IN...` joins them")
      ->type_name("I/N");
}

void AddClock(CLI::App& app, std::string& clock) {
  app.add_option("--clock", clock,
                 "auto: simulated time where the programs can follow it (the default); simulated: it is an error where "
                 "they cannot; real: never")
      ->check(CLI::IsMember({"auto", "simulated", "real"}));
}

void TestFlags::Add(CLI::App& app) {
  AddClock(app, clock);
  app.add_option("--jobs", jobs, "Tests that run at once, and the most soak systems: a number or auto");
  app.add_option("--tests", tests, "Only tests whose name matches this regular expression")->type_name("RE");
}

void AimFlags::Add(CLI::App& app) {
  app.add_option(
      "--budget", budget,
      "Limit on time, on runs with a fault, or on both: 2h, 500runs, 500runs/30m; all: no limit (default: 30m)");
  app.add_option("--policy", policy,
                 "Which experiments come first. promise (the default; 3pa is another name): the most promising; "
                 "random: any; exhaustive: as promise, and the default budget is all")
      ->check(CLI::IsMember({"promise", "random", "exhaustive", "3pa"}));
  app.add_option("--kind", aim.kind, "Only faults of this kind")
      ->check(CLI::IsMember({"throw", "error_return", "library_error", "negation", "detector", "delay"}));
  app.add_option("--file", aim.file, "Only faults in files that match this pattern")->type_name("GLOB");
  app.add_option("--function", aim.function, "Only faults in functions that match this pattern")->type_name("GLOB");
  app.add_option("--fault", aim.faults, "Only this site: its id from `csnake sites list`, or a prefix; repeatable")
      ->type_name("ID");
  AddShard(app, shard);
}

model::Result<void> AimFlags::Apply(const config::Config& config, campaign::TestOptions& options) const {
  options.aim = aim;
  const auto part = model::ShardFromText(shard);
  if (!part) return std::unexpected(part.error());
  options.aim.shard = *part;
  if (policy == "random") options.order = campaign::Explorer::Order::kRandom;
  options.budget = config.profile.budget.value_or(policy == "exhaustive" ? config::Budget{} : kBudget);
  if (budget.empty()) return {};
  const auto parsed = config::ParseBudget(budget);
  if (!parsed)
    return model::Fail(model::Code::kInvalidArgument,
                       "cannot read --budget " + budget + ": write 30m, 500runs, 500runs/30m or all");
  options.budget = *parsed;
  return {};
}

model::Result<Opened> Open(const Globals& globals, const TestFlags& flags, store::OpenMode mode) {
  std::vector<std::pair<std::string, std::string>> settings;
  if (!flags.jobs.empty()) settings.emplace_back("run.jobs", flags.jobs);
  if (!flags.clock.empty()) settings.emplace_back("run.clock", flags.clock);
  auto config = LoadConfig(globals, std::move(settings));
  if (!config) return std::unexpected(config.error());
  auto campaign = store::Campaign::Open(config->root, mode);
  if (!campaign) return std::unexpected(campaign.error());
  campaign::TestOptions options;
  options.run.tests = flags.tests;
  if (globals.seed_given) options.run.seed = globals.seed;
  if (mode != store::OpenMode::kRead) CatchInterrupts();
  return Opened{*std::move(config), *std::move(campaign), std::move(options)};
}

std::string Describe(const campaign::Outlook& outlook) {
  return fmt::format("{} experiments are possible ({} faults), {} of them made", outlook.possible, outlook.faults,
                     outlook.made) +
         (outlook.remaining_ns > 0 ? "; the others would take about " + FormatTime(outlook.remaining_ns) : "");
}

std::string Describe(const runner::Summary& summary) {
  std::string text;
  for (const store::Workload& workload : summary.excluded)
    text += fmt::format("left out: {}: {}\n", workload.name, workload.excluded);
  if (!summary.unready.empty())
    text += fmt::format("left out: {}: the time ended before their runs without a fault; the same command continues\n",
                        runner::Names(summary.unready));
  if (const size_t real = summary.in_real_time.size(); summary.simulated + real > 0)
    text += fmt::format("clock: {} of {} tests run in simulated time\n", summary.simulated, summary.simulated + real);
  std::map<std::string, std::vector<std::string>> by_reason;
  for (const auto& [test, why] : summary.in_real_time) by_reason[why].push_back(test);
  for (const auto& [why, tests] : by_reason) text += fmt::format("in real time: {}: {}\n", runner::Names(tests), why);
  for (const auto& [name, count] : summary.losses) {
    const store::Loss* loss = store::FindLoss(name);
    const bool is_note = loss && loss->severity == store::Severity::kNote;
    text += fmt::format("{} ({} time{}): {}\n", is_note ? "note" : "lost", count, count == 1 ? "" : "s",
                        loss ? loss->sentence : name);
  }
  if (summary.crashed_runs > 0)
    text += fmt::format("crashed: {} of {} runs with a fault; `csnake runs --failed` lists them\n",
                        summary.crashed_runs, summary.injection_runs);
  return text;
}

}  // namespace csnake::cli
