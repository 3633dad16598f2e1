#include "campaign/strikes/strike_campaign.h"

#include <algorithm>
#include <bit>
#include <cctype>
#include <chrono>
#include <deque>
#include <future>
#include <list>
#include <map>
#include <memory>
#include <mutex>
#include <ranges>
#include <set>
#include <thread>
#include <utility>
#include <vector>

#include "campaign/impact/recording.h"
#include "campaign/strikes/strike_findings.h"
#include "campaign/strikes/strike_ledger.h"
#include "campaign/strikes/strike_plan.h"
#include "campaign/strikes/struck_test.h"
#include "campaign/tuning.h"
#include "config/processors.h"
#include "runner/system/soak_network.h"
#include "runner/tests/origin.h"
#include "runner/tests/test_network.h"
#include "store/campaign/strikes.h"

namespace csnake::campaign {
namespace {

using model::Code;
using model::Result;
using model::StrikeOutcome;
using std::chrono::nanoseconds;
using std::chrono::steady_clock;

// A run in simulated time keeps a core busy. One in real time mostly waits.
constexpr int kSharesOfCore = 4;
constexpr double kWatchS = 0.3, kRealWatchS = 15.0 / kSharesOfCore;
constexpr int64_t kFirstPatienceNs = 20 * kSecond;  // For a baseline run, until all other tests have had theirs.
constexpr int64_t kBaselinePart = 3;  // Baseline runs take one of so many parts of the time while strikes wait.
constexpr size_t kSendsMax = 3;
constexpr auto kLookEvery = std::chrono::milliseconds(5), kStoreEvery = std::chrono::milliseconds(2000);

bool NamesSending(std::string name) {
  std::ranges::transform(name, name.begin(), [](unsigned char letter) { return std::tolower(letter); });
  return name.contains("send") || name.contains("deliver") || name.contains("transmit");
}

// The calls that send a datagram come first, then the errors of a network that a test simulates.
std::vector<model::SiteId> SendsIn(const model::Catalogue& catalogue, const fca::RareSteps& steps) {
  std::vector<model::SiteId> calls, errors;
  for (const auto& [id, site] : catalogue.sites) {
    if (!site.excluded.empty() || !steps.functions.contains(site.function)) continue;
    if (site.kind == model::Kind::kLibraryError && NamesSending(site.text.substr(0, site.text.find('('))))
      calls.push_back(id);
    if (const model::Function* function = catalogue.Find(site.function);
        site.kind == model::Kind::kErrorReturn && function != nullptr && NamesSending(function->name))
      errors.push_back(id);
  }
  calls.append_range(errors);
  calls.resize(std::min(calls.size(), kSendsMax));
  return calls;
}

// Runs of one test would take each other's ports. A test that has needed the machine's network keeps it.
Result<void> ChooseNetworks(const config::Config& config, const store::Campaign& campaign,
                            std::vector<runner::Target>& targets) {
  const auto stored = campaign.ReadWorkloads();
  if (!stored) return std::unexpected(stored.error());
  const bool isolates = config.jobs != 1 && runner::NamespaceRefusal().empty();
  for (runner::Target& target : targets) {
    const auto known = std::ranges::lower_bound(*stored, NameOf(target), {}, &store::Workload::name);
    const bool has_passed = known != stored->end() && known->name == NameOf(target) && known->excluded.empty();
    runner::SetOwnNetwork(target.workload, has_passed ? runner::HasOwnNetwork(*known) : isolates);
  }
  return {};
}

class StrikeSearch {
 public:
  StrikeSearch(const StrikeSetting& setting, const StrikeOptions& options, runner::Project project,
               store::Strikes stored, store::Campaign& campaign, runner::ProgressSink& sink)
      : setting_(setting),
        options_(options),
        project_(std::move(project)),
        ledger_(std::move(stored)),
        campaign_(campaign),
        sink_(sink),
        start_by_(options.budget_ns > 0 ? begin_ + nanoseconds(options.budget_ns) : runner::Instant::max()) {
    for (const model::StrikeResult& result : ledger_.stored().results) plan_.NoteMade(result.strike);
    Queue();
  }

