// simulated_system.h — a service with a queue, and clients that wait for it, in virtual time:
// what soak trials are tested on.
//
//   requests at a steady rate => queue => server => answers; who waits too long gives up, and maybe asks again
//
// With retries, and a server that also serves who gave up, a short slow-down may never end; without it always does.
#pragma once

#include <atomic>
#include <map>
#include <memory>
#include <random>
#include <string>
#include <vector>

#include "model/code/site.h"
#include "soak/run/recorder.h"
#include "soak/search/wanted.h"

namespace csnake::soak {

struct SimulatedOptions {
  double requests = 500;  // A second.
  double served = 900;    // A second, at most.
  double timeout_s = 0.2;
  int attempts = 1;           // Of a client, one after the other.
  int hedges = 0;             // A layer below sends a late request so many times more, by a time-out of its own.
  double stray_errors = 0;    // A second, of a kind that means nothing.
  double bursts = 0;          // A second: a job that turns its loop 200 times at once.
  double drift = 0;           // Share by which the load grows each second of a system.
  bool breaks = false;        // The first slow-down stops the server for ever.
  bool freezes = false;       // ... or stops everything,
  bool dies = false;          // ... or ends its process,
  bool restarts = false;      // ... which a new one replaces,
  bool loses_lease = false;   // ... or ends a lease, so that half of all requests are refused and sent five times,
  bool moves = false;         // ... or leaves a job running from then on, which harms nobody.
  double storm_period_s = 0;  // After a slow-down of 2 s it synchronises all again each such period, for half of it.
  int bad_start = 0;  // The system that is started as this one, from 1, begins with a second of requests in its queue.
  int failed_start = 0;       // ... or ends at once.
  double ends_s = 0;          // The soak ends with 0 after so long; 0: never.
  double trims_s = 0;         // After so long a limit is reached for good, which harms nobody; 0: never.
  double starved = 0;         // Share of the time in which it waits for processors that others take.
  bool health = true;         // It reports its health.
  bool counts_waste = false;  // Its health counts what was given up, too, and its time-out is a plain error.
  bool can_be_held = true;    // False: it ignores knock-outs and costs.
  double tool_most = 1e9;     // Requests a second that the load can make.
  // After 3 s without the server, a replica copies so many keys. It begins again when that takes 3 s.
  double copy_keys = 0;
  // The server takes up to so many requests at once. A batch that ends 3 s after the one before has to be made again.
  double batch = 0;
  double command_s = 0;         // The event "command" takes so long, and does nothing; 0: there is no such event.
  bool command_fails = false;   // At its end.
  double tips_s = 0;            // At this age it tips over by itself; 0: never.
  double backs_off_s = 0;       // After a slow-down it refuses all for so long, and then serves again.
  bool counts_reports = false;  // It tells how many reports each value of health has.
  bool can_be_forced = false;   // While its time-out is armed, a client makes all its attempts at once.
  double suspended_s = 0;       // CSnake is suspended so long after the first start; 0: never.
};

// Sites of the simulated program.
inline constexpr model::SiteId kServeLoop{11}, kAskLoop{12}, kTimeout{13}, kStrayError{14}, kJobLoop{15}, kSyncLoop{16},
    kTickLoop{17}, kRefused{18}, kTrimLimit{19}, kLateState{20}, kLeaseEnded{21}, kSlowReport{22}, kSyncTimeout{23},
    kUnreached{24};
inline constexpr model::Fault kServe{kServeLoop, model::Kind::kDelay};
model::Catalogue SimulatedCatalogue();

// With four attempts it is vulnerable from a quarter of its capacity. It runs at a fiftieth.
inline constexpr SimulatedOptions kIdle{.requests = 100, .served = 5000, .timeout_s = 0.5, .attempts = 4};

struct Asking {
  std::vector<std::string> conditions = {};
  SweepOptions options = {};
  std::vector<model::Trial> stored = {};
  int64_t budget_s = 100'000;                  // Of virtual time.
  std::map<std::string, int64_t> scales = {};  // "rows" are its `copy_keys`, and "clients" its `requests`.
  int64_t longest_timeout_s = 0;
};
inline constexpr int64_t kRowsMax = 1'000'000;  // With more it does not start.

// Virtual time, systems that live in it, and a recorder for them. Its soak is named "shop".
class Simulation {
 public:
  explicit Simulation(SimulatedOptions options, uint64_t seed = 1);

  static model::SoakSetup Setup() { return {"shop", {}}; }
  static model::Trigger Stall(double seconds, model::SiteId loop = kServeLoop);

  model::TrialRecord Record(const model::Trigger& trigger, model::TrialRole role = model::TrialRole::kSweep,
                            std::vector<model::Fault> knocked_out = {});
  // Makes the trials that an agenda hands out, until it has none or the budget is spent. Returns them in order.
  std::vector<model::Trial> Search(Asking asking = {});

  Recorder& recorder() { return recorder_; }
  int started() const { return started_; }

 private:
  friend class SimulatedSoak;
  SimulatedOptions options_;
  std::mt19937_64 random_;
  int64_t now_ns_ = 1'000'000'000;
  int started_ = 0;
  config::Config config_;
  World world_;
  Healthy healthy_;
  std::atomic<int> stop_ = 0;
  Recorder recorder_{config_, world_, healthy_, stop_};
};

}  // namespace csnake::soak
