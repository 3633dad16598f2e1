// analyze, cycles, show, score: what the stored runs say.
#include <fmt/format.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <regex>

#include "campaign/analysis.h"
#include "campaign/gating/known.h"
#include "campaign/gating/project.h"
#include "campaign/tests/refusals.h"
#include "campaign/tests/replay.h"
#include "cli/command.h"
#include "cli/finding_counts.h"
#include "cli/soaks.h"
#include "cli/terminal/colour.h"
#include "model/findings/cycle.h"
#include "model/trials/cause.h"
#include "report/formats/json.h"
#include "report/score/score.h"
#include "report/text/account.h"
#include "report/text/condition.h"
#include "report/text/diagnosis.h"
#include "report/text/evidence.h"
#include "report/text/fold.h"
#include "report/text/judgement.h"
#include "report/text/log_text.h"
#include "report/text/outage.h"
#include "report/text/story.h"
#include "report/text/survival.h"
#include "report/text/tested.h"
#include "report/text/trials.h"
#include "report/text/verdict.h"
#include "stitcher/ask.h"

namespace csnake::cli {
namespace {

void AddAnalysisFlags(CLI::App& app, campaign::AnalysisOptions& options) {
  app.add_option("--compat", options.compat,
                 "How strictly the conditions of two edges must agree before they are linked")
      ->check(CLI::IsMember({"none", "trace", "paths", "chain"}));
  app.add_option("--length-max", options.length_max, "Most edges in a cycle")->check(CLI::Range(1, 32));
  app.add_option("--fdr", options.fdr, "False discovery rate for the edges of the whole campaign")
      ->check(CLI::Range(0.0001, 0.5));
}

// On a terminal long lines are folded; a pipe gets each finding on one line.
void PrintFolded(const std::string& text) { Print(isatty(STDOUT_FILENO) ? report::Fold(text, TerminalWidth()) : text); }

std::string Summary(const campaign::Analysis& analysis) {
  const auto& findings = analysis.findings;
  const auto notes = static_cast<size_t>(std::ranges::count_if(findings.clusters, [&](const model::Cluster& one) {
    return one.confirmation && findings.confirmations[*one.confirmation].IsNote();
  }));
  const std::string found = report::Counted(findings.ReportedClusters() - notes, "finding") +
                            (notes > 0 ? " and " + report::Counted(notes, "note") : "");
  if (analysis.experiments == 0 && analysis.trials + analysis.strikes > 0)
    return fmt::format(
        "{}{} from {}\n", found,
        findings.damage.empty() ? "" : " and " + report::Counted(findings.damage.size(), "permanent failure"),
        analysis.trials > 0 ? report::Counted(analysis.trials, "soak trial")
                            : report::Counted(analysis.strikes, "strike"));
  return fmt::format(
      "{}, and {} more that are doubtful, damped or recover; {} among {}, from {} experiments ({} "
      "statistical tests){}\n",
      found, findings.clusters.size() - findings.ReportedClusters(), report::Counted(findings.cycles.size(), "cycle"),
      report::Counted(findings.edges.size(), "edge"), analysis.experiments, analysis.tests,
      findings.complete ? "" : "; the search reached its bound, there may be more");
}

// One line, and what soak trials showed.
std::string Line(const campaign::Analysis& analysis, const model::Cluster& cluster, size_t indent, bool verbose) {
  const model::Cycle& first = analysis.findings.cycles[cluster.cycles.front()];
  const std::string head = fmt::format("{}  {}  ", cluster.id, StatusOf(first));
  const std::string ways =
      verbose && cluster.cycles.size() > 1 ? fmt::format("  (+{} other cycles)", cluster.cycles.size() - 1) : "";
  if (cluster.confirmation) {
    const model::Confirmation& outage = analysis.findings.confirmations[*cluster.confirmation];
    const report::Account account = report::AccountOf(analysis.catalogue, outage);
    if (outage.diagnosis)
      return fmt::format("{:<{}}{}{}\n{:<{}}In {}: {}\n", head, indent, account.headline, ways, "", indent,
                         report::OneLine(report::NameOf(outage.setup)), account.Paragraph());
    const std::string under = account.condition.empty() ? "" : account.condition + "\n" + std::string(indent, ' ');
    return fmt::format("{:<{}}{}{}{}\n{:<{}}In {}: {}\n", head, indent, under, account.title, ways, "", indent,
                       report::OneLine(report::NameOf(outage.setup)), account.Paragraph());
  }
  std::string text =
      fmt::format("{:<{}}{}{}\n", head, indent, report::Arrows(analysis.catalogue, analysis.findings, first), ways);
  if (model::IsDoubtful(first)) text += fmt::format("{:<{}}{}\n", "", indent, report::OneLine(first.doubt));
  if (!report::AwaitsTest(analysis.findings, cluster))
    for (const std::string& test : report::TestsOf(analysis.catalogue, analysis.findings, cluster))
      text += fmt::format("{:<{}}{}\n", "", indent, test);
  return text;
}

// Of the part of the list that has this finding. What was reproduced comes first, and needs none.
std::string_view SectionOf(const model::Cycle& best) {
  if (best.verdict == model::Verdict::kConfirmed || best.verdict == model::Verdict::kConditional) return "";
  return best.verdict == model::Verdict::kPlausible ? "Leads, stitched from tests and not reproduced:" : "Set aside:";
}

std::string Listing(const campaign::Analysis& analysis, bool verbose) {
  const size_t indent = CountByStatus(analysis.findings).at("conditional") > 0 ? 29 : 27;  // The id and the verdict.
  std::string text;
  std::string_view section;
  for (const model::Cluster& cluster : analysis.findings.clusters) {
    if (const auto own = SectionOf(analysis.findings.cycles[cluster.cycles.front()]); own != section) {
      section = own;
      text += fmt::format("{}{}\n", text.empty() ? "" : "\n", section);
    }
    text += Line(analysis, cluster, indent, verbose);
    if (cluster.confirmation) continue;
    if (const std::string others = report::OtherLoops(analysis.catalogue, analysis.findings, cluster); !others.empty())
      text += fmt::format("{:<{}}also when one of these is slow: {}\n", "", indent, others);
  }
  return text;
}

std::string Legend(const model::Findings& findings) {
  const auto waiting = static_cast<size_t>(std::ranges::count_if(findings.clusters, [&](const model::Cluster& cluster) {
    return model::IsReported(findings.cycles[cluster.cycles.front()]) && report::AwaitsTest(findings, cluster);
  }));
  const auto open = static_cast<size_t>(std::ranges::count_if(findings.confirmations, [](const auto& outage) {
    return !outage.diagnosis && !model::IsHeldTest(outage.setup);
  }));
  return fmt::format(
      "\nConfirmed: CSnake reproduced this outage. {}Plausible: tests showed each edge of a cycle "
      "that "
      "leads back to its first fault. {}More: csnake show ID\n{}",
      CountByStatus(findings).at("conditional") > 0 ? "Conditional: it did so under the stress setting that it names. "
                                                    : "",
      waiting > 0 ? fmt::format("{} of these {} still to be put to the test. ", waiting, waiting == 1 ? "is" : "are")
                  : "",
      open > 0
          ? "No diagnosis was made of " + report::Counted(open, "outage") + ". `csnake soak --diagnose` makes one.\n"
          : "");
}

std::string EdgeList(const campaign::Analysis& analysis) {
  std::string text;
  for (const model::Edge& e : analysis.findings.edges)
    text += fmt::format("{:<5} {} -> {}  [{}; injected {}/{} mean {:.1f}, plain {}/{} mean {:.1f}, q {:.2g}{}]\n",
                        model::ToName(e.type), report::Describe(analysis.catalogue, e.cause),
                        report::Describe(analysis.catalogue, e.effect), e.workload, e.injected_with, e.injected_runs,
                        e.injected_mean, e.plain_with, e.plain_runs, e.plain_mean, e.q,
                        e.tipping.seconds > 0 ? fmt::format("; fires at {:.3g} s", e.tipping.seconds) : "");
  return text;
}

solver::Compatibility CompatibilityFor(const config::Config& config, const campaign::AnalysisOptions& options,
                                       const campaign::Analysis& analysis) {
  const auto level = solver::LevelFromName(options.compat.empty() ? config.compat : options.compat);
  return {analysis.catalogue, {.level = level.value_or(solver::Level::kChain), .unstable = analysis.unstable_terms}};
}

// Where hops of the cycle were seen in tests whose conditions contradict each other.
std::string Refused(const config::Config& config, const campaign::AnalysisOptions& options,
                    const campaign::Analysis& analysis, const model::Cycle& cycle) {
  solver::Compatibility compatible = CompatibilityFor(config, options, analysis);
  std::string text;
  for (const campaign::RefusedLink& link : campaign::RefusedLinks(analysis.findings, cycle, compatible)) {
    const model::Edge &into = analysis.findings.edges[link.into], &out = analysis.findings.edges[link.out];
    text += fmt::format("  {}: what {} showed cannot lead to what {} showed: {}\n",
                        report::Describe(analysis.catalogue, out.cause), into.workload, out.workload,
                        fmt::join(link.because, " contradicts "));
  }
  return text.empty() ? "" : "\nrefused, because one execution cannot have both:\n" + text;
}

// Every experiment that showed a hop of the cycle, also those that the story does not use.
std::string AllEvidence(const campaign::Analysis& analysis, const model::Cycle& cycle) {
  std::string text;
  for (size_t i = 0; i < cycle.edges.size(); ++i) {
    const model::Edge& hop = analysis.findings.edges[cycle.edges[i]];
    text += fmt::format("\nall evidence of edge {}:\n", i);
    for (const model::Edge& edge : analysis.findings.edges)
      if (edge.cause == hop.cause && edge.effect == hop.effect) text += "  " + report::Evidence(edge) + "\n";
  }
  return text;
}

template <typename Body>
int WithAnalysis(const Globals& globals, const campaign::AnalysisOptions& options, Body body) {
  const auto config = LoadConfig(globals);
  if (!config) return Report(config.error());
  auto analysis = campaign::AnalyzeStored(*config, options);
  if (!analysis) return Report(analysis.error());
  return body(*config, *analysis);
}

class AnalyzeCommand final : public Command {
 public:
  const char* name() const override { return "analyze"; }
  const char* help() const override { return "Find edges and cycles in the stored runs, without running anything"; }
  const char* example() const override { return "csnake analyze --compat paths -v"; }
  void AddFlags(CLI::App& app) override {
    AddAnalysisFlags(app, options_);
    app.add_flag("--calibrate", calibrate_,
                 "Measure the rate of false edges: analyse spare baseline runs as if they had a fault (`csnake profile "
                 "--repeat 35` makes them)");
  }
  int Run(const Globals& globals) override {
    if (calibrate_) return RunCalibration(globals);
    return WithAnalysis(globals, options_, [&](const config::Config& config, const campaign::Analysis& analysis) {
      if (globals.json())
        Print(report::ToJson(analysis.catalogue, analysis.findings, analysis.campaign,
                             campaign::OverrunsOf(config, analysis.soak_trials)));
      else
        Print((globals.verbosity > 0 ? EdgeList(analysis) : "") + Summary(analysis));
      return kPass;
    });
  }