  Result<StrikeReport> Run() {
    while (true) {
      while (MayStart() && HasRoom() && StartNext()) {
      }
      if (jobs_.empty()) {
        report_.complete = MayStart();
        break;
      }
      std::this_thread::sleep_for(kLookEvery);
      Collect();
      TellOfRealTime();
      Tell();
    }
    if (report_.complete && !options_.only_again) ledger_.NoteComplete();
    report_.left = plan_.Left();
    for (const auto& [name, known] : known_)
      if (std::string line = known.test->Complaint(); !line.empty()) report_.complaints[name] = std::move(line);
    report_.interrupted = setting_.stop.load() >= runner::kStopStarting;
    Store();
    if (error_) return std::unexpected(*error_);
    return std::move(report_);
  }

 private:
  struct Waiting {
    const runner::Target* target = nullptr;
    int64_t patience_ns = kFirstPatienceNs;
  };
  struct Known {
    std::unique_ptr<TestUnderStrikes> test;
    StrikeMeans means;
  };
  // Its thread returns what the main thread then has to do.
  using Sequel = std::move_only_function<void()>;
  struct Job {
    std::future<Sequel> sequel;
    int shares = 0;
    bool is_baseline = false;
    runner::Instant begin = steady_clock::now();
  };

  // Tests with neighbouring names are alike, so they are spread: the first, the middle, the quarters and so on.
  void Queue() {
    const std::vector<runner::Target>& targets = project_.targets;
    const auto has_again = [&](const Waiting& one) {
      return std::ranges::contains(ledger_.stored().again, NameOf(*one.target), &model::Strike::test);
    };
    std::set<size_t> queued;
    for (size_t step = std::bit_ceil(targets.size()); step > 0; step /= 2)
      for (size_t i = 0; i < targets.size(); i += step)
        if (queued.insert(i).second && options_.shard.Takes(model::Hash(NameOf(targets[i]))))
          waiting_.push_back({&targets[i]});
    const auto others = std::ranges::stable_partition(waiting_, has_again);
    if (options_.only_again) waiting_.erase(others.begin(), others.end());
    report_.listed = waiting_.size();
  }

  bool MayStart() const {
    return !error_ && setting_.stop.load() < runner::kStopStarting && steady_clock::now() < start_by_ &&
           (options_.budget_strikes == 0 || started_ < options_.budget_strikes) &&
           !(options_.until_found && report_.found > 0);
  }

  bool HasRoom() const {
    int shares = 0;
    for (const Job& job : jobs_) shares += job.shares;
    return std::ssize(jobs_) < runner::JobsOf(setting_.config, options_.run, runner::Phase::kInjection) &&
           shares < kSharesOfCore * config::UsableProcessors().Threads();
  }

  void Start(const runner::Target& target, model::Clock clock, bool is_baseline,
             std::move_only_function<Sequel()> work) {
    jobs_.push_back({std::async(std::launch::async, std::move(work)),
                     target.cpus * (clock == model::Clock::kSimulated ? kSharesOfCore : 1), is_baseline});
  }

  bool StartNext() {
    const bool is_baseline_due =
        baseline_ns_ * (kBaselinePart - 1) <= strike_ns_ && std::ranges::none_of(jobs_, &Job::is_baseline);
    if (!waiting_.empty() && is_baseline_due) return StartBaseline(), true;
    if (const std::optional<model::Strike> strike = NextStrike()) return StartStrike(*strike), true;
    if (!waiting_.empty()) return StartBaseline(), true;
    return false;
  }

  std::optional<model::Strike> NextStrike() {
    if (auto open = ledger_.NextOpen([&](const std::string& test) { return known_.contains(test); }))
      return plan_.NoteMade(*open), open;
    return options_.only_again ? std::nullopt : plan_.Next();
  }

