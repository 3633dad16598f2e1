// runner/system/soak.h — a system under steady load, for as long as somebody looks at it.
//
//   config::Soak + settings => StartSoak() => Now(), many times a second => rates (soak/)
//                                             Arm(), Do() => the fault, the event
//
// The runner executes: which fault comes when, and what the rates mean, is decided in soak/.
#pragma once

#include <atomic>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "config/config.h"
#include "config/soaks/victims.h"
#include "model/runs/process_name.h"
#include "model/status.h"
#include "model/trials/soak.h"
#include "model/trials/trial_record.h"
#include "runner/intercept/keeper/simulated_clock.h"
#include "runner/process/pressure.h"
#include "runner/process/run_directories.h"
#include "runner/run_page.h"
#include "runner/system/relaying.h"
#include "runner/system/soak_logs.h"
#include "store/spool/live_counts.h"
#include "store/spool/live_margins.h"

namespace csnake::runner {

class Examination;

// Two measures of the requests that a load has offered. Each stays 0 for a load that does not show it.
struct Offers {
  uint64_t sent = 0;      // What it has printed after "sent/s: ".
  uint64_t messages = 0;  // Its calls that send, receive or connect.
};

// The state of the system at one moment.
struct SoakState {
  int64_t at_ns = 0;          // CLOCK_MONOTONIC, real or simulated, as all times of this header.
  store::Counts counts = {};  // Since the processes began. Activities (model/runs/activity.h) are of process 0.
  store::LoopTimes times = {};
  std::vector<store::LiveMargin> margins = {};  // Since the last Now().
  std::vector<store::LiveProcess> processes = {};
  std::optional<double> health = {};  // The newest value; absent: none is configured, or none came yet.
  int64_t health_at_ns = 0;           // When it was seen: one that grows old says that nothing is printed any more.
  uint32_t health_reports = 0;        // The newest value is the mean of so many reports.
  bool health_is_whole = false;       // Each value is known to cover all of the load.
  bool running = true;                // The soak's command.
  std::string ending = {};            // How it ended: "exit 1", "signal 11".
  int64_t cpu_ns = 0;                 // Processor time of all its processes so far.
  // The first with fault points of which nothing is seen: another user's, or in a container.
  std::string lost_program = {};
  bool ended_well = false;  // The soak's command has ended with 0.
  Pressure pressure = {};
  // The rest is about a soak with `servers`. Its `running` stays true, since a load that ends is started again.
  // Servers that have ended, with hooks or without, and that no event is starting again. In any soak, also the programs
  // that have ended after an event restarted them.
  std::vector<std::string> ended_servers = {};
  // Servers that a restart or a join has not made ready yet. The system has not recovered while there is one.
  std::vector<std::string> starting_servers = {};
  std::string awaited = {};  // What the first of them has not done yet: "nothing listens on port 7000".
  // How each of `ended_servers` ended, with its command and the end of its output.
  std::string server_failure = {};
  std::vector<pid_t> of_load = {};  // The processes of the load, as of a moment ago.
  bool event_runs = false;          // The command of an event has not ended yet. This is set in any soak.
  int load_restarts = 0;            // How often the load has ended and was started again.
  // In simulated time, in any soak: the first process that does not follow, and why,
  // as "bin/server keeps real time, because it is linked statically". Nothing that such a system does can be judged.
  // For a process with hooks it comes with the first look, for others and for io_uring within seconds. It stays.
  std::string keeps_real_time = {};
  model::OwnClocks own_clocks = {};  // `remarks` has them too.
  // These are set in any soak, too.
  bool event_has_hooks = false;  // The command that still runs has a process with hooks: it may have joined the system.
  std::string event_failure =
      {};  // The command of an event has failed since the last Now(); with the end of its output.
  std::vector<std::string> remarks = {};  // As model::Trial::remarks, since the last Now().
  std::string shared_file = {};           // A path that another running system has used too (shared_files.h). It stays.
  int64_t real_ns = 0;                    // The machine's CLOCK_MONOTONIC.
  std::string signal_failure = {};        // Of the first of the soak's `signals` that is out of its bounds: how.
  ClockUse clock = {};                    // Of simulated time.
  std::vector<std::optional<double>> headroom = {};  // As model::TrialLook.
  std::vector<std::optional<double>> signals = {};   // The values that have this headroom.
  uint32_t server_restarts = 0;                      // How often a server has ended by itself, and was started again.
  std::string spoiled = {};                          // As model::TrialRecord. It stays.
  std::vector<std::string> down_servers = {};        // Of `starting_servers`: their new process does not run yet.
  Offers offers = {};                                // Of the load so far, in a soak with `servers`.
  int64_t folder_bytes = 0;                          // As model::TrialLook.
};

// What a fault has done since it last began.
struct Effect {
  std::vector<std::string> struck = {};
  std::optional<uint64_t> count = {};  // Of what its kind counts.
  std::string not_made =
      {};  // Why it could not begin, although nothing is wrong with csnake.yml: a role has no holder.
  config::Holders holders = {};
  std::string incomplete = {};  // What has escaped it. An outage still counts then, but a recovery does not.
};

// What `verify` has found. At most one of the texts is set.
struct Verified {
  std::string failure = {};    // How it has failed, although the replicas had time to catch up.
  std::string unchecked = {};  // Why it could not tell.
  std::string note = {};       // It has passed, and this is its last line that begins with "note: ", without that word.
  bool ended_load = false;     // The next look starts the load again.
};

// Threads: one at a time; several soaks are independent. Cost of Now(): that of LiveCounts,
// and some 10 us for each process.
class Soak {
 public:
  virtual ~Soak() = default;  // Ends every process of the soak.

