#include "campaign/phases.h"

#include <algorithm>
#include <chrono>
#include <set>
#include <utility>

#include "campaign/gating/anew.h"
#include "campaign/gating/basis.h"
#include "campaign/held/held_tests.h"
#include "campaign/impact/work_tree.h"
#include "campaign/renew.h"
#include "campaign/tuning.h"
#include "store/campaign/strikes.h"

namespace csnake::campaign {
namespace {

using model::Code;
using model::Result;
using std::chrono::steady_clock;

constexpr int64_t kWorthHoldingNs = 300 * kSecond;

// The runs before the soak trials and those after them are one campaign.
void AddEarlier(const runner::Summary& earlier, runner::Summary& later) {
  later.profile_runs += earlier.profile_runs;
  later.injection_runs += earlier.injection_runs;
  later.crashed_runs += earlier.crashed_runs;
  later.stored_before = earlier.stored_before;
  for (const auto& [loss, times] : earlier.losses) later.losses[loss] += times;
}

class Phases {
 public:
  Phases(const config::Config& config, CampaignOptions options, store::Campaign& campaign, runner::ProgressSink& sink,
         const std::atomic<int>& stop)
      : config_(config),
        options_(std::move(options)),
        budget_(options_.tests.budget),
        campaign_(campaign),
        sink_(sink),
        stop_(stop) {}

  Result<CampaignReport> Run() {
    if (auto good = Narrow(); !good) return std::unexpected(good.error());
    auto report = Work();
    if (report && Settles(*report))
      if (auto good = Settle(report->tests.complete, campaign_); !good) return std::unexpected(good.error());
    return report;
  }

 private:
  Result<CampaignReport> Work() {
    const bool soaks = options_.with_soaks && !config_.soaks.empty();
    const bool only_strikes = options_.striking == Striking::kOnly;
    if (auto good = Strikes(budget_.time_ns / (only_strikes ? 1 : soaks ? 4 : 2)); !good)
      return std::unexpected(good.error());
    if (only_strikes || report_.interrupted || HasFound()) return std::move(report_);
    auto report = AfterStrikes(soaks);
    if (!report) return report;
    report_ = *std::move(report);
    if (report_.strikes && !report_.strikes->complete && !report_.interrupted && HasTimeLeft())
      if (auto good = Strikes(budget_.time_ns > 0 ? left_ns() : 0); !good) return std::unexpected(good.error());
    return std::move(report_);
  }

  bool HasFound() const { return options_.strikes.until_found && report_.strikes && report_.strikes->found > 0; }

  // A budget of runs, a choice of faults and a cluster are all meant for experiments. A change does not narrow the
  // strikes down, so only a budget bounds them then.
  bool Explores() const {
    const Aim& aim = options_.tests.aim;
    return options_.striking == Striking::kOnly ||
           (options_.striking == Striking::kOn && budget_.runs == 0 &&
            (options_.since.empty() || budget_.time_ns > 0) && aim.kind.empty() && aim.file.empty() &&
            aim.function.empty() && aim.faults.empty() && options_.tests.cluster == nullptr);
  }

  // What keeps the tests from running at all is told by the experiments that follow.
  Result<void> Strikes(int64_t time_ns) {
    const bool is_alone = options_.striking == Striking::kOnly;
    if (!is_alone && (options_.striking == Striking::kOff || config_.tests.empty())) return {};
    if (!is_alone && time_ns > 0 && time_ns < kWorthBeginningNs) return {};
    const auto stored = store::ReadStrikes(campaign_);
    if (!stored) return std::unexpected(stored.error());
    if (!Explores() && stored->again.empty()) return {};
    const steady_clock::time_point begin = steady_clock::now();
    StrikeOptions& options = options_.strikes;
    options.run = options_.tests.run;
    options.budget_ns = time_ns;
    if (options_.striking == Striking::kOnly) options.budget_strikes = budget_.runs;
    options.shard = options_.tests.aim.shard;
    options.only_again = !Explores();
    auto made = RunStrikes(config_, options, campaign_, sink_, stop_);
    struck_ns_ += std::chrono::nanoseconds(steady_clock::now() - begin).count();
    if (!made && (is_alone || (made.error().code != Code::kUnavailable && made.error().code != Code::kNothingToTest)))
      return std::unexpected(made.error());
    if (!made) {
      if (made.error().code == Code::kUnavailable)
        sink_.OnMessage(runner::Severity::kWarning, "no strikes: " + made.error().message);
      return {};
    }
    made->made += report_.strikes ? report_.strikes->made : 0;
    report_.interrupted = made->interrupted;
    report_.strikes = *std::move(made);
    return {};
  }