 private:
  int RunCalibration(const Globals& globals) {
    constexpr double kMost = 1;  // Per 1,000 tests.
    const auto config = LoadConfig(globals);
    if (!config) return Report(config.error());
    const auto made = campaign::Calibrate(*config, options_.fdr);
    if (!made) return Report(made.error());
    const double rate = 1000 * static_cast<double>(made->edges) / static_cast<double>(made->tests);
    if (globals.json())
      Print(fmt::format(R"({{"experiments": {}, "tests": {}, "false_edges": {}, "per_1000_tests": {:.4f}}})"
                        "\n",
                        made->experiments, made->tests, made->edges, rate));
    else
      Print(fmt::format("{} false edges in {} tests, {:.4f} per 1,000, of {} experiments without a fault; {}\n",
                        made->edges, made->tests, rate, made->experiments,
                        rate <= kMost ? "calibrated" : "too many: these tests vary too much"));
    return rate <= kMost ? kPass : kInconclusive;
  }

  campaign::AnalysisOptions options_;
  bool calibrate_ = false;
};

class CyclesCommand final : public Command {
 public:
  const char* name() const override { return "cycles"; }
  const char* help() const override { return "List the findings, one line each; --json is for programs"; }
  const char* example() const override { return "csnake cycles --json > findings.json"; }
  void AddFlags(CLI::App& app) override {
    AddAnalysisFlags(app, options_);
    app.add_option("--status", statuses_, "Only findings with this verdict; repeatable")
        ->check(CLI::IsMember(std::vector<std::string>(kStatuses.begin(), kStatuses.end())));
    app.add_option("--new-since", baseline_, "Only findings that are not in this baseline file")
        ->check(CLI::ExistingFile);
  }
  int Run(const Globals& globals) override {
    return WithAnalysis(globals, options_, [&](const config::Config& config, campaign::Analysis& analysis) -> int {
      const report::Overruns overruns = campaign::OverrunsOf(config, analysis.soak_trials);
      const std::string summary = Summary(analysis);
      if (const auto good = KeepChosen(analysis); !good) return Report(good.error());
      if (!globals.json())
        Print(report::SurvivalText(analysis.catalogue, analysis.findings.survival, overruns,
                                   {.has_colours = HasColours()}) +
              (statuses_.empty() && baseline_.empty() ? DamageText(analysis.catalogue, analysis.findings.damage) : ""));
      if (globals.json())
        Print(report::ToJson(analysis.catalogue, analysis.findings, analysis.campaign, overruns));
      else if (analysis.findings.clusters.empty())
        Print((analysis.findings.cycles.empty() ? "No cycle found. " : "No finding matches. In all: ") + summary);
      else
        PrintFolded(Listing(analysis, globals.verbosity > 0) + Legend(analysis.findings) + summary);
      return kPass;
    });
  }

