// runner/tests/session.h — runs tests, without faults and with one each, and stores every run as it ends.
//
//   Begin() => Profile() => Execute(these experiments) => Execute(others) => ...        which ones: campaign/ decides
//
// What is stored is not run again, so that whoever was interrupted, killed or met a full disk
// goes on with the same calls.
// Threads: one call at a time on a campaign; `stop` may be set from anywhere, also from a signal handler.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <set>
#include <span>

#include "runner/progress.h"
#include "runner/tests/batch.h"
#include "runner/tests/profile.h"
#include "runner/tests/project.h"

namespace csnake::runner {

inline constexpr int kProfileRepeatsMin = 5;

struct RunOptions {
  int jobs = 0;                  // 0: run.jobs, and for auto eight times the cores, twice in a busy profile.
  std::optional<uint64_t> seed;  // Absent: that of the campaign, or 1.
  std::string tests;             // Regular expression over workload names; empty: all.
  std::function<model::Result<void>()> listed = {};  // Called when the tests are known, before the first run.
  int profile_repeats = 0;                           // 0: the larger of kProfileRepeatsMin and run.repeat.min.
  std::optional<Machines> machines = {};             // Absent: this one. `jobs` is that of each.
};

// So many runs are wanted of an experiment.
struct Wanted {
  model::Experiment experiment;
  int runs = 1;
  bool always = false;   // False: no further ones when the first shows nothing new (screen.h).
  std::string why = {};  // One clause for people.
};

// Of one session.
struct Summary {
  size_t profile_runs = 0;  // Without a fault; made now.
  size_t injection_runs = 0;
  size_t crashed_runs = 0;                 // Of those with a fault.
  size_t stored_before = 0;                // Runs that were wanted and already stored.
  std::vector<store::Workload> excluded;   // With the reason.
  std::vector<std::string> unready;        // The time did not do for their runs without a fault.
  std::vector<std::string> fell_back;      // Workloads without a body hook: armed from the process's start.
  std::set<std::string> changed;           // Workloads that are run in another way now: their runs were forgotten.
  std::set<model::Experiment> unfired;     // The fault was never made: not repeated.
  std::set<model::Experiment> quiet;       // The first run showed nothing new: not repeated.
  std::map<std::string, uint64_t> losses;  // Of this session's runs; store/spool/losses.h.
  size_t simulated = 0;                    // Tests that take part, and run in simulated time.
  std::map<std::string, std::string> in_real_time;  // The others, each with the reason.
  int64_t listing_ns = 0;                           // How long it took to list the tests.
  bool interrupted = false;                         // `stop` was raised.
  bool out_of_time = false;                         // The deadline came before all was done.
};

// Counts the runs of a phase, over all of its rounds, and tells the sink.
class Tracker {
 public:
  Tracker(Phase phase, ProgressSink& sink) : phase_(phase), sink_(sink) {}
  // A round of `total` runs, `stored` of which are there already; further rounds will have `later`.
  void Begin(size_t stored, size_t total, size_t later);
  // How long the round took.
  std::chrono::steady_clock::duration End();
  void Add() { ++made_; }
  void Shrink(size_t runs) { total_ -= runs; }
  void Start(Attempt latest) { latest_ = std::move(latest); }
  void Report(size_t running, std::chrono::steady_clock::time_point deadline) const;

 private:
  std::chrono::steady_clock::duration Elapsed() const { return before_ + (std::chrono::steady_clock::now() - begin_); }

  Phase phase_;
  ProgressSink& sink_;
  size_t stored_ = 0;
  size_t made_ = 0;
  size_t total_ = 0;
  size_t later_ = 0;
  Attempt latest_;
  std::chrono::steady_clock::duration before_{0};  // In earlier rounds.
  std::chrono::steady_clock::time_point begin_;
};

class Session {
 public:
  // Errors: kUnavailable  no run directories.
  static model::Result<Session> Begin(const config::Config& config, const RunOptions& options,
                                      store::Campaign& campaign, ProgressSink& sink, const std::atomic<int>& stop);

  // Lists the tests and runs them without faults. With a deadline a run may take only `patience_ns`, or twice as long as
  // earlier runs of its test, so that a test that hangs leaves time for the others.
  model::Result<void> Profile(int64_t patience_ns = kNoTimeout);
  // Gives one run to each test that has none, which is enough to tell what the test does and what it costs.
  model::Result<void> Survey(int64_t patience_ns);
  // Goes on with a profile that the deadline left incomplete: the tests in `first` in their order, then the cheapest. Tests
  // that were cut off come after all others, and then have all the time that is left.
  model::Result<void> ContinueProfile(int64_t patience_ns, std::span<const std::string> first);
  bool profiled() const { return profiled_; }  // Every test has its runs without faults.
  // Gives each experiment its runs. Profile() must have been called on the campaign before. `later`: runs that
  // further calls of this phase will ask for, for the progress. False: ended early. Errors: kMismatch  a program
  // was built anew since the stored runs.
  model::Result<bool> Execute(std::span<const Wanted> wanted, Phase phase, size_t later = 0);

  void EndAt(Deadline deadline);

  bool ended() const { return summary_.interrupted || summary_.out_of_time; }
  Summary& summary() { return summary_; }

 private:
  Session(const config::Config& config, const RunOptions& options, store::Campaign& campaign, ProgressSink& sink,
          const std::atomic<int>& stop, std::unique_ptr<RunDirectories> directories);

