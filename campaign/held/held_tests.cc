#include "campaign/held/held_tests.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <ranges>
#include <set>
#include <utility>

#include "campaign/analysis.h"
#include "campaign/held/closings.h"
#include "campaign/impact/recording.h"
#include "campaign/slurm/cluster.h"
#include "campaign/tests/growing_work.h"
#include "campaign/tuning.h"
#include "runner/tests/origin.h"
#include "runner/tests/profile.h"
#include "runner/tests/test_network.h"

namespace csnake::campaign {
namespace {

using model::Code;
using model::Result;
using State = HeldResult::State;
using Profiles = std::vector<runner::WorkloadProfile>;

struct Tests {
  Profiles profiles;
  std::set<std::string> isolated;  // Their runs have a network of their own.
};

Result<Tests> TestsOf(const store::Campaign& campaign, const model::Catalogue& catalogue) {
  const auto workloads = campaign.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  Tests tests;
  for (const store::Workload& workload : *workloads) {
    if (!workload.excluded.empty()) continue;
    auto profile = runner::SummariseProfile(campaign, catalogue, workload.name);
    if (!profile) return std::unexpected(profile.error());
    tests.profiles.push_back(*std::move(profile));
    if (runner::HasOwnNetwork(workload)) tests.isolated.insert(workload.name);
  }
  return tests;
}

const runner::WorkloadProfile* ProfileOf(const Profiles& profiles, const std::string& test) {
  const auto profile = std::ranges::find(profiles, test, &runner::WorkloadProfile::workload);
  return profile == profiles.end() ? nullptr : &*profile;
}

// A finding that a held test has made conditional may still lack trials, such as those for its threshold.
bool IsOpen(const model::Findings& findings, const model::Cluster& cluster) {
  const model::Cycle& best = findings.cycles[cluster.cycles.front()];
  return cluster.confirmation ? model::IsHeldTest(findings.confirmations[*cluster.confirmation].setup)
                              : model::IsReported(best);
}

Result<std::vector<Closing>> ChosenClosings(const Analysis& analysis, const Tests& tests, const HeldOptions& options) {
  const auto chosen = options.finding.empty() ? Result<size_t>() : FindFinding(analysis, options.finding);
  if (!chosen) return std::unexpected(chosen.error());
  const std::vector<GrowingLoop> growing = GrowingLoops(analysis.catalogue, tests.profiles);
  const auto grows = [&](model::SiteId loop) { return std::ranges::count(growing, loop, &GrowingLoop::loop) > 0; };
  const ClosingIn of_any = [&](const std::string& test, model::SiteId loop) -> std::optional<Closing> {
    const runner::WorkloadProfile* profile = ProfileOf(tests.profiles, test);
    if (profile == nullptr || !profile->sites.contains(loop)) return std::nullopt;
    if (options.only_simulated && profile->clock == model::Clock::kReal) return std::nullopt;
    const runner::SiteProfile& seen = profile->sites.at(loop);
    if (seen.entries == 0 || seen.iterations == 0) return std::nullopt;
    const model::Site& site = *analysis.catalogue.Find(loop);
    const int64_t iterations =
        std::llround(std::ceil(grows(loop) ? SizeOf(site, *profile) : seen.iterations / seen.entries));
    return Closing{.finding = "",
                   .held = {test, loop, iterations, tests.isolated.contains(test)},
                   .pace = profile->Pace(),
                   .frequency = FrequencyOf(site, *profile)};
  };
  const ClosingIn of_growing = [&](const std::string& test, model::SiteId loop) {
    return grows(loop) ? of_any(test, loop) : std::nullopt;
  };
  std::vector<Closing> closings;
  const auto add = [&](std::vector<Closing> more) {
    for (Closing& closing : more)
      if (std::ranges::count(closings, closing.held, &Closing::held) == 0) closings.push_back(std::move(closing));
  };
  const model::Findings& findings = analysis.findings;
  for (size_t i = 0; i < findings.clusters.size(); ++i)
    if (options.finding.empty() ? IsOpen(findings, findings.clusters[i]) : i == *chosen)
      add(ClosingsOf(analysis.catalogue, findings, findings.clusters[i], options.only_growing ? of_growing : of_any));
  if (options.finding.empty()) add(ClosingsOfHalves(analysis.catalogue, findings.edges, of_growing));
  return closings;
}

std::string WhyNotClosed(std::span<const model::Trial> trials) {
  const auto any = [&](bool is_slowed, bool has_trigger, const auto& test) {
    return std::ranges::any_of(trials, [&](const model::Trial& trial) {
      return trial.setup.condition.slowed.has_value() == is_slowed && trial.trigger.IsNothing() != has_trigger &&
             trial.knocked_out.empty() && test(trial.outcome);
    });
  };
  const auto is_lost = [](model::Outcome outcome) { return outcome == model::Outcome::kDown; };
  if (any(false, true, is_lost) || any(true, true, is_lost)) return "a process ended or stood still";
  const auto is_dosed = [](const model::Trial& trial) {
    return trial.setup.condition.slowed && !trial.trigger.IsNothing() && trial.knocked_out.empty();
  };
  auto dosed = trials | std::views::filter(is_dosed);
  if (!dosed.empty() && std::ranges::all_of(dosed, HasFinishedRecovery))
    return "the slowed recovery finished, and did not start again";
  if (any(false, true, model::Persists)) return "errors keep occurring without the dose too";
  if (any(true, false, model::Persists)) return "errors keep occurring without a recovery too";
  if (any(true, true, model::Persists)) return "errors came back, but no repeat and ablation tied them to a check";
  return any(true, true, model::IsBack) ? "the slowed recovery finished, and no error came back"
                                        : "the dose slowed nothing after the driver was held";
}

class HeldTests {
 public:
  HeldTests(const config::Config& config, const HeldOptions& options, soak::Sites& sites, store::Campaign& campaign,
            runner::ProgressSink& sink, const std::atomic<int>& stop)
      : config_(config), options_(options), sites_(sites), campaign_(campaign), sink_(sink), stop_(stop) {}