 private:
  model::Result<void> KeepChosen(campaign::Analysis& analysis) const {
    model::Findings& findings = analysis.findings;
    if (!baseline_.empty()) {
      const auto baseline = campaign::ReadBaseline(baseline_, baseline_);
      if (!baseline) return std::unexpected(baseline.error());
      std::vector<model::Cluster> fresh;
      for (const gate::Compared& one :
           gate::Compare(baseline->stories, gate::StoriesOf(analysis.catalogue, findings, report::kWording),
                         gate::CodeOf(analysis.catalogue)))
        if (one.status == gate::Status::kNew && *one.now < findings.clusters.size())
          fresh.push_back(findings.clusters[*one.now]);
      findings.clusters = std::move(fresh);
    }
    std::erase_if(findings.clusters, [&](const model::Cluster& cluster) {
      return !statuses_.empty() &&
             std::ranges::count(statuses_, StatusOf(findings.cycles[cluster.cycles.front()])) == 0;
    });
    return {};
  }

  campaign::AnalysisOptions options_;
  std::vector<std::string> statuses_;
  std::string baseline_;
};

class ShowCommand final : public Command {
 public:
  const char* name() const override { return "show"; }
  const char* help() const override {
    return "Show one finding: the line to fix or its cycle, with source and evidence";
  }
  const char* example() const override { return "csnake show a3f1 --source 3"; }
  void AddFlags(CLI::App& app) override {
    AddAnalysisFlags(app, options_);
    app.add_option("FP", fingerprint_, "Id of a finding, or fingerprint of a cycle, or a prefix of either")->required();
    app.add_option("--source", lines_, "Source lines around each fault")->check(CLI::Range(0, 50));
    app.add_flag("--evidence", evidence_, "List every experiment behind each edge, and all that persists in an outage");
  }
  int Run(const Globals& globals) override {
    return WithAnalysis(globals, options_,
                        [&](const config::Config& config, const campaign::Analysis& analysis) -> int {
                          const auto cycle = campaign::FindCycle(analysis, fingerprint_);
                          if (!cycle) return Report(cycle.error());
                          if (globals.json())
                            Print(report::ToJson(analysis.catalogue, analysis.findings, analysis.campaign,
                                                 campaign::OverrunsOf(config, analysis.soak_trials), *cycle));
                          else
                            PrintFolded(Text(config, analysis, **cycle));
                          return kPass;
                        });
  }

