// explore: the findings in a browser, or as one HTML file.
#include <fmt/format.h>
#include <spawn.h>

#include <CLI/CLI.hpp>
#include <array>
#include <chrono>
#include <filesystem>
#include <mutex>
#include <random>
#include <set>
#include <thread>

#include "campaign/analysis.h"
#include "campaign/gating/decisions.h"
#include "campaign/gating/known.h"
#include "campaign/gating/project.h"
#include "campaign/tests/refusals.h"
#include "cli/command.h"
#include "cli/files.h"
#include "cli/terminal/interrupt.h"
#include "cli/terminal/output.h"
#include "gate/rules/times.h"
#include "report/explorer/api/api.h"
#include "report/explorer/api/saved_page.h"
#include "report/explorer/api/triage.h"
#include "report/explorer/api/watch.h"
#include "report/explorer/server/page.h"
#include "report/explorer/server/server.h"
#include "report/text/judgement.h"
#include "runner/tests/repro.h"
#include "runner/tests/revision.h"

namespace csnake::cli {
namespace {

using model::Result;

constexpr int kTriageCommits = 200;  // Whose decisions are shown.

std::string MakeToken() {
  std::random_device random;  // The kernel's.
  return fmt::format("{:08x}{:08x}{:08x}{:08x}", random(), random(), random(), random());
}

std::vector<explorer::Refusal> Refused(const config::Config& config, const model::Catalogue& catalogue,
                                       const model::Findings& findings, const std::set<std::string>& unstable_terms,
                                       const model::Cluster& cluster) {
  std::vector<explorer::Refusal> refusals;
  solver::Compatibility compatible(
      catalogue,
      {.level = solver::LevelFromName(config.compat).value_or(solver::Level::kChain), .unstable = unstable_terms});
  for (campaign::RefusedLink& link :
       campaign::RefusedLinks(findings, findings.cycles[cluster.cycles.front()], compatible))
    refusals.push_back({findings.edges[link.out].cause, findings.edges[link.into].workload,
                        findings.edges[link.out].workload, std::move(link.because)});
  return refusals;
}

Result<explorer::Command> Repeat(const config::Config& config, const store::Campaign& campaign,
                                 const model::Experiment& experiment) {
  auto repro = runner::ReproCommand(config, campaign, experiment, "$(mktemp -d)");
  if (!repro) return std::unexpected(repro.error());
  return explorer::Command{std::filesystem::path(repro->directory).lexically_proximate(config.root),
                           std::move(repro->environment), std::move(repro->arguments)};
}

// Says of each finding what the baseline knows, and what that has besides; nothing without one.
Result<void> CompareWithBaseline(const config::Config& config, const store::Campaign& campaign,
                                 const campaign::Analysis& analysis, explorer::Analysed& analysed) {
  const auto text = campaign::ReadBaselineText(config);
  if (!text) return std::unexpected(text.error());
  if (text->empty()) return {};
  auto baseline = store::BaselineFromText(*text, config.gate.baseline);
  if (!baseline) return std::unexpected(baseline.error());
  const auto tried = gate::ReadTried(campaign, analysis.soak_trials);
  if (!tried) return std::unexpected(tried.error());
  const auto stories = gate::StoriesOf(analysis.catalogue, analysis.findings, report::kWording);
  const auto cells = gate::CellsOf(analysis.catalogue, analysis.findings.survival);
  analysed.baseline = explorer::BaselineTimes{
      gate::SlowerCells(baseline->outcomes, cells, tried->code),
      gate::OneSidedTimes(baseline->outcomes, cells, tried->code, "the baseline file", "this campaign")};
  for (const gate::Compared& one : gate::Compare(baseline->stories, stories, *tried)) {
    const std::string status(gate::ToName(one.status));
    if (one.status == gate::Status::kNew || one.status == gate::Status::kKnown)
      analysed.status[stories[*one.now].id] = status;
    else
      analysed.gone.push_back({baseline->stories[*one.before].id, status, baseline->stories[*one.before].words});
  }
  return {};
}

std::vector<explorer::TriageChange> ReadTriageChanges(const config::Config& config) {
  std::vector<explorer::TriageChange> changes;
  for (runner::FileChange& one :
       runner::ChangesOf(config.root, config.gate.triage, kTriageCommits).value_or(std::vector<runner::FileChange>()))
    changes.push_back(
        {std::move(one.commit), std::move(one.author), one.at_s, std::move(one.before), std::move(one.after)});
  return changes;
}

// Without git nothing is known of earlier decisions, which is no error. Read once for each commit: git
// goes through the whole history.
std::function<std::vector<explorer::TriageChange>()> TriageChanges(const config::Config& config) {
  struct Latest {
    std::mutex mutex;
    std::string commit;
    std::vector<explorer::TriageChange> changes;
  };
  return [&config, latest = std::make_shared<Latest>()] {
    const std::string commit = runner::FindRevision(config.root, "HEAD").value_or("");
    const std::lock_guard lock(latest->mutex);
    if (latest->commit != commit) latest->changes = ReadTriageChanges(config), latest->commit = commit;
    return latest->changes;
  };
}

Result<void> DecideNow(const config::Config& config, std::span<const store::Change> changes) {
  const auto campaign = store::Campaign::Open(config.root, store::OpenMode::kRead);
  const auto now =
      campaign ? campaign::ReadNow(**campaign, config, report::kWording) : std::unexpected(campaign.error());
  return now ? campaign::Decide(config, changes, now->stories, WriteFile) : std::unexpected(now.error());
}

std::shared_ptr<explorer::TriageFile> TriageFor(const config::Config& config) {
  return std::make_shared<explorer::TriageFile>(
      explorer::TriageOptions{.path = campaign::TriagePath(config),
                              .name = config.gate.triage,
                              .folder = config.root,
                              .read = campaign::ReadText,
                              .write = [&config](auto changes) { return DecideNow(config, changes); },
                              .changes = TriageChanges(config),
                              .today = campaign::Today});
}

explorer::Conclusions ConclusionsFor(const config::Config& config) {
  return {.analyse = [&config](const store::Campaign& campaign) -> Result<explorer::Analysed> {
            auto analysis = campaign::Analyze(campaign, config, {});
            if (!analysis) return std::unexpected(analysis.error());
            explorer::Analysed analysed{.campaign = analysis->campaign, .experiments = analysis->experiments};
            if (const auto good = CompareWithBaseline(config, campaign, *analysis, analysed); !good)
              return std::unexpected(good.error());
            analysed.findings = std::move(analysis->findings);
            analysed.unstable_terms = std::move(analysis->unstable_terms);
            analysed.catalogue = std::move(analysis->catalogue);
            analysed.overruns = campaign::OverrunsOf(config, analysis->soak_trials);
            analysed.trials = std::move(analysis->soak_trials);
            return analysed;
          },
          .refused = [&config](
                         const auto& catalogue, const auto& findings, const auto& unstable_terms,
                         const auto& cluster) { return Refused(config, catalogue, findings, unstable_terms, cluster); },
          .repeat = [&config](const store::Campaign& campaign,
                              const model::Experiment& experiment) { return Repeat(config, campaign, experiment); }};
}

void OpenBrowser(const std::string& address) {
  std::array<std::string, 2> words = {"xdg-open", address};
  std::array<char*, 3> arguments = {words[0].data(), words[1].data(), nullptr};
  if (posix_spawnp(nullptr, words[0].c_str(), nullptr, nullptr, arguments.data(), environ) != 0)
    std::fprintf(stderr,
                 "csnake: no browser could be started (xdg-open is missing); open the address above yourself\n");
}

class ExploreCommand final : public Command {
 public:
  const char* name() const override { return "explore"; }
  const char* help() const override {
    return "Explore the findings in a browser: each sustaining loop, with its evidence in the source";
  }
  const char* example() const override { return "csnake explore --open"; }
  void AddFlags(CLI::App& app) override {
    app.add_option("--port", port_, "Port to listen on; 0: a free one")->capture_default_str();
    app.add_option(
           "--address", address_,
           "Address to listen on. Any but the default admits other machines that know the token, without encryption")
        ->capture_default_str();
    app.add_flag("--open", open_, "Open the browser");
    app.add_flag("--read-only", read_only_, "Decisions about findings are shown and cannot be changed");
    app.add_option("--save", file_, "Write the page and its data into one HTML file, and exit")->type_name("FILE");
  }