  Result<HeldReport> Run(std::span<const Closing> closings, const Profiles& profiles) {
    std::vector<Closing> closed;
    for (const Closing& closing : closings) {
      // The checks of one recovery mostly fire together, so a half cycle with the same check or loop would add nothing.
      const auto covers = [&](const Closing& one) {
        return closing.finding.empty() ? one.check == closing.check || one.held.loop == closing.held.loop
                                       : one.finding == closing.finding;
      };
      if (std::ranges::any_of(closed, covers)) continue;
      auto result = Attempt(closing, ProfileOf(profiles, closing.held.test)->clock);
      if (!result) return std::unexpected(result.error());
      if (result->state == State::kClosed) closed.push_back(closing);
      if (options_.attempted) options_.attempted(*result);
      report_.results.push_back(*std::move(result));
    }
    return std::move(report_);
  }

 private:
  int64_t LeftNs() const {
    return options_.soak.session.budget_ns -
           std::chrono::nanoseconds(std::chrono::steady_clock::now() - begin_).count();
  }
  bool MayBegin() const {
    return !report_.interrupted && (options_.soak.session.budget_ns == 0 || LeftNs() >= kWorthBeginningNs);
  }

  Result<HeldResult> Attempt(const Closing& closing, model::Clock clock) {
    const model::Site& loop = *sites_.Now()->Find(closing.held.loop);
    HeldResult result{closing.finding, fmt::format("{}:{}", loop.file, loop.line), closing.held.test};
    const auto ends = [&](State state, std::string why) {
      return HeldResult{result.finding, result.loop, result.test, state, std::move(why)};
    };
    if (IsTooSlow(closing))
      return ends(
          State::kNotHeld,
          fmt::format("each round of the loop would take {:.0f} s, which is too long to watch many", closing.needed_s));
    auto trials = campaign_.ReadTrials();
    if (!trials) return std::unexpected(trials.error());
    for (std::vector<model::TrialPlan> plans = FirstPlansOf(closing, *trials); MayBegin();) {
      const auto report = RunSession(closing, plans, clock);
      if (!report && report.error().code == Code::kUnavailable) return ends(State::kNotHeld, report.error().message);
      if (!report) return std::unexpected(report.error());
      report_.interrupted = report->interrupted;
      if (!report->conclusions.confirmed.empty()) return ends(State::kClosed, "");
      const std::vector<model::TrialPlan> before = std::exchange(plans, FirstPlansOf(closing, report->trials));
      if (report->left + report->left_conditional > 0 || (!plans.empty() && plans == before)) break;
      if (plans.empty()) return ends(State::kNotClosed, WhyNotClosed(report->trials));
    }
    return result;
  }