 private:
  std::string Text(const config::Config& config, const campaign::Analysis& analysis, const model::Cycle& cycle) const {
    const model::Confirmation* outage = report::ConfirmationOf(analysis.findings, cycle);
    std::string text = outage ? Diagnosis(analysis, *outage) + Outage(config, analysis, cycle, *outage) +
                                    Trials(analysis, *outage) +
                                    "  Repeat it: " + report::ReproCommand(fingerprint_, *outage) + "\n" +
                                    Namesakes(config, analysis, *outage)
                              : "";
    if (outage && !evidence_) return text + fmt::format("  More: csnake show {} --evidence\n", fingerprint_);
    if (cycle.edges.empty()) return text;
    text += (outage ? "\n" : "") + report::Show(analysis.catalogue, analysis.findings, cycle, config.root, lines_);
    return text + Refused(config, options_, analysis, cycle) + (evidence_ ? AllEvidence(analysis, cycle) : "");
  }

  std::string Diagnosis(const campaign::Analysis& analysis, const model::Confirmation& outage) const {
    return report::TerminalText(report::DiagnosedOf(analysis.catalogue, outage), evidence_) + "\n";
  }

  std::string Outage(const config::Config& config, const campaign::Analysis& analysis, const model::Cycle& cycle,
                     const model::Confirmation& outage) const {
    report::Telling telling{
        .heading = fmt::format("{}, {}: ", report::HeadingOf(analysis.findings, cycle), report::VerdictNameOf(outage)),
        .whole = evidence_};
    if (const auto cause = model::CauseOf(outage); cause && lines_ > 0)
      if (const model::Site* site = analysis.catalogue.Find(cause->site))
        telling.source = report::SourceLines(config.root, *site, lines_);
    if (!cycle.edges.empty()) telling.from_tests = report::Arrows(analysis.catalogue, analysis.findings, cycle);
    return report::Tell(analysis.catalogue, outage, TerminalWidth(), telling);
  }