  void StartBaseline() {
    const Waiting waiting = waiting_.front();
    waiting_.pop_front();
    latest_ = {.place = NameOf(*waiting.target)};
    Start(*waiting.target, model::Clock::kSimulated, true, [this, waiting]() -> Sequel {
      const runner::Instant give_up =
          options_.budget_ns > 0 ? steady_clock::now() + nanoseconds(waiting.patience_ns) : runner::Instant::max();
      auto begun = TestUnderStrikes::Begin(setting_, *waiting.target, give_up, [&](const std::string& why) {
        const std::scoped_lock lock(real_time_mutex_);
        real_time_.try_emplace(why, NameOf(*waiting.target));
      });
      return [this, waiting, test = std::move(begun)]() mutable {
        if (test)
          AddTest(*std::move(test));
        else if (test.error().code == Code::kInterrupted)
          waiting_.push_back({waiting.target, 4 * waiting.patience_ns});
        else
          report_.left_out[NameOf(*waiting.target)] = test.error().message;
      };
    });
  }

  void TellOfRealTime() {
    const std::scoped_lock lock(real_time_mutex_);
    for (auto& [why, test] : real_time_)
      if (!test.empty())
        sink_.OnMessage(runner::Severity::kNote,
                        std::exchange(test, {}) + " is struck in real time, which is slow: " + why);
  }

  void AddTest(std::unique_ptr<TestUnderStrikes> test) {
    bool has_grown = false;
    for (const std::string& module : test->modules())
      if (modules_.insert(module).second)
        has_grown |= Keep(runner::AddModule(module, setting_.config.root, false, project_)).value_or(false);
    if (has_grown || !catalogue_)
      if (auto all = Keep(runner::WriteOrigin(setting_.config, project_, options_.run.seed, campaign_)))
        catalogue_ = std::make_shared<const model::Catalogue>(*std::move(all));
    if (!catalogue_) return;
    const std::string name = NameOf(test->target());
    const fca::RareSteps& steps = test->steps();
    StrikeMeans means{name, steps.has_links, PausesFor(test->TimersNs(), setting_.config.delay_max_total_ns)};
    if (!steps.has_links) means.sends = SendsIn(*catalogue_, steps);
    const size_t choices = plan_.Choices();
    for (const fca::RareStep& step : steps.steps) plan_.AddStep(means, step, CostS(*test, step));
    if (plan_.Choices() == choices)
      report_.left_out[name] = steps.steps.empty() ? "it passes no step that is rare enough"
                                                   : "it has no connection, timer or sending call to disturb";
    known_.emplace(name, Known{std::move(test), std::move(means)});
    report_.tests += report_.left_out.contains(name) ? 0U : 1U;
  }

  static double CostS(const TestUnderStrikes& test, const fca::RareStep& step) {
    const double until_s = static_cast<double>(test.RealNsUntil(step)) / kSecond;
    return test.clock() == model::Clock::kSimulated ? until_s + kWatchS : (until_s / kSharesOfCore) + kRealWatchS;
  }

  void StartStrike(const model::Strike& strike) {
    ++started_;
    TestUnderStrikes& test = *known_.at(strike.test).test;
    latest_ = {.place = strike.test, .event = TriggerOfStrike(*catalogue_, strike).event};
    std::vector<fca::Outcomes> known;
    for (const model::StrikeFinding& finding : ledger_.stored().findings)
      if (finding.outcome == StrikeOutcome::kRepeats) known.push_back(finding.signs);
    Start(test.target(), test.clock(), false, [this, &test, strike, known = std::move(known)]() -> Sequel {
      return [this, made = test.Make(strike, known)]() mutable {
        if (auto kept = Keep(std::move(made))) Take(*std::move(kept));
      };
    });
  }

  void Take(MadeStrike made) {
    const model::Strike strike = made.result.strike;
    const Known& known = known_.at(strike.test);
    const size_t choices = plan_.Choices();
    plan_.NoteRun(strike, made.watch, made.recovery);
    if (strike.events.size() == 1)
      for (const fca::RareStep& step : made.recovery)
        plan_.AddStep(known.means, step, CostS(*known.test, step), strike.events.front());
    made.result.opens_others = !options_.only_again && plan_.Choices() > choices;
    if (!made.watch.refusal.empty() && plan_.Forbid(strike.events.back().kind))
      sink_.OnMessage(runner::Severity::kWarning, "strikes reset no connections, because " + made.watch.refusal);
    if (options_.made) options_.made(strike.test, TriggerOfStrike(*catalogue_, strike), made.result.outcome);
    report_.made += made.result.outcome == StrikeOutcome::kNotMade ? 0 : 1;
    report_.undecided += made.result.outcome == StrikeOutcome::kUndecided ? 1 : 0;
    Enter(std::move(made));
    if (steady_clock::now() - stored_at_ > kStoreEvery) Store();
  }