  // The dose was measured on the clock of the test's baseline runs, and holds only there.
  Result<soak::Report> RunSession(const Closing& closing, std::vector<model::TrialPlan> plans, model::Clock clock) {
    config::Config config = config_;
    config.clock = clock == model::Clock::kReal ? "real" : "simulated";
    const soak::SessionOptions& asked = options_.soak.session;
    soak::SessionOptions session{.sweep = {.unexplained = std::move(plans)},
                                 .budget_ns = asked.budget_ns > 0 ? std::max<int64_t>(1, LeftNs()) : 0,
                                 .jobs = asked.jobs,
                                 .until_found = true,
                                 .machines = slurm::ForTrials(options_.soak.cluster)};
    return soak::RunSession(config, {model::SetupOf(closing.held)}, session, sites_, campaign_, sink_, stop_);
  }

  const config::Config& config_;
  const HeldOptions& options_;
  soak::Sites& sites_;
  store::Campaign& campaign_;
  runner::ProgressSink& sink_;
  const std::atomic<int>& stop_;
  const std::chrono::steady_clock::time_point begin_ = std::chrono::steady_clock::now();
  HeldReport report_;
};

}  // namespace

std::string_view ToName(State state) {
  constexpr std::array<std::string_view, 4> kNames = {"closed", "not closed", "not held", "unfinished"};
  return kNames[static_cast<size_t>(state)];
}

std::string ToText(const HeldResult& result) {
  const std::string loop = (result.finding.empty() ? "" : result.finding + ": ") + "the loop at " + result.loop;
  const std::string why = result.why.substr(0, result.why.find('\n'));
  switch (result.state) {
    case State::kClosed:
      return fmt::format("{} closed in the test {}; `csnake cycles` lists it as conditional", loop, result.test);
    case State::kNotClosed:
      return fmt::format("{} did not close in the test {}: {}", loop, result.test, why);
    case State::kNotHeld:
      return fmt::format("{} could not be tried: {}", loop, why);
    case State::kUnfinished:
      break;
  }
  return fmt::format("{} has trials left in the test {}; `csnake soak --in-tests` continues them", loop, result.test);
}

Result<HeldReport> RunHeldTests(const config::Config& config, const HeldOptions& options, store::Campaign& campaign,
                                runner::ProgressSink& sink, const std::atomic<int>& stop) {
  const auto recording = impact::Recording::Begin(config, impact::User::kSoaks, campaign, sink);
  if (!recording) return std::unexpected(recording.error());
  if (const auto is_held = [](const model::Trial& trial) { return model::IsHeldTest(trial.setup); }; options.soak.fresh)
    if (auto good = campaign.ForgetTrials(is_held); !good) return std::unexpected(good.error());
  const auto analysis = Analyze(campaign, config, {});
  if (!analysis) return std::unexpected(analysis.error());
  if (analysis->findings.edges.empty() && options.finding.empty()) return HeldReport();
  const auto tests = TestsOf(campaign, analysis->catalogue);
  if (!tests) return std::unexpected(tests.error());
  const auto closings = ChosenClosings(*analysis, *tests, options);
  if (!closings) return std::unexpected(closings.error());
  if (closings->empty()) return HeldReport();
  auto project = runner::JoinCampaign(config, options.soak.seed, campaign, sink);
  if (!project) return std::unexpected(project.error());
  soak::Sites sites(config.root, *std::move(project));
  if (auto good = (*recording)->Watch(slurm::OpenedIn(options.soak.cluster)); !good)
    return std::unexpected(good.error());
  auto report = HeldTests(config, options, sites, campaign, sink, stop).Run(*closings, tests->profiles);
  if (const auto good = (*recording)->End(); !good && report) return std::unexpected(good.error());
  return report;
}

}  // namespace csnake::campaign
