// campaign/trial_executor.h — makes one trial after the other in a running system.
//
//   TrialRequest => start the soak if it does not run => learn its rates => trigger => watch => judge.h => Trial
//
// What recovered goes on running for the next trial; what did not is ended, and a new one is started when it is needed.
#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "campaign/bands.h"
#include "campaign/jobs.h"
#include "campaign/judge.h"
#include "campaign/known_rates.h"
#include "campaign/rate_log.h"
#include "config/config.h"
#include "model/soak.h"
#include "model/status.h"
#include "runner/soak.h"

namespace csnake::campaign {

struct TrialRequest {
  model::SoakSetup setup;
  model::Trigger trigger;
  int repeat = 0;
  bool fresh = false;    // In a system of its own, watched longer: for confirmations.
  int outage = -1;       // Of the strategy: which outage this is for; -1: the sweep.
  bool control = false;  // The same without its trigger.
};

// A fault that a healthy system reaches, in one of its processes.
struct Reached {
  model::Fault fault;
  std::string program = {};  // Empty where a single process reaches it.
  int instance = 0;
  double per_second = 0;  // Iterations, or times that the error could be made.
  size_t rank = 0;        // Among the processes that reach it, the busiest first.

  bool operator==(const Reached&) const = default;
};

// What a soak does when nothing happens to it.
struct Survey {
  std::vector<Reached> reached = {};
  int64_t window_ns = 0;  // The system's own pace.
  // What speaks against trials in it: it degrades by itself, errors from the start.
  std::vector<std::string> notes = {};
};

class TrialExecutor {
 public:
  virtual ~TrialExecutor() = default;
  // Errors: kUnavailable  the soak cannot be started, ends by itself or stands still (with the end of its output);
  //         kInterrupted  as asked by `stop`.
  virtual model::Result<Survey> Learn(const model::SoakSetup& setup) = 0;
  virtual model::Result<model::Trial> Execute(const TrialRequest& request) = 0;
};

// Where the executor gets systems and time from; tests put a simulation here.
struct SoakWorld {
  std::function<model::Result<std::unique_ptr<runner::Soak>>(const config::Soak&, const model::SoakSetup&)> start;
  std::function<void(int64_t until_ns)> rest_until;  // CLOCK_MONOTONIC.
};

class SoakExecutor final : public TrialExecutor {
 public:
  // All arguments must outlive it. `rates` may be shared with others.
  SoakExecutor(const config::Config& config, const model::Catalogue& catalogue, SoakWorld world, KnownRates& rates,
               const std::atomic<int>& stop)
      : config_(config), catalogue_(catalogue), world_(std::move(world)), rates_(rates), stop_(stop) {}

  model::Result<Survey> Learn(const model::SoakSetup& setup) override;
  model::Result<model::Trial> Execute(const TrialRequest& request) override;
  Usage TakeUsage() { return std::exchange(usage_, {}); }  // Of its systems since the last call.
  void EndSystem() { running_.reset(); }                   // The next trial starts a new one.
  // What the user should know of its systems, since the last call.
  std::vector<std::string> TakeNotes() { return std::exchange(notes_, {}); }
  // After kInterrupted: what was not finished, such as "a trial of soak writers".
  std::string Doing() const;

 private:
  // A system while it runs, and what is known of its rates.
  struct Running {
    model::SoakSetup setup;
    const config::Soak* soak = nullptr;
    std::unique_ptr<runner::Soak> system;
    RateLog log;
    runner::SoakState state = {};                   // As of the last look.
    std::shared_ptr<const UsualRates> before = {};  // Of healthy systems of this setup, if it does what they did.
    std::vector<Span> quiet = {};
    size_t width = 1;     // Of a window, in looks.
    int64_t logs_ns = 0;  // Since when its logs are counted.
    std::vector<std::string> notes = {};
    bool loaded = false;  // Its load has begun.
    bool tried = false;   // A trial has begun in it.
  };

  model::Result<model::Trial> TryOnce(const TrialRequest& request);
  // The trial of a fault that nobody reached since the look `armed`. Ends a system that stands still.
  model::Trial NotMade(model::Trial trial, size_t armed);
  model::Result<void> Start(const model::SoakSetup& setup);
  model::Result<void> Launch(const model::SoakSetup& setup);  // Until it is warm.
  bool HasNewErrors() const;                                  // In its last windows, beside the systems before it.
  model::Result<void> AwaitLoad();
  model::Result<void> FindPace();
  // Whether the system is inside the bands of those before it.
  model::Result<bool> IsAsBefore();
  Bands BandsNow() const;
  model::Result<std::map<model::Fault, double>> CountCalls();
  void CountLogsFromNow();
  std::vector<model::LogLine> RepeatedLogLines() const;
  model::Result<void> Look();
  model::Result<void> LookUntil(int64_t until_ns);
  std::string HowItEnded() const;

  std::vector<Reached> ReachedBy(const model::Fault& fault, double per_second) const;
  // The process that a trigger means, by order of start; 0: any. Absent: it was not started this time.
  std::optional<uint32_t> ProcessOf(const model::Trigger& trigger) const;
  // False when nobody reached the fault.
  model::Result<bool> MakeFault(const model::Trigger& trigger, size_t& begin);
  model::Result<void> MakeEvent(const model::Trigger& trigger);
  model::Result<void> Watch(const Bands& bands, Watched watched, const std::vector<store::LiveProcess>& before,
                            model::Trial& trial);
  // A server that lived at `begin` and neither lives nor was replaced.
  std::optional<std::string> Lost(const std::vector<store::LiveProcess>& before) const;

  const config::Config& config_;
  const model::Catalogue& catalogue_;
  SoakWorld world_;
  KnownRates& rates_;
  const std::atomic<int>& stop_;
  std::unique_ptr<Running> running_;
  Usage usage_;
  std::vector<std::string> notes_;
};

// The rates that tell a trial: health first, then `faults`, in windows from `begin` to `end`.
model::Course DrawCourse(const RateLog& log, const Bands& bands, Span shown, Span trigger,
                         const std::vector<size_t>& faults);

}  // namespace csnake::campaign