  int Run(const Globals& globals) override {
    const auto config = LoadConfig(globals);
    if (!config) return Report(config.error());
    const explorer::Conclusions conclusions = ConclusionsFor(*config);
    const auto campaign = store::Campaign::Open(config->root, store::OpenMode::kRead);
    if (!campaign) return Report(campaign.error());
    if (globals.verbosity >= 0) std::fprintf(stderr, "Reading the campaign ...\n");  // A large one takes a while.
    const auto snapshot = explorer::ReadSnapshot(config->root, **campaign, conclusions);
    if (!snapshot) return Report(snapshot.error());
    return file_.empty() ? Serve(*config, conclusions, *snapshot) : Save(*config, conclusions, **snapshot);
  }

 private:
  int Save(const config::Config& config, const explorer::Conclusions& conclusions, const explorer::Snapshot& snapshot) {
    const auto triage = TriageFor(config);
    const auto decisions = triage->Read();
    if (!decisions) return Report(decisions.error());
    const auto page = explorer::SavedPage(explorer::Page(), snapshot,
                                          explorer::MarksOf(snapshot, *decisions, triage->ReadHistory()), conclusions);
    if (!page) return Report(page.error());
    if (const auto good = WriteTo(file_, *page); !good) return Report(good.error());
    if (IsStdout(file_)) return kPass;
    Print(fmt::format("{}: {:.1f} MB, opens in any browser without network\n", file_,
                      static_cast<double>(page->size()) / 1e6));
    return kPass;
  }