  // Of a part of the budget. It stays above 0, which would mean no limit.
  int64_t LessStrikes(int64_t time_ns) const { return time_ns > 0 ? std::max<int64_t>(1, time_ns - struck_ns_) : 0; }

  Result<CampaignReport> AfterStrikes(bool soaks) {
    if (options_.with_soaks && !soaks && !options_.takes_over && options_.since.empty() && budget_.runs == 0)
      return TestsAndHeldTests();
    const int64_t time_ns = LessStrikes(soaks ? budget_.time_ns / 2 - later_ns() : budget_.time_ns);
    if (auto good = Tests(time_ns, soaks || renewal_.only); !good) return std::unexpected(good.error());
    if (!soaks || report_.interrupted) return std::move(report_);
    Soaks();
    if (report_.interrupted || report_.failed || report_.tests.complete || budget_.runs > 0 || EndsWithSoaks() ||
        left_ns() < kWorthBeginningNs + report_.tests.runs.listing_ns)
      return std::move(report_);
    Say("the rest of the time goes to experiments with the tests");
    if (auto good = Tests(left_ns(), true); !good) return std::unexpected(good.error());
    return std::move(report_);
  }

  // Without a soak, only a held test can confirm a stitched cycle. Those trials take minutes, so a short budget keeps no time
  // for them. A first short round of experiments mostly shows the loops that grow. Each further one takes half of the
  // time that is left.
  Result<CampaignReport> TestsAndHeldTests() {
    options_.tests.campaign_ns = budget_.time_ns;
    for (bool is_last = false; !is_last;) {
      is_last = budget_.time_ns == 0 || left_ns() < kWorthHoldingNs;
      const int64_t time_ns = !tested_ && is_last ? LessStrikes(budget_.time_ns)
                              : is_last           ? left_ns()
                                                  : left_ns() / (tested_ ? 2 : 3);
      if (auto good = Tests(time_ns, false); !good) return std::unexpected(good.error());
      if (report_.interrupted || !HasTimeLeft()) break;
      if (auto good = HoldTests(is_last || report_.tests.complete); !good) return std::unexpected(good.error());
      is_last = is_last || report_.interrupted || report_.tests.complete || !HasTimeLeft();
    }
    return std::move(report_);
  }

  bool HasTimeLeft() const {
    return budget_.time_ns == 0 || left_ns() >= kWorthBeginningNs + report_.tests.runs.listing_ns;
  }

  // A test in real time waits for the last round, because its trials could take all the time of the experiments.
  Result<void> HoldTests(bool is_last) {
    HeldOptions options{.soak = {.seed = options_.tests.run.seed, .cluster = options_.tests.cluster},
                        .only_growing = true,
                        .only_simulated = !is_last};
    options.soak.session.budget_ns = budget_.time_ns > 0 ? left_ns() : 0;
    if (options_.tests.aim.shard.of > 1) return {};  // A shard knows only a part of each cycle.
    options.attempted = [this](const HeldResult& result) {
      if (result.state != HeldResult::State::kUnfinished && said_.insert(ToText(result)).second) Say(ToText(result));
    };
    const auto held = RunHeldTests(config_, options, campaign_, sink_, stop_);
    if (!held) return std::unexpected(held.error());
    const auto unfinished = std::ranges::count(held->results, HeldResult::State::kUnfinished, &HeldResult::state);
    if (unfinished > 0)
      Say("attempts to close a loop in a test that are left: " + std::to_string(unfinished) +
          "; `csnake soak --in-tests` makes them");
    report_.interrupted = held->interrupted;
    return {};
  }

  // Only the gate tries without a selection by its user. A large campaign is never complete, so a gate that is not
  // narrowed, such as the nightly one, counts as the try of whole tests that earlier changes left.
  bool Settles(const CampaignReport& report) const {
    return options_.takes_over && !report.interrupted && (report.tests.complete || options_.since.empty());
  }
  // The gate of a change ends with its required set, unless experiments can change its verdict.
  bool EndsWithSoaks() const {
    return options_.takes_over && !options_.since.empty() &&
           std::ranges::count(config_.gate.fail_on, "new-plausible") == 0;
  }

  int64_t left_ns() const { return budget_.time_ns - std::chrono::nanoseconds(steady_clock::now() - begin_).count(); }
  // Of the tests' half, what waits for the soak trials: it is better spent on what keeps occurring in their outages.
  int64_t later_ns() const {
    const int64_t part_ns = budget_.time_ns / kExplaining;
    return report_.tests.complete || budget_.runs > 0 || part_ns < kWorthKeepingNs ? 0 : part_ns;
  }
  void Say(const std::string& text) { sink_.OnMessage(runner::Severity::kNote, text); }