  std::string Trials(const campaign::Analysis& analysis, const model::Confirmation& outage) const {
    const std::string retries = report::ClientRetriesIn(outage, analysis.soak_trials);
    std::string text = retries.empty() ? "" : "  " + retries + "\n";
    for (const model::Trial* trial : report::TrialsOf(outage, analysis.soak_trials)) {
      text += fmt::format("  Logs: csnake runs --trial {} -v ({}, {})\n", report::IdOf(*trial),
                          model::ToName(trial->role), model::ToName(trial->outcome));
      if (!evidence_) break;
    }
    return text;
  }

  // Outages in other soaks or under other conditions share the id of their line to repair, so no id leads to them.
  std::string Namesakes(const config::Config& config, const campaign::Analysis& analysis,
                        const model::Confirmation& shown) const {
    const model::Findings& findings = analysis.findings;
    const auto index = static_cast<size_t>(&shown - findings.confirmations.data());
    const std::string& id =
        std::ranges::find(findings.clusters, std::optional(index), &model::Cluster::confirmation)->id;
    std::string text;
    for (const model::Cluster& cluster : findings.clusters) {
      if (cluster.id != id || !cluster.confirmation || cluster.confirmation == index) continue;
      const model::Confirmation& other = findings.confirmations[*cluster.confirmation];
      text += evidence_ ? "\n" + Diagnosis(analysis, other) +
                              Outage(config, analysis, findings.cycles[cluster.cycles.front()], other)
                        : fmt::format("  Also {} in {}: {}\n", report::VerdictNameOf(other),
                                      report::OneLine(report::NameOf(other.setup)),
                                      report::AccountOf(analysis.catalogue, other).headline);
    }
    return text;
  }

  campaign::AnalysisOptions options_;
  std::string fingerprint_;
  int lines_ = 1;
  bool evidence_ = false;
};

class ScoreCommand final : public Command {
 public:
  const char* name() const override { return "score"; }
  const char* help() const override { return "Compare the findings with a list of known cycles"; }
  const char* example() const override { return "csnake score --truth truth.yml"; }
  void AddFlags(CLI::App& app) override {
    AddAnalysisFlags(app, options_);
    app.add_option("--policy", policy_,
                   "Replay a share of the stored runs in this order: most promising first, or random; naive: use all "
                   "runs, but only look for faults that cause themselves; exhaustive: all runs; 3pa: as promise")
        ->check(CLI::IsMember({"promise", "random", "naive", "exhaustive", "3pa"}));
    app.add_option("--share", replay_.share, "Share of the stored runs with a fault that --policy may use")
        ->check(CLI::Range(0.001, 1.0))
        ->capture_default_str();
    app.add_option("--truth", truth_, "truth.yml of the target")->required()->type_name("FILE");
    app.add_option("--soak", soaks_, "Only outages of soaks whose name matches this regular expression")
        ->type_name("RE");
  }
  int Run(const Globals& globals) override {
    const auto config = LoadConfig(globals);
    if (!config) return Report(config.error());
    const bool replayed = !policy_.empty() && policy_ != "naive" && policy_ != "exhaustive";
    if (policy_ == "random") replay_.order = campaign::Explorer::Order::kRandom;
    if (globals.seed_given) replay_.seed = globals.seed;
    const auto analysis = replayed             ? campaign::Replay(*config, replay_, options_)
                          : policy_ == "naive" ? Naive(*config)
                                               : campaign::AnalyzeStored(*config, options_);
    return analysis ? Score(globals, *config, *analysis, replayed) : Report(analysis.error());
  }

