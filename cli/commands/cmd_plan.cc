// profile, plan: tests without faults, and what experiments they make possible.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <nlohmann/json.hpp>

#include "campaign/soaks/soak_campaign.h"
#include "campaign/tests/possible.h"
#include "cli/terminal/interrupt.h"
#include "cli/terminal/progress.h"
#include "cli/tests.h"
#include "report/text/story.h"

namespace csnake::cli {
namespace {

model::Result<std::string> OrdinaryText(const store::Campaign& campaign, bool each) {
  const auto catalogue = campaign.ReadCatalogue();
  if (!catalogue) return std::unexpected(catalogue.error());
  const auto answers = campaign::OrdinaryAnswers(campaign, *catalogue);
  if (!answers) return std::unexpected(answers.error());
  if (answers->empty()) return "";
  std::string text = fmt::format("ordinary answers, not injected where a healthy test returns them often: {}{}\n",
                                 answers->size(), each ? "" : "; -v lists them");
  if (each)
    for (const auto& [fault, times] : *answers)
      text += fmt::format("  {:>9.0f} times a run  {}\n", times, report::Describe(*catalogue, fault));
  return text;
}

class ProfileCommand final : public Command {
 public:
  const char* name() const override { return "profile"; }
  const char* help() const override {
    return "Make the baseline runs: run every test several times without a fault, and find failing and flaky tests";
  }
  const char* example() const override { return "csnake profile --repeat 10 --tests 'Failover'"; }
  void AddFlags(CLI::App& app) override {
    flags_.Add(app);
    app.add_option("--repeat", repeats_, "Baseline runs of each test")->check(CLI::Range(1, 1000));
    app.add_flag("--fresh", fresh_, "Discard the stored campaign and start again");
  }

  int Run(const Globals& globals) override {
    auto opened = Open(globals, flags_, fresh_ ? store::OpenMode::kFresh : store::OpenMode::kWrite);
    if (!opened) return Report(opened.error());
    opened->options.run.profile_repeats = repeats_;
    ProgressLine progress(globals.verbosity, opened->config.root);
    const auto summary =
        campaign::RunProfile(opened->config, opened->options.run, *opened->campaign, progress, Interrupted());
    if (!summary) return Report(summary.error());
    Print(Describe(*summary));
    if (summary->interrupted)
      return Report({model::Code::kInterrupted, "interrupted; the same command continues where it was"});
    const auto ordinary = OrdinaryText(*opened->campaign, globals.verbosity > 0);
    if (!ordinary) return Report(ordinary.error());
    Print(*ordinary);
    const auto workloads = opened->campaign->ReadWorkloads();
    if (!workloads) return Report(workloads.error());
    const auto taking_part =
        static_cast<size_t>(std::ranges::count(*workloads, std::string(), &store::Workload::excluded));
    Print(fmt::format("{} tests take part, {} are left out; {} runs made now\n", taking_part,
                      workloads->size() - taking_part, summary->profile_runs));
    return kPass;
  }

 private:
  TestFlags flags_;
  int repeats_ = 0;
  bool fresh_ = false;
};

class PlanCommand final : public Command {
 public:
  const char* name() const override { return "plan"; }
  const char* help() const override {
    return "List the experiments or soak trials that would come next, with reasons, without running them";
  }
  const char* example() const override { return "csnake plan --budget 500runs --kind delay"; }
  void AddFlags(CLI::App& app) override {
    tests_.Add(app);
    aim_.Add(app);
    app.add_option("--explain", explain_, "List all experiments with this fault: done, planned, or beyond the budget")
        ->type_name("ID");
    app.add_flag("--soaks", of_soaks_,
                 "List soak trials, which is the default without tests. This starts each soak once")
        ->excludes("--explain");
  }

  int Run(const Globals& globals) override {
    const auto config = LoadConfig(globals);
    if (!config) return Report(config.error());
    if (of_soaks_ || (config->tests.empty() && !config->soaks.empty())) return ListTrials(globals, *config);
    auto opened = Open(globals, tests_, store::OpenMode::kRead);
    if (!opened) return Report(opened.error());
    if (!explain_.empty()) aim_.aim.faults = {explain_};
    if (const auto good = aim_.Apply(opened->config, opened->options); !good) return Report(good.error());
    const auto catalogue = opened->campaign->ReadCatalogue();
    if (!catalogue) return Report(catalogue.error());
    const auto preview = campaign::PreviewTests(opened->config, opened->options, *opened->campaign);
    if (!preview) return Report(preview.error());
    size_t planned = 0;
    auto listed = nlohmann::ordered_json::array();
    for (const auto& [wanted, runs] : preview->experiments) {
      planned += wanted.why.empty() ? 0 : 1;
      if (wanted.why.empty() && explain_.empty()) continue;
      if (globals.json()) {
        listed.push_back({{"site", model::ToHex(wanted.experiment.fault.site.value)},
                          {"fault", report::Describe(*catalogue, wanted.experiment.fault)},
                          {"test", wanted.experiment.workload},
                          {"server", wanted.experiment.dose.server.number},
                          {"runs", runs},
                          {"planned", !wanted.why.empty()},
                          {"why", wanted.why}});
        continue;
      }
      const std::string state = runs > 0 ? fmt::format("{} run{}", runs, runs == 1 ? "" : "s") : "not made";
      const char* other = runs > 0 ? "made" : "not within the budget";
      Print(fmt::format("{:<8}  {}  {}  {}  {}\n", state, model::ToHex(wanted.experiment.fault.site.value),
                        report::Describe(*catalogue, wanted.experiment.fault), wanted.experiment.workload,
                        wanted.why.empty() ? other : wanted.why));
    }
    if (globals.json()) {
      const nlohmann::ordered_json all = {{"schema", 1},
                                          {"possible", preview->outlook.possible},
                                          {"made", preview->outlook.made},
                                          {"experiments", listed}};
      Print(all.dump(1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n");
      return kPass;
    }
    Print(fmt::format("{} experiments would come next; later ones depend on what these show. {}\n", planned,
                      Describe(preview->outlook)));
    return kPass;
  }

 private:
  static int ListTrials(const Globals& globals, const config::Config& config) {
    auto campaign = store::Campaign::Open(config.root, store::OpenMode::kWrite);
    if (!campaign) return Report(campaign.error());
    CatchInterrupts();
    ProgressLine progress(globals.verbosity, config.root);
    campaign::SoakOptions options;
    if (globals.seed_given) options.seed = globals.seed;
    const auto trials = campaign::PreviewSoaks(config, options, **campaign, progress, Interrupted());
    if (!trials) return Report(trials.error());
    auto listed = nlohmann::ordered_json::array();
    std::string text;
    for (const auto& [soak, trial, why] : *trials) {
      listed.push_back({{"soak", soak}, {"trial", trial}, {"why", why}});
      text += report::OneLine(fmt::format("{}: {}: {}", soak, trial, why)) + "\n";
    }
    const nlohmann::ordered_json all = {{"schema", 1}, {"trials", listed}};
    Print(globals.json() ? all.dump(1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n"
                         : fmt::format("{}{} trials would come next; later ones depend on what these show.\n", text,
                                       trials->size()));
    return kPass;
  }

  TestFlags tests_;
  AimFlags aim_;
  std::string explain_;
  bool of_soaks_ = false;
};

}  // namespace

std::unique_ptr<Command> MakeProfile() { return std::make_unique<ProfileCommand>(); }
std::unique_ptr<Command> MakePlan() { return std::make_unique<PlanCommand>(); }

}  // namespace csnake::cli