  // Errors: those of LiveCounts, of FolderWatch, and of a health command that cannot be started.
  virtual model::Result<SoakState> Now() = 0;
  // The same for much less, but `counts`, `times`, `margins` and `processes` need not be there.
  virtual model::Result<SoakState> NowWithoutCounts() = 0;
  // Simulated time passes only in this call, and while something waits for a process to start or to end.
  virtual void RestUntil(int64_t end_ns) = 0;
  // As RunPage.
  virtual model::Result<int> Arm(const Armed& armed) = 0;
  virtual Made MadeOf(int number) const = 0;
  virtual void Disarm(int number) = 0;
  virtual model::Result<void> Hold(std::span<const model::Fault> faults, int64_t end_ns) = 0;
  virtual uint64_t Held() const = 0;
  virtual void Release() = 0;
  virtual void SetCost(model::SiteId loop, int64_t each_ns, uint32_t process) = 0;
  virtual uint64_t Paid() const = 0;
  // The counts of the living processes by thread and callers.
  virtual std::vector<store::LiveSlot> Slots() const = 0;
  // The server and the kind of a living process. Its `server` is empty for a process that belongs to none.
  virtual model::ProcessName NameOf(const store::LiveProcess& process) const { return {process.program}; }
  // The paths of the programs and libraries with hooks that its processes have loaded so far.
  virtual std::vector<std::string> Modules() const = 0;
  // Begins one fault of an event, and Finish() ends it. Faults with different names may overlap.
  // Errors: as SoakEvents (soak_events.h), such as
  // kNotFound  no process runs the program that the event names.
  virtual model::Result<void> Begin(const config::SoakEvent& event) = 0;
  virtual model::Result<void> Finish(const config::SoakEvent& event) = 0;
  virtual Effect EffectOf(const config::SoakEvent& /*event*/) { return {}; }
  // Runs the soak's `verify`, and repeats it while it fails (verify.h). The trigger began at `trigger_ns`; 0: there was
  // none. `timeout_ns` is the system's longest timeout.
  // Errors: kUnavailable  it cannot be started, or does not end; kInterrupted.
  virtual model::Result<Verified> Verify(int64_t /*trigger_ns*/, int64_t /*timeout_ns*/) { return {}; }
  // Starts a second copy of the load, for as long as the system runs. If the load prints the health, that of the copy
  // counts from then on. `offers` stay those of the first. Errors: kUnavailable  it cannot be started.
  virtual model::Result<void> AddFreshLoad() { return {}; }
  // What its processes have written into their logs (soak_logs.h), since the caller last emptied this tally.
  virtual LogTally& ReadLogs() = 0;
  // As KeptLogs::Mark() and KeptLogs::Take() (kept_logs.h).
  virtual void MarkKeptLogs(const std::string& /*text*/) {}
  virtual std::vector<model::ServerLog> TakeKeptLogs() { return {}; }
  // End of what it printed, at most 16 KiB.
  virtual std::string Output() const = 0;
  // Why no health has been read so far, in whole sentences: the nearest line that it printed, and what to change.
  // Empty when it has reported its health, or is not meant to.
  virtual std::string WhyNoHealth() const { return ""; }
  // Why the activities of a server pass CSnake by, as "it is written in Go". Empty: nothing says that they do.
  virtual std::string WhyUnseen(const std::string& /*server*/) { return ""; }
  // For a diagnosis (examination.h). Null unless it was started with a trace.
  virtual Examination* examination() { return nullptr; }
};

// Every choice of `vary`, in the order of csnake.yml; one without settings when nothing varies.
std::vector<model::SoakSetup> SetupsOf(const config::Soak& soak);

// Why only one system of this soak can run at a time, as a sentence; absent when several can.
std::optional<std::string> MustRunAlone(const config::Config& config, const config::Soak& soak);

inline const std::atomic<int> kNeverStop = 0;

// Starts the servers, runs `setup`, and returns when the command of `run` has begun. `{name}` is replaced by the
// setting of that name; the rate of the setup's condition goes before a setting "rate", and that before `soak.rate`.
// The caller sets the condition's cost.
// Errors: kInvalidArgument  a `{name}` that is no setting;
//         kUnavailable      the program cannot be started (names it and what to do); a server or a command of
//                           `setup` failed (names it, with its command and its output); the soak lacks a scale;
//                           a library is missing; a server cannot follow simulated time;
//         kInterrupted      `stop` rose above 0 while it waited. It must outlive the system.
model::Result<std::unique_ptr<Soak>> StartSoak(const config::Config& config, const config::Soak& soak,
                                               const model::SoakSetup& setup, RunDirectories& directories,
                                               const std::atomic<int>& stop = kNeverStop,
                                               model::Clock clock = model::Clock::kReal, const Relaying& relaying = {},
                                               bool is_traced = false);

}  // namespace csnake::runner