  // To what a change concerns.
  Result<void> Narrow() {
    if (options_.since.empty() && !options_.takes_over) return {};
    if (options_.takes_over)
      if (auto good = impact::CheckBuilt(config_, campaign_); !good) return good;
    auto order = OrderOf(campaign_);
    if (!order) return std::unexpected(order.error());
    order_ = *std::move(order);
    if (auto good = NoteUnexplained(campaign_); !good) return good;
    auto renewal = Renew(config_, options_.since, campaign_, sink_);
    if (!renewal) return std::unexpected(renewal.error());
    renewal_ = *std::move(renewal);
    if (!renewal_.why.empty()) Say(renewal_.why);
    options_.tests.aim.known_tests = renewal_.known_tests;
    options_.tests.aim.depth = renewal_.depth;
    return options_.takes_over ? BeginAnew(config_, options_.tests.aim.shard, campaign_) : Result<void>();
  }

  // A narrowed campaign goes on while new edges lead to further faults.
  Result<void> Tests(int64_t time_ns, bool may_be_none) {
    const int64_t kept_ns = left_ns() - time_ns;
    while (true) {
      if (auto good = Experiments(time_ns, may_be_none); !good || report_.interrupted) return good;
      const auto more = Widen(config_, report_.tests.complete, renewal_, campaign_);
      if (!more) return std::unexpected(more.error());
      if (!*more || !report_.tests.complete) return {};
      if (budget_.time_ns > 0) time_ns = left_ns() - kept_ns;
      if (budget_.runs > 0)
        options_.tests.budget.runs = budget_.runs - static_cast<int64_t>(report_.tests.runs.injection_runs);
      report_.tests.complete = false;
      if ((budget_.time_ns > 0 && time_ns <= 0) || (budget_.runs > 0 && options_.tests.budget.runs <= 0)) return {};
    }
  }

  Result<void> Experiments(int64_t time_ns, bool may_be_none) {
    options_.tests.budget.time_ns = time_ns;
    options_.tests.aim.sites = renewal_.only;
    auto made = RunTests(config_, options_.tests, campaign_, sink_, stop_);
    if (!made && may_be_none && made.error().code == Code::kNothingToTest) {
      if (!config_.tests.empty() && !std::exchange(said_none_, true))
        Say("no experiments with the tests: " + made.error().message);
      report_.tests.complete = true;
      return {};
    }
    if (!made) return std::unexpected(made.error());
    if (std::exchange(tested_, true)) AddEarlier(report_.tests.runs, made->runs);
    for (const std::string& test : made->runs.changed) options_.tests.aim.known_tests.erase(test);
    report_.tests = *std::move(made);
    report_.interrupted = report_.tests.runs.interrupted;
    return {};
  }

  void Soaks() {
    const bool narrow = !options_.since.empty();
    SoakOptions options{.seed = options_.tests.run.seed, .cluster = options_.tests.cluster};
    options.session.sweep = {.shard = options_.tests.aim.shard,
                             .as_configured = narrow && !GatesConditions(config_),
                             .scenarios = options_.scenarios,
                             .required_first = options_.takes_over || narrow,
                             .required_only = narrow,
                             .order = order_};
    if (narrow) options.session.is_decided = options_.fails;
    if (budget_.time_ns > 0)
      options.session.budget_ns = std::max<int64_t>(1, left_ns() - (EndsWithSoaks() ? 0 : later_ns()));
    else if (budget_.runs > 0)
      options.session.budget_ns = kSoaksNs;
    auto soaked = RunSoaks(config_, options, campaign_, sink_, stop_);
    if (!soaked) {
      report_.failed = soaked.error();
      return;
    }
    report_.interrupted = soaked->interrupted;
    report_.soaks = *std::move(soaked);
  }

  const config::Config& config_;
  CampaignOptions options_;
  const config::Budget budget_;
  store::Campaign& campaign_;
  runner::ProgressSink& sink_;
  const std::atomic<int>& stop_;
  const steady_clock::time_point begin_ = steady_clock::now();
  int64_t struck_ns_ = 0;
  Renewal renewal_;
  std::vector<model::Trigger> order_;
  CampaignReport report_;
  std::set<std::string> said_;  // About held tests.
  bool said_none_ = false;
  bool tested_ = false;  // report_ has runs of an earlier round.
};

}  // namespace

Result<CampaignReport> RunCampaign(const config::Config& config, CampaignOptions options, store::Campaign& campaign,
                                   runner::ProgressSink& sink, const std::atomic<int>& stop) {
  return Phases(config, std::move(options), campaign, sink, stop).Run();
}

}  // namespace csnake::campaign
