// runner/system/soak_health.h — the sign of health that a soak names: a number in its output, or one that a command prints.
//
//   new lines of the output      => health_readers.h => newest()
//   health command, now and then =>
//   csnake-scrape, now and then  => metric_reader.h  =>
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "config/config.h"
#include "model/status.h"
#include "runner/health/health_readers.h"
#include "runner/health/load_warnings.h"
#include "runner/health/metric_reader.h"
#include "runner/health/total_watch.h"
#include "runner/intercept/keeper/simulated_clock.h"
#include "runner/process/process.h"

namespace csnake::runner {

// Gives the load a terminal where its health is read from its output by a pattern. The load tools with a preset pass
// each line on without one.
void UnbufferLoad(const config::Soak& soak, Command& load);

std::vector<std::string> HealthCommandOf(const config::Soak& soak);  // Empty if the load prints the health.

struct Health {
  double value = 0;
  int64_t at_ns = 0;     // CLOCK_MONOTONIC, when it was read.
  uint32_t reports = 1;  // It is the mean of so many.
};

// Threads: one at a time. Cost of Look(): reads all new output.
class SoakHealth {
 public:
  // `output` is the file that the load prints into; `command` is asked instead when it has arguments.
  // With `signal`, which must outlive it, the number is read as that signal's and not as a rate.
  SoakHealth(const config::Soak& soak, std::string output, Command command, const config::Signal* signal = nullptr);
  SoakHealth(const SoakHealth&) = delete;
  SoakHealth& operator=(const SoakHealth&) = delete;

  // Never waits for the command.
  // Errors: kUnavailable      the command cannot be started, or a metric has never been read;
  //         kInvalidArgument  what is printed cannot be read as a rate (quotes the line, and says what to change).
  model::Result<void> Look(int64_t now_ns);
  // Tells how often the load was started again so far. Each start begins its total anew, and appends its output.
  void NoteRestarts(int64_t restarts);
  void NoteKilled(size_t servers);  // They are gone for good, and so are their metrics and rows.
  const std::optional<Health>& newest() const { return newest_; }
  bool has_read_all() const { return has_read_all_; }  // Of `output`, so far.
  // Whether each value is known to cover all of the load.
  bool IsWhole() const { return !command_.arguments.empty() || reader_->IsWhole(); }
  // What was wrong with an answer of the command since the last call, as model::Trial::remarks.
  std::string TakeRemark() { return std::exchange(remark_, {}); }
  LoadWarnings& warnings() { return warnings_; }
  // As Soak::WhyNoHealth().
  std::string WhyNone() const;

 private:
  model::Result<void> Take(std::string_view text, const std::string& file, int64_t now_ns);
  model::Result<void> ReadOutput(int64_t now_ns);
  model::Result<void> AskCommand(int64_t now_ns);
  model::Result<void> ReadAnswer(const Exit& exit, int64_t now_ns);
  model::Result<void> ReadMetric(MetricReader& metric, const Exit& exit, int64_t now_ns);

  config::Soak soak_;
  bool of_signal_;
  const config::Signal* signal_;
  std::unique_ptr<HealthReader> reader_;
  std::string output_;
  int64_t read_to_ = 0;
  bool has_read_all_ = true;
  int64_t looked_ns_ = 0;
  int64_t restarts_ = 0;
  Command command_;
  std::optional<Process> asked_;
  int64_t asked_ns_ = 0;
  std::string answer_;  // How the command last ended and what it printed, for WhyNone().
  bool answers_on_stdout_ = false;
  std::string remark_;
  LoadWarnings warnings_;
  std::optional<Health> newest_;
  // The time of a file is real. So in simulated time the keeper notes when `output_` grows.
  std::shared_ptr<SimulatedClock::Observer> observer_;
  int64_t grown_ns_ = 0;
  std::optional<MetricReader> metric_;  // In place of `reader_`.
  TotalWatch gauge_watch_{soak_.warmup_ns};
  int64_t first_scraped_ns_ = 0;
  size_t killed_ = 0;
};

}  // namespace csnake::runner
