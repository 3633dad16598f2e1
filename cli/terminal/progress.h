// cli/terminal/progress.h — progress for people: a live line on a terminal, a plain line every 30 s elsewhere, on stderr.
#pragma once

#include <chrono>
#include <mutex>
#include <set>
#include <string>

#include "runner/progress.h"

namespace csnake::cli {

// Threads: any, at once.
class ProgressLine final : public runner::ProgressSink {
 public:
  // `project_root`: of the campaign that is written, for those who look on with `csnake
  // explore`; empty: nobody is told.
  explicit ProgressLine(int verbosity, std::string project_root = "");
  ~ProgressLine() override;

  // The whole command ends so long from now; 0: when its work is done. Its phases only know their own share of the time.
  void SetBudget(int64_t budget_ns);

  void OnProgress(const runner::Progress& progress) override;
  void OnMessage(runner::Severity severity, const std::string& text) override;
  void OnRun(const model::Run& run) override;
  void OnTrial(const std::string& words) override;
  // A finding that was not there before, and the command that tells more. One that comes back is not told again.
  void OnFinding(const std::string& story, const std::string& command);

 private:
  void Erase();
  std::string RunsLine(const runner::Progress& progress) const;
  void TellOthers(const runner::Progress& progress);

  std::mutex mutex_;
  int verbosity_;
  std::string project_root_;
  bool terminal_;
  bool drawn_ = false;
  size_t findings_ = 0;
  std::set<std::string> found_;  // Their stories and commands, since either may change as a finding grows.
  size_t runs_ = 0;
  size_t trials_ = 0;
  int64_t budget_ns_ = 0;
  std::chrono::steady_clock::time_point begin_;  // Of the budget.
  runner::Phase phase_ = runner::Phase::kListing;
  std::chrono::steady_clock::time_point last_{};
  std::chrono::steady_clock::time_point told_{};
};

// "1h 02m", "3m 20s", "12 s".
std::string FormatTime(int64_t duration_ns);

}  // namespace csnake::cli
