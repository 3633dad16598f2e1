// runner/tests/held/held_run.h — one run of a test, whose driver is held soon after a loop has begun.
//
//   Start() => the test runs until then, and its driver is stopped (driver.h) => Now(), as of a soak
//
// Threads: one thread for the whole life.
#pragma once

#include <atomic>
#include <memory>
#include <optional>
#include <string>

#include "model/trials/held_test.h"
#include "runner/system/kept_logs.h"
#include "runner/system/soak.h"
#include "runner/tests/held/driver.h"
#include "runner/tests/run_command.h"

namespace csnake::runner {

class HeldRun {
 public:
  // What every run of one held test needs. The references must outlive the runs.
  struct Plan {
    const config::Config& config;
    Target target;
    model::HeldTest held;
    model::Clock clock;
    RunDirectories& directories;
    const std::atomic<int>& stop;
  };

  // Returns while the loop still runs. It stays a little slower until SetCost() or FinishLoop().
  // Errors: kUnavailable  the test cannot be started or held (says why); kInterrupted.
  static model::Result<std::unique_ptr<HeldRun>> Start(const Plan& plan);
  HeldRun(const HeldRun&) = delete;
  HeldRun& operator=(const HeldRun&) = delete;
  ~HeldRun();

  // Ends its processes. Only its time and its logs can be asked for afterwards.
  void End();
  void SetCost(model::SiteId loop, int64_t each_ns);
  // Waits until the loop rests, or for a minute.
  void FinishLoop();
  model::Result<SoakState> Now(bool with_counts);
  int64_t NowNs() const { return NowNsOn(clock_.get()); }
  void RestUntil(int64_t end_ns) { RestUntilOn(clock_.get(), end_ns); }
  RunPage& page() { return *page_; }
  std::vector<store::LiveSlot> Slots() const { return counts_.Slots(); }
  std::vector<std::string> Modules() const;
  LogTally& ReadLogs() { return logs_.Read(tree_.Find()); }
  KeptLogs& kept_logs() { return kept_; }
  std::string Output() const;

 private:
  HeldRun(const Plan& plan, std::string directory);
  model::Result<void> Launch();
  model::Result<void> AwaitLoop();
  model::Result<void> HoldDriver();
  model::Result<void> Step();
  std::string OutputFile() const { return directory_ + "/output"; }
  std::string SpoolFolder() const { return directory_ + "/spool"; }

  const Plan& plan_;
  std::string directory_;
  std::optional<PreparedRun> prepared_;
  std::shared_ptr<SimulatedClock> clock_;  // Null: real time.
  std::optional<RunPage> page_;
  std::optional<store::LiveMargins> margins_;
  store::LiveCounts counts_;
  ProcessTree tree_;
  std::optional<Process> process_;
  std::optional<Driver> driver_;
  pid_t first_ = 0;           // The process of the test's command.
  uint64_t paid_before_ = 0;  // When the present execution of the loop began.
  PressureMeter meter_;
  SoakLogs logs_;
  KeptLogs kept_;
};

}  // namespace csnake::runner