  void Enter(MadeStrike made) {
    const StrikeLedger::Need need = ledger_.Take(made.result, made.verdict.signs);
    if (need == StrikeLedger::Need::kPatience)
      suspects_.push_back(std::move(made));
    else if (need == StrikeLedger::Need::kConfirmation)
      StartConfirmation(std::move(made));
  }

  void StartConfirmation(MadeStrike made) {
    TestUnderStrikes& test = *known_.at(made.result.strike.test).test;
    Start(test.target(), test.clock(), false,
          [this, &test, catalogue = catalogue_, made = std::move(made)]() mutable -> Sequel {
            model::Strike strike = made.result.strike;
            fca::Outcomes signs = made.verdict.signs;
            return [this, strike, signs, confirmed = test.Confirm(std::move(made), *catalogue)]() mutable {
              if (auto finding = Keep(std::move(confirmed))) Conclude(strike, signs, *std::move(finding));
            };
          });
  }

  void Conclude(const model::Strike& strike, const fca::Outcomes& signs, std::optional<model::StrikeFinding> finding) {
    if (const model::StrikeFinding* found = ledger_.Conclude(strike, signs, std::move(finding))) {
      ++report_.found;
      Store();
      if (options_.found) options_.found(*found);
    }
    for (MadeStrike& suspect : std::exchange(suspects_, {})) Enter(std::move(suspect));
  }

  void Store() {
    stored_at_ = steady_clock::now();
    if (auto good = store::WriteStrikes(ledger_.stored(), campaign_); !good && !error_) error_ = good.error();
  }

  // The first error ends the search. What the end of the budget has cut off is made by the next call.
  template <typename T>
  std::optional<T> Keep(Result<T> result) {
    if (result) return *std::move(result);
    if (result.error().code != Code::kInterrupted && !error_) error_ = result.error();
    return std::nullopt;
  }

  void Collect() {
    for (auto job = jobs_.begin(); job != jobs_.end();) {
      if (job->sequel.wait_for(nanoseconds(0)) != std::future_status::ready) {
        ++job;
        continue;
      }
      (job->is_baseline ? baseline_ns_ : strike_ns_) += nanoseconds(steady_clock::now() - job->begin).count();
      job->sequel.get()();
      job = jobs_.erase(job);
    }
  }

  void Tell() {
    const int64_t elapsed_ns = nanoseconds(steady_clock::now() - begin_).count();
    sink_.OnProgress({.phase = runner::Phase::kStrikes,
                      .done = report_.made,
                      .total = report_.made + jobs_.size(),
                      .running = jobs_.size(),
                      .elapsed_ns = elapsed_ns,
                      .remaining_ns = options_.budget_ns > 0 ? runner::LeftNs(start_by_) : 0,
                      .latest = latest_,
                      .has_budget = options_.budget_ns > 0,
                      .doing = latest_.place + ": " + (latest_.event.empty() ? "baseline run" : latest_.event)});
  }