  model::Result<void> WriteOrigin(const Project& project);
  // Runs of tests whose command or environment is another one now.
  model::Result<void> ForgetChanged(const std::vector<Target>& targets);
  // Stores the tests before their first run, so that readers find the runs of a profile that was killed.
  model::Result<void> WriteListed();
  model::Result<Series> ProfileSeries(const Target& target, int64_t patience_ns);
  model::Result<std::vector<Series>> OpenProfiles(int64_t patience_ns);
  // `is_whole`: the series have all runs that their tests lack.
  model::Result<void> ProfileRound(std::vector<Series> series, bool is_whole = true);
  // Whether the test's working directory was there once and is gone: a test has deleted it.
  bool LostItsFolder(const store::Workload& workload) const;
  // Leaves out tests whose working directory an experiment has deleted.
  model::Result<void> LeaveOut(const std::set<std::string>& tests);
  std::pair<store::Exclusion, std::string> ReasonAgainst(const store::Workload& workload,
                                                         const WorkloadProfile& profile) const;
  // Keeps the clock of a test's first run for its others. Returns whether the test has to begin anew in real time.
  bool SettleClock(Series& series, const RunOutcome& outcome);
  void CountClocks(const store::Workload& workload, const WorkloadProfile& profile);
  model::Result<Verdict> TryMachineNetwork(const std::string& test);
  void WarnOfCollision(const store::Workload& workload, const RunOutcome& outcome);
  model::Result<Verdict> JudgeProfile(Series& series, RunOutcome outcome);
  // Adds the programs and libraries that only runs can tell: plugins, what a command starts.
  model::Result<void> AddLoadedModules(Project& project);
  model::Result<void> Conclude(const Project& project);
  model::Result<void> WriteSelected(const std::vector<store::Workload>& selected);
  void WriteLog(const RunOutcome& outcome);

  model::Result<const WorkloadProfile*> ProfileOf(const std::string& workload);
  model::Result<const Target*> TargetNamed(const std::string& workload);
  // Without a fault.
  model::Result<RunRequest> RequestFor(const std::string& workload, const model::Dose& dose);
  // Its runs from `begin` on, those that are not stored.
  model::Result<Series> InjectionSeries(const Wanted& wanted, int begin);
  // Whether its first run says that there is nothing to repeat.
  model::Result<bool> IsDull(const model::Experiment& experiment, const model::Run& first);
  bool WasDull(const model::Experiment& experiment) const {
    return summary_.unfired.contains(experiment) || summary_.quiet.contains(experiment);
  }
  // Adds runs without a fault to those with one, at even distances: one for ten experiments of a workload that this
  // session has had, at most five.
  model::Result<void> AddControls(std::vector<Series>& series);
  model::Result<Verdict> JudgeInjection(Series& series, RunOutcome outcome);

  model::Result<void> Run(std::vector<Series>& series, Phase phase,
                          model::Result<Verdict> (Session::*judge)(Series&, RunOutcome));
  void Warn(const std::string& text);
  model::Result<void> Store(const RunOutcome& outcome);
  // Adds to the campaign's time.
  model::Result<void> NoteTime(std::chrono::steady_clock::duration spent);

  const config::Config& config_;
  const RunOptions& options_;
  store::Campaign& campaign_;
  ProgressSink& sink_;
  const std::atomic<int>& stop_;
  std::unique_ptr<RunDirectories> directories_;
  Deadline deadline_;
  Project project_;
  bool profiled_ = false;
  std::set<std::string> cut_off_;                   // Tests whose latest run of this session the budget cut off,
  std::set<std::string> cut_before_;                // and those of earlier sessions.
  std::set<std::string> folders_;                   // Working directories of tests that are known to have existed.
  std::set<std::string> told_;                      // Warnings, so that each round of the profile gives only new ones.
  std::map<std::string, std::string> misbehaving_;  // Why a test takes no part, by its name.
  std::map<std::string, std::string> left_out_;     // The same of skipped ones, which each session asks anew.
  std::map<std::string, std::string> needs_real_time_;  // Why, by the name of the test.
  std::set<std::string> guessed_wrong_;  // Tests whose first run was repeated with or without hooks around the body.
  std::set<std::string> anew_;           // Tests of this round whose runs in simulated time are to be forgotten.
  Summary summary_;
  std::map<Phase, Tracker> trackers_;
  Tracker* tracker_ = nullptr;  // Of the phase that runs.
  size_t stored_in_phase_ = 0;
  size_t later_ = 0;                           // Runs of further rounds.
  model::Catalogue catalogue_;                 // As the campaign has it.
  std::map<model::Experiment, int> seen_to_;   // Repeats that this session has made, or found stored.
  std::map<std::string, int> experiments_of_;  // How many each workload has had, of all phases.
  std::map<std::string, WorkloadProfile> profiles_;
  std::map<std::string, ProfileSum> sums_;  // Of this round of the profile, so that its runs are not read back.
  std::map<std::string, Target> targets_;
  std::set<std::string> modules_;        // That runs loaded, by absolute path.
  std::set<std::string> lost_programs_;  // That did not follow their run; each is told once.
};

// Of one machine.
int JobsOf(const config::Config& config, const RunOptions& options, Phase phase);
// Factor times the median, within the configured bounds, and what the delays may add.
int64_t TimeoutOf(const config::Config& config, const WorkloadProfile& profile, const model::Dose& dose);
// The same limit on the machine's clock, with room for a busy machine. A fault can make a thread spin, and simulated time
// then passes only as fast as real time: one run could take as long as hundreds of others.
int64_t RealTimeoutOf(const config::Config& config, const WorkloadProfile& profile, const model::Dose& dose);

}  // namespace csnake::runner