 private:
  // Faults that cause themselves in one test.
  model::Result<campaign::Analysis> Naive(const config::Config& config) {
    const auto campaign = store::Campaign::Open(config.root, store::OpenMode::kRead);
    if (!campaign) return std::unexpected(campaign.error());
    options_.length_max = 1;
    return campaign::AnalyzeSome(**campaign, **campaign, config, options_);
  }

  static model::Result<score::Search> SearchOf(const config::Config& config, const campaign::Analysis& analysis,
                                               const std::regex& soaks) {
    const auto campaign = store::Campaign::Open(config.root, store::OpenMode::kRead);
    return campaign ? score::ReadSearch(**campaign, analysis.soak_trials, soaks) : std::unexpected(campaign.error());
  }

  int Score(const Globals& globals, const config::Config& config, const campaign::Analysis& analysis,
            bool replayed) const {
    const auto rule = policy_ == "naive" ? score::Rule::kAlone : score::Rule::kWhole;
    const double fdr = options_.fdr > 0 ? options_.fdr : config.fdr;
    solver::Compatibility compatible = CompatibilityFor(config, options_, analysis);
    score::Questions ask;
    ask.cycles_among = [&](const score::Faults& faults) {
      return stitcher::CyclesAmong(faults, analysis.catalogue, analysis.findings.edges, compatible, {.q_max = fdr});
    };
    ask.why_refused = [&](std::span<const score::Faults> hops) {
      return stitcher::WhyRefused(hops, analysis.findings.edges, compatible);
    };
    ask.why_no_edge = [&](const auto& causes, const auto& effects) -> model::Result<std::string> {
      auto reason = campaign::WhyNoEdge(config, causes, effects);
      if (reason && replayed) return "not by the runs of this budget; by all that are stored: " + *reason;
      return reason;
    };
    model::Findings findings = analysis.findings;
    const auto chosen = ToRegex("--soak", soaks_);
    if (!chosen) return Report(chosen.error());
    std::erase_if(findings.confirmations,
                  [&](const model::Confirmation& one) { return !std::regex_search(one.setup.name, *chosen); });
    for (model::Cluster& cluster : findings.clusters) {
      if (!cluster.confirmation) continue;
      const auto kept =
          std::ranges::find(findings.confirmations, analysis.findings.confirmations[*cluster.confirmation]);
      cluster.confirmation.reset();
      if (kept != findings.confirmations.end()) cluster.confirmation = kept - findings.confirmations.begin();
    }
    const auto search = analysis.trials > 0 ? SearchOf(config, analysis, *chosen) : score::Search();
    if (!search) return Report(search.error());
    auto scored = score::ScoreAgainst(truth_, config.root, analysis.catalogue, findings, rule, ask, *search);
    if (!scored) return Report(scored.error());
    scored->soaked = analysis.trials > 0;
    const score::Effort effort{analysis.experiments, analysis.runs, replayed ? 0 : analysis.wall_s};
    Print(globals.json() ? score::ToJson(*scored, effort) : score::ToText(*scored, effort));
    return kPass;
  }

  campaign::AnalysisOptions options_;
  campaign::ReplayOptions replay_;
  std::string truth_, soaks_, policy_;
};

}  // namespace

std::unique_ptr<Command> MakeAnalyze() { return std::make_unique<AnalyzeCommand>(); }
std::unique_ptr<Command> MakeCycles() { return std::make_unique<CyclesCommand>(); }
std::unique_ptr<Command> MakeShow() { return std::make_unique<ShowCommand>(); }
std::unique_ptr<Command> MakeScore() { return std::make_unique<ScoreCommand>(); }

}  // namespace csnake::cli