  int Serve(const config::Config& config, const explorer::Conclusions& conclusions,
            const std::shared_ptr<const explorer::Snapshot>& snapshot) {
    auto listening = explorer::Server::Listen(address_, port_);
    if (!listening) return Report(listening.error());
    const std::string token = MakeToken();
    const uint16_t port = (*listening)->port();
    explorer::Api api({.page = std::string(explorer::Page()),
                       .access = explorer::AccessTo(address_, port, token),
                       .conclusions = conclusions,
                       .triage = TriageFor(config),
                       .read_only = read_only_},
                      snapshot);
    const std::unique_ptr<explorer::Server> server = *std::move(listening);  // Ends before what it calls.
    CatchInterrupts();
    const explorer::Watch watch({.root = config.root,
                                 .conclusions = conclusions,
                                 .triage = campaign::TriagePath(config),
                                 .baseline = campaign::BaselinePath(config),
                                 .api = api,
                                 .publish = [&](std::string live) { server->Publish(std::move(live)); }},
                                snapshot);
    server->Start([&](const explorer::Request& request) { return api.Answer(request); });
    const std::string host = address_.contains(':') ? "[" + address_ + "]" : address_;
    const std::string address = fmt::format("http://{}:{}/?token={}", host, port, token);
    Print(address + "\n");
    if (std::fflush(stdout) != 0) return kInconclusive;  // Nobody could learn the token; main() tells the cause.
    std::fprintf(stderr, "Ctrl-C ends it.\n");
    if (open_) OpenBrowser(address);
    while (Interrupted() == 0) std::this_thread::sleep_for(std::chrono::milliseconds(100));
    return kPass;
  }

  uint16_t port_ = 0;
  std::string address_ = "127.0.0.1";
  bool open_ = false;
  bool read_only_ = false;
  std::string file_;
};

}  // namespace

std::unique_ptr<Command> MakeExplore() { return std::make_unique<ExploreCommand>(); }

}  // namespace csnake::cli
