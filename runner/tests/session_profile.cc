// The profile step of a session: run every workload without faults, decide which take part.
#include <algorithm>
#include <bit>
#include <filesystem>
#include <fstream>
#include <map>
#include <string_view>
#include <tuple>

#include "runner/names.h"
#include "runner/recording.h"
#include "runner/system/soak_network.h"
#include "runner/tests/hidden_failure.h"
#include "runner/tests/origin.h"
#include "runner/tests/session.h"
#include "runner/tests/test_network.h"
#include "runner/tests/test_rules.h"

namespace csnake::runner {
namespace {

namespace fs = std::filesystem;
using model::Code;
using model::Fail;
using model::Result;
using store::Exclusion;

constexpr size_t kLogNameMax = 200;  // File systems take 255 bytes.

std::string LogPath(std::string workload) {
  std::ranges::replace_if(workload, [](char c) { return c == '/' || c == ':' || c == ' '; }, '_');
  return ".csnake/logs/" + workload.substr(0, kLogNameMax) + ".log";
}

bool HasLog(const WorkloadProfile& profile, const std::string& root) {
  std::error_code ignored;
  return profile.failed > 0 && fs::exists(root + "/" + LogPath(profile.workload), ignored);
}

bool IsFolder(const std::string& path) {
  std::error_code ignored;
  return fs::is_directory(path, ignored);
}

std::string FolderIsGone(const store::Workload& workload) {
  return "its working directory " + workload.directory + " is gone: did a test delete it?";
}

// A script with steps keeps their limits by itself.
int64_t OwnTimeoutNs(const store::Workload& workload) {
  const TestRules rules = RulesOf(workload);
  return rules.timeout_ns > 0 && !rules.has_steps ? rules.timeout_ns : kNoTimeout;
}

// The project may have lain elsewhere when `before` was stored.
bool IsRunAlike(store::Workload before, const store::Workload& now, const std::string& root) {
  SetOwnNetwork(before, HasOwnNetwork(now));
  const auto alike = [&](const std::string& old_word, const std::string& word) {
    const size_t first = word.find(root);
    if (first == std::string::npos) return old_word == word;
    return old_word.starts_with(word.substr(0, first)) &&
           old_word.ends_with(word.substr(word.rfind(root) + root.size()));
  };
  return alike(before.directory, now.directory) && std::ranges::equal(before.arguments, now.arguments, alike) &&
         std::ranges::equal(before.environment, now.environment, alike);
}

// Why no test gets a network namespace; empty when they may.
std::string WhyOneNetwork(const config::Config& config, const RunOptions& options) {
  if (config.jobs == 1) return "run.jobs is 1";
  return options.machines ? "they run on Slurm" : NamespaceRefusal();
}

int RepeatsOf(const config::Config& config, const RunOptions& options) {
  return options.profile_repeats > 0 ? options.profile_repeats : std::max(kProfileRepeatsMin, config.repeat_min);
}

// The programs take turns, so that a short budget reaches each. Tests with neighbouring names are alike, so the tests of a
// program are spread: the first, the middle, the quarters and so on.
void InterleavePrograms(std::vector<Series>& all) {
  std::map<std::string, std::vector<const Target*>> tests_of;
  for (const Series& one : all) tests_of[one.request.target->workload.binary].push_back(one.request.target);
  std::map<const Target*, size_t> turns;
  for (const auto& [program, tests] : tests_of)
    for (size_t turn = 0, step = std::bit_ceil(tests.size()); step > 0; step /= 2)
      for (size_t i = 0; i < tests.size(); i += step)
        if (turns.try_emplace(tests[i], turn).second) ++turn;
  std::ranges::stable_sort(all, {}, [&](const Series& one) { return turns.at(one.request.target); });
}

Result<void> CheckAnyLeft(const std::vector<store::Workload>& selected, size_t red) {
  if (std::ranges::any_of(selected, [](const store::Workload& w) { return w.excluded.empty(); })) return {};
  if (red == selected.size())
    return Fail(Code::kRedTests, "all " + std::to_string(red) +
                                     " workloads fail without any fault; make them pass first "
                                     "(their output is in .csnake/logs)");
  std::vector<std::string> reasons;
  for (const store::Workload& workload : selected) reasons.push_back(workload.name + " (" + workload.excluded + ")");
  return Fail(Code::kNothingToTest, "no workload takes part: " + Names(reasons));
}

}  // namespace

Result<void> Session::WriteOrigin(const Project& project) {
  auto catalogue = runner::WriteOrigin(config_, project, options_.seed, campaign_);
  if (!catalogue) return std::unexpected(catalogue.error());
  catalogue_ = *std::move(catalogue);
  sums_.clear();  // They depend on the catalogue.
  return {};
}

Result<void> Session::ForgetChanged(const std::vector<Target>& targets) {
  const auto stored = campaign_.ReadWorkloads();
  if (!stored) return std::unexpected(stored.error());
  for (const store::Workload& before : *stored) {
    const auto now = std::ranges::lower_bound(targets, before.name, {}, NameOf);
    if (now == targets.end() || NameOf(*now) != before.name || before.arguments.empty() ||
        IsRunAlike(before, now->workload, config_.root))
      continue;
    if (auto good = campaign_.ForgetRuns(before.name); !good) return good;
    summary_.changed.insert(before.name);
  }
  if (!summary_.changed.empty())
    sink_.OnMessage(Severity::kNote, "these tests have another command now, so their runs are forgotten: " +
                                         Names({summary_.changed.begin(), summary_.changed.end()}));
  return {};
}

Result<void> Session::WriteListed() {
  const auto stored = campaign_.ReadWorkloads();
  if (!stored) return std::unexpected(stored.error());
  std::map<std::string_view, const store::Workload*> known;
  for (const store::Workload& workload : *stored) {
    known[workload.name] = &workload;
    if (workload.exclusion == Exclusion::kCutOff) cut_before_.insert(workload.name);
    if (workload.exclusion != Exclusion::kNotRunYet) folders_.insert(workload.directory);
  }
  const bool isolates = WhyOneNetwork(config_, options_).empty();
  std::vector<store::Workload> listed;
  for (Target& target : project_.targets) {
    store::Workload& workload = listed.emplace_back(target.workload);
    const auto before = known.find(workload.name);
    const bool same = before != known.end() && IsRunAlike(*before->second, workload, config_.root);
    workload.excluded = same ? before->second->excluded : std::string(kNotRunYet);
    workload.exclusion = same ? before->second->exclusion : Exclusion::kNotRunYet;
    const auto has_run = campaign_.HasRun({.workload = workload.name, .repeat = 0});
    if (!has_run) return std::unexpected(has_run.error());
    // All runs of a test have the same network.
    const bool own = *has_run ? same && HasOwnNetwork(*before->second) : isolates;
    SetOwnNetwork(workload, own);
    SetOwnNetwork(target.workload, own);
    if (workload.exclusion == Exclusion::kMisbehaves) misbehaving_[workload.name] = workload.excluded;
    if (!workload.directory.empty() && IsFolder(workload.directory)) folders_.insert(workload.directory);
  }
  return WriteSelected(listed);
}

bool Session::LostItsFolder(const store::Workload& workload) const {
  return !workload.directory.empty() && folders_.contains(workload.directory) && !IsFolder(workload.directory);
}

Result<void> Session::LeaveOut(const std::set<std::string>& tests) {
  auto workloads = campaign_.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  for (store::Workload& workload : *workloads) {
    if (!tests.contains(workload.name) || !workload.excluded.empty()) continue;
    workload.excluded = FolderIsGone(workload);
    summary_.excluded.push_back(workload);
    Warn(workload.name + " takes no part: " + workload.excluded);
  }
  return campaign_.WriteWorkloads(*std::move(workloads));
}

Result<Series> Session::ProfileSeries(const Target& target, int64_t patience_ns) {
  const std::string& name = target.workload.name;
  ProfileSum sum(name);
  if (auto read = sum.AddStored(campaign_, catalogue_); !read) return std::unexpected(read.error());
  if (sum.Profile().clock == model::Clock::kSimulated && config_.clock == "real") {
    Warn("tests that ran in simulated time begin anew, since runs on two clocks are never compared");
    if (auto good = campaign_.ForgetRuns(name); !good) return std::unexpected(good.error());
    summary_.changed.insert(name);
    sum = ProfileSum(name);
  }
  const WorkloadProfile profile = sum.Profile();
  guessed_wrong_.erase(name);
  sums_.insert_or_assign(name, std::move(sum));
  Series series{.request = {.target = &target, .body = profile.body, .timeout_ns = config_.timeout_max_ns},
                .judged = profile.runs > 0,
                .patience_ns = std::max(patience_ns, 2 * profile.duration_ns)};
  if (profile.runs == 0 && RunsAnyProgram(target.workload.adapter)) series.request.body = Body::kProcess;
  series.request.clock = profile.clock;
  series.request.tries_both = profile.runs == 0 && config_.clock != "real" && !needs_real_time_.contains(name);
  if (const int64_t own_ns = OwnTimeoutNs(target.workload); own_ns < config_.timeout_max_ns)
    series.request.timeout_ns = own_ns;
  stored_in_phase_ += static_cast<size_t>(profile.runs);
  if (profile.failed == 0) misbehaving_.erase(name);  // The run that showed it was forgotten.
  if (profile.timed_out > 0 || misbehaving_.contains(name) || left_out_.contains(name) ||
      LostItsFolder(target.workload))
    return series;
  for (int repeat = 0; repeat < RepeatsOf(config_, options_); ++repeat) {
    const auto has = profile.runs > 0 ? campaign_.HasRun({.workload = name, .repeat = repeat}) : Result<bool>(false);
    if (!has) return std::unexpected(has.error());
    if (!*has) series.repeats.push_back(repeat);
  }
  return series;
}

void Session::WriteLog(const RunOutcome& outcome) {
  std::error_code ignored;
  fs::create_directories(config_.root + "/.csnake/logs", ignored);
  std::ofstream(config_.root + "/" + LogPath(outcome.run.workload)) << outcome.output;
}

bool Session::SettleClock(Series& series, const RunOutcome& outcome) {
  const std::string& name = outcome.run.workload;
  const bool is_simulated = outcome.run.clock == model::Clock::kSimulated;
  const std::string why = is_simulated ? WhyNotSimulated(outcome) : outcome.needs_real_time;
  if (!why.empty()) needs_real_time_.try_emplace(name, why);
  if (is_simulated && !why.empty()) anew_.insert(name);
  series.request.tries_both = false;
  series.request.clock = outcome.run.clock;
  return anew_.contains(name);
}

void Session::CountClocks(const store::Workload& workload, const WorkloadProfile& profile) {
  if (!workload.excluded.empty() || config_.clock == "real") return;
  const auto why = needs_real_time_.find(workload.name);
  if (profile.clock == model::Clock::kSimulated)
    ++summary_.simulated;
  else
    summary_.in_real_time[workload.name] =
        why != needs_real_time_.end() ? why->second
                                      : "its stored runs were made in real time; --fresh tries both clocks again";
}

// No other run of the test has begun, so nobody reads its target.
Result<Verdict> Session::TryMachineNetwork(const std::string& test) {
  store::Workload& workload = std::ranges::lower_bound(project_.targets, test, {}, NameOf)->workload;
  SetOwnNetwork(workload, false);
  store::Workload listed = workload;
  listed.excluded = kNotRunYet;
  listed.exclusion = Exclusion::kNotRunYet;
  if (auto good = WriteSelected({listed}); !good) return std::unexpected(good.error());
  return Verdict::kAgain;
}

void Session::WarnOfCollision(const store::Workload& workload, const RunOutcome& outcome) {
  if (HasOwnNetwork(workload) || !TellsOfCollision(outcome.output)) return;
  const std::string why = WhyOneNetwork(config_, options_);
  Warn("a port of " + workload.name + " was in use. Its runs share the machine's network, because " +
       (why.empty() ? "no first run of it has passed in a network namespace" : why) +
       (config_.jobs == 1 ? "" : "; set run.jobs: 1 in csnake.yml, and begin anew with --fresh"));
}

Result<Verdict> Session::JudgeProfile(Series& series, RunOutcome outcome) {
  const store::Workload& workload = series.request.target->workload;
  const bool first = profiles_.find(workload.name) == profiles_.end() && !series.judged;
  if (first && HasOwnNetwork(workload) && outcome.misbehaviour.empty() &&
      (outcome.run.ending != model::Ending::kPassed || !outcome.left_out.empty()))
    return TryMachineNetwork(workload.name);
  if (!outcome.left_out.empty()) {
    // The run is not stored: what makes a test skip itself often lies in the machine.
    if (left_out_.try_emplace(workload.name, outcome.left_out).second && !profiles_.contains(workload.name) &&
        !series.judged)
      tracker_->Shrink(series.repeats.size());
    return Verdict::kEndSeries;
  }
  // The first run guesses whether hooks mark the test's body. Without them the process counts from its start.
  if (const Body body = outcome.run.start_ns > 0 ? Body::kHook : Body::kProcess;
      first && series.request.body != body && outcome.run.ending == model::Ending::kPassed &&
      guessed_wrong_.insert(workload.name).second) {
    series.request.body = body;
    SettleClock(series, outcome);  // A second run in real time may take minutes.
    if (body == Body::kProcess && HasBodies(workload.adapter) && outcome.run.processes > 0)
      summary_.fell_back.push_back(workload.name);
    return Verdict::kAgain;
  }
  const bool behaves = outcome.misbehaviour.empty();
  if (behaves && RecordedNothing(outcome.run)) return Verdict::kEmpty;
  if (SettleClock(series, outcome)) return Verdict::kEndSeries;
  if (!behaves) misbehaving_[workload.name] = "misbehaves: " + outcome.misbehaviour;
  profiles_[workload.name];  // Marks it as begun; the end of the round fills it.
  if (auto good = Store(outcome); !good) return std::unexpected(good.error());
  sums_.at(workload.name).Add(outcome.run, catalogue_);
  modules_.insert(outcome.modules.begin(), outcome.modules.end());
  ++summary_.profile_runs;
  if (!outcome.output.empty()) WriteLog(outcome);
  // The line may differ from run to run, so the test's name stands for the warning.
  if (outcome.run.ending == model::Ending::kPassed && !outcome.output.empty() && told_.insert(workload.name).second)
    Warn(HiddenFailure(workload.name, outcome.output) + "; end of its output: " + LogPath(workload.name));
  WarnOfCollision(workload, outcome);
  if (first && !HasOwnNetwork(workload) && outcome.run.ending == model::Ending::kPassed &&
      WhyOneNetwork(config_, options_).empty())
    Warn(workload.name +
         " failed in a network namespace and passed without one, so its runs share the machine's network");
  return !behaves || outcome.run.ending == model::Ending::kTimedOut ? Verdict::kEndSeries : Verdict::kContinue;
}

Result<void> Session::WriteSelected(const std::vector<store::Workload>& selected) {
  auto stored = campaign_.ReadWorkloads();
  if (!stored) return std::unexpected(stored.error());
  std::vector<store::Workload> all = selected;
  for (store::Workload& other : *stored)
    if (!std::ranges::binary_search(selected, other.name, {}, &store::Workload::name)) all.push_back(std::move(other));
  return campaign_.WriteWorkloads(std::move(all));
}

Result<void> Session::AddLoadedModules(Project& project) {
  bool added = false;
  for (const std::string& path : modules_) {
    const auto good = AddModule(path, config_.root, false, project);
    if (!good) return std::unexpected(good.error());
    added |= *good;
  }
  return added ? WriteOrigin(project) : Result<void>();
}

std::pair<Exclusion, std::string> Session::ReasonAgainst(const store::Workload& workload,
                                                         const WorkloadProfile& profile) const {
  using enum Exclusion;
  if (LostItsFolder(workload)) return {kOther, FolderIsGone(workload)};
  if (const auto found = misbehaving_.find(workload.name); found != misbehaving_.end())
    return {kMisbehaves, found->second};
  if (const auto found = left_out_.find(workload.name); found != left_out_.end()) return {kOther, found->second};
  if (profile.timed_out > 0 && OwnTimeoutNs(workload) < config_.timeout_max_ns)
    return {kOther, TooSlow(RulesOf(workload))};
  if (profile.runs == 0 && (cut_off_.contains(workload.name) || cut_before_.contains(workload.name)))
    return {kCutOff, "the budget cut off its run: it hangs, or it needs a longer --budget"};
  std::string reason = ReasonToExclude(profile, project_.catalogue);
  if (reason.empty() && profile.runs < std::min(kProfileRepeatsMin, RepeatsOf(config_, options_)))
    return {kTooFewRuns, "it does not have all its runs without a fault yet"};
  return {profile.runs == 0 ? kNotRunYet : kOther, std::move(reason)};
}

Result<void> Session::Conclude(const Project& project) {
  std::vector<store::Workload> selected;
  size_t red = 0;
  summary_.excluded.clear();
  summary_.unready.clear();
  summary_.simulated = 0;
  summary_.in_real_time.clear();
  for (const Target& target : project.targets) {
    const auto profile = ProfileOf(target.workload.name);
    if (!profile) return std::unexpected(profile.error());
    store::Workload& workload = selected.emplace_back(target.workload);
    std::tie(workload.exclusion, workload.excluded) = ReasonAgainst(workload, **profile);
    CountClocks(workload, **profile);
    if (IsRed(**profile) && !LostItsFolder(workload)) ++red;
    const bool waits = ended() && workload.Waits();
    if (waits) summary_.unready.push_back(workload.name);
    if (workload.excluded.empty() || waits) continue;
    summary_.excluded.push_back(workload);
    if (workload.exclusion == Exclusion::kCutOff) continue;  // That was told, and the test may get another turn.
    Warn(workload.name + " takes no part: " + workload.excluded +
         (HasLog(**profile, config_.root) ? "; end of its output: " + LogPath(workload.name) : ""));
  }
  std::ranges::sort(summary_.fell_back);  // Runs end in any order.
  if (!summary_.fell_back.empty())
    Warn("no body hook ran in " + Names(summary_.fell_back) +
         ": faults are armed from the start of the process; build the file with the "
         "tests with csnake-c++ to arm them in the test's body only");
  if (auto good = WriteSelected(selected); !good) return good;
  if (config_.clock == "simulated" && !summary_.in_real_time.empty()) {
    const auto& [name, why] = *summary_.in_real_time.begin();
    return Fail(Code::kUnavailable, "the test " + name + " cannot run in simulated time: " + why +
                                        "; --clock auto would run it in real time");
  }
  return ended() ? Result<void>() : CheckAnyLeft(selected, red);
}

// Of the tests that lack runs. Those that the budget cut off in an earlier session come last.
Result<std::vector<Series>> Session::OpenProfiles(int64_t patience_ns) {
  std::vector<Series> all;
  for (const Target& target : project_.targets) {
    if (stop_.load() >= kStopStarting)
      return Fail(Code::kInterrupted, "interrupted; the same command continues where it was");
    auto series = ProfileSeries(target, patience_ns);
    if (!series) return std::unexpected(series.error());
    if (!series->repeats.empty()) all.push_back(*std::move(series));
  }
  InterleavePrograms(all);
  std::ranges::stable_partition(all,
                                [&](const Series& one) { return !cut_before_.contains(NameOf(*one.request.target)); });
  return all;
}

Result<void> Session::ProfileRound(std::vector<Series> series, bool is_whole) {
  profiles_.clear();
  later_ = 0;
  if (auto good = Run(series, Phase::kProfile, &Session::JudgeProfile); !good) return good;
  std::vector<Series> anew;
  for (const Series& one : series) {
    if (anew_.erase(NameOf(*one.request.target)) == 0) continue;
    if (auto good = campaign_.ForgetRuns(NameOf(*one.request.target)); !good) return good;
    profiles_.erase(NameOf(*one.request.target));
    auto again = ProfileSeries(*one.request.target, one.patience_ns);
    if (!again) return std::unexpected(again.error());
    anew.push_back(*std::move(again));
  }
  stored_in_phase_ = 0;
  if (auto good = anew.empty() ? Result<void>() : Run(anew, Phase::kProfile, &Session::JudgeProfile); !good)
    return good;
  summary_.out_of_time = summary_.out_of_time || !cut_off_.empty() || !is_whole;
  profiled_ = !ended();
  profiles_.clear();
  targets_.clear();
  if (auto good = AddLoadedModules(project_); !good) return good;
  if (auto good = CheckInstrumented(project_); !good && !ended()) return good;
  return Conclude(project_);
}

Result<void> Session::Survey(int64_t patience_ns) {
  auto series = OpenProfiles(patience_ns);
  if (!series) return std::unexpected(series.error());
  std::erase_if(*series, [&](const Series& one) {
    const std::string& name = NameOf(*one.request.target);
    return one.judged || cut_off_.contains(name) || cut_before_.contains(name);
  });
  if (series->empty()) return {};
  for (Series& one : *series) one.repeats.resize(1);
  stored_in_phase_ = 0;
  trackers_.erase(Phase::kProfile);
  return ProfileRound(*std::move(series), false);
}

Result<void> Session::ContinueProfile(int64_t patience_ns, std::span<const std::string> first) {
  auto series = OpenProfiles(patience_ns);
  if (!series) return std::unexpected(series.error());
  std::map<const Target*, std::tuple<bool, ptrdiff_t, int64_t>> places;
  for (const Series& one : *series) {
    const std::string& name = NameOf(*one.request.target);
    places[one.request.target] = {cut_before_.contains(name), std::ranges::find(first, name) - first.begin(),
                                  one.judged ? sums_.at(name).Profile().real_ns : kNoTimeout};
  }
  std::ranges::stable_sort(*series, {}, [&](const Series& one) { return places.at(one.request.target); });
  stored_in_phase_ = 0;              // The first round has counted what was stored,
  trackers_.erase(Phase::kProfile);  // and the runs that are open.
  const auto was_cut = [&](const Series& one) { return cut_off_.contains(NameOf(*one.request.target)); };
  if (std::ranges::all_of(*series, was_cut)) {
    cut_before_.merge(cut_off_);
    cut_off_.clear();
    for (Series& one : *series) one.patience_ns = kNoTimeout;
  } else {
    std::erase_if(*series, was_cut);
  }
  return ProfileRound(*std::move(series));
}

Result<void> Session::Profile(int64_t patience_ns) {
  sink_.OnProgress({.phase = Phase::kListing});
  const Instant begin = std::chrono::steady_clock::now();
  auto project = Discover(config_, *directories_, sink_, {.stop = &stop_, .end_by = deadline_.end_by});
  if (!project) return std::unexpected(project.error());
  summary_.listing_ns = std::chrono::nanoseconds(std::chrono::steady_clock::now() - begin).count();
  if (auto good = AddStoredModules(campaign_, config_.root, *project); !good) return good;
  if (auto good = WriteOrigin(*project); !good) return good;
  if (auto good = ForgetChanged(project->targets); !good) return good;
  if (auto good = Select(project->targets, options_.tests); !good) return good;
  if (options_.listed)
    if (auto good = options_.listed(); !good) return good;
  project_ = *std::move(project);
  if (auto good = WriteListed(); !good) return good;
  stored_in_phase_ = 0;
  auto series = OpenProfiles(patience_ns);
  if (!series) return std::unexpected(series.error());
  return ProfileRound(*std::move(series));
}

}  // namespace csnake::runner