  const StrikeSetting& setting_;
  const StrikeOptions& options_;
  runner::Project project_;
  StrikeLedger ledger_;
  store::Campaign& campaign_;
  runner::ProgressSink& sink_;
  const runner::Instant begin_ = steady_clock::now(), start_by_;
  runner::Instant stored_at_ = begin_;
  std::shared_ptr<const model::Catalogue> catalogue_;  // A job keeps the one that it began with.
  std::set<std::string> modules_;
  std::deque<Waiting> waiting_;
  std::map<std::string, Known> known_;
  StrikePlan plan_;
  std::vector<MadeStrike> suspects_;  // They wait for a confirmation of the same signs.
  int64_t baseline_ns_ = 0, strike_ns_ = 0;
  int64_t started_ = 0;  // Strikes.
  runner::Attempt latest_;
  StrikeReport report_;
  std::optional<model::Error> error_;
  std::mutex real_time_mutex_;
  std::map<std::string, std::string> real_time_;  // By reason: its first test, until the user has been told.
  std::list<Job> jobs_;
};

Result<runner::Project> ListProject(const StrikeSetting& setting, const store::Campaign& campaign,
                                    runner::ProgressSink& sink) {
  sink.OnProgress({.phase = runner::Phase::kListing});
  auto project = runner::Discover(setting.config, setting.directories, sink, {&setting.stop, setting.end_by});
  if (!project) return project;
  if (auto good = runner::AddStoredModules(campaign, setting.config.root, *project); !good)
    return std::unexpected(good.error());
  if (auto good = ChooseNetworks(setting.config, campaign, project->targets); !good)
    return std::unexpected(good.error());
  return project;
}

}  // namespace

Result<StrikeReport> RunStrikes(const config::Config& config, const StrikeOptions& options, store::Campaign& campaign,
                                runner::ProgressSink& sink, const std::atomic<int>& stop) {
  const auto recording = impact::Recording::Begin(config, impact::User::kTests, campaign, sink);
  if (!recording) return std::unexpected(recording.error());
  const auto directories = runner::RunDirectories::Make();
  if (!directories) return std::unexpected(directories.error());
  StrikeSetting setting{config, **directories, stop};
  if (options.budget_ns > 0)
    setting.end_by = steady_clock::now() + nanoseconds(options.budget_ns) + runner::GraceOf(options.budget_ns);
  auto project = ListProject(setting, campaign, sink);
  if (!project) return std::unexpected(project.error());
  if (auto good = runner::WriteOrigin(config, *project, options.run.seed, campaign); !good)
    return std::unexpected(good.error());
  if (auto good = runner::Select(project->targets, options.run.tests); !good) return std::unexpected(good.error());
  auto stored = store::ReadStrikes(campaign);
  if (!stored) return std::unexpected(stored.error());
  if (auto good = (*recording)->Watch(); !good) return std::unexpected(good.error());
  auto report = StrikeSearch(setting, options, *std::move(project), *std::move(stored), campaign, sink).Run();
  if (const auto good = (*recording)->End(); !good && report) return std::unexpected(good.error());
  return report;
}

Result<void> RepeatStrike(const config::Config& config, const store::Campaign& campaign, const model::SoakSetup& setup,
                          const model::Trigger& trigger, const std::function<bool(StrikeOutcome, bool)>& goes_on,
                          const std::atomic<int>& stop) {
  const auto stored = store::ReadStrikes(campaign);
  if (!stored) return std::unexpected(stored.error());
  const auto catalogue = campaign.ReadCatalogue();
  if (!catalogue) return std::unexpected(catalogue.error());
  const auto finding = std::ranges::find_if(stored->findings, [&](const model::StrikeFinding& one) {
    return SetupOfStrike(one.strike) == setup && TriggerOfStrike(*catalogue, one.strike) == trigger;
  });
  if (finding == stored->findings.end()) return model::Fail(Code::kNotFound, "no stored strike has made this finding");
  const auto directories = runner::RunDirectories::Make();
  if (!directories) return std::unexpected(directories.error());
  auto targets = runner::ListTargets(config, **directories, {.stop = &stop});
  if (!targets) return std::unexpected(targets.error());
  if (auto good = ChooseNetworks(config, campaign, *targets); !good) return good;
  const auto target = std::ranges::find(*targets, finding->strike.test, [](const auto& one) { return NameOf(one); });
  if (target == targets->end())
    return model::Fail(Code::kNotFound, "csnake.yml has no test named " + finding->strike.test);
  const StrikeSetting setting{config, **directories, stop};
  const auto test = TestUnderStrikes::Begin(setting, *target, runner::Instant::max(), [](const std::string&) {});
  if (!test) return model::Fail(test.error().code, "the test " + finding->strike.test + ": " + test.error().message);
  while (true) {
    const auto made = (*test)->Make(finding->strike);
    if (!made) return std::unexpected(made.error());
    const StrikeOutcome outcome = made->result.outcome;
    if (!goes_on(outcome, outcome == finding->outcome && fca::HaveSameSigns(made->verdict.signs, finding->signs)))
      return {};
  }
}

}  // namespace csnake::campaign
