// simulated_system.h — a service with a queue, and clients that wait for it, in virtual time:
// what soak trials are tested on.
//
//   requests at a steady rate => queue => server => answers; who waits too long gives up, and maybe asks again
//
// With retries, and a server that also serves who gave up, a short slow-down may never end; without it always does.
#pragma once

#include <memory>
#include <random>
#include <string>

#include "campaign/trial_executor.h"
#include "model/site.h"

namespace csnake::soak {

struct SimulatedOptions {
  double requests = 500;  // A second.
  double served = 900;    // A second, at most.
  double timeout_s = 0.2;
  int attempts = 1;           // Of a client, one after the other.
  double stray_errors = 0;    // A second, of a kind that means nothing.
  double bursts = 0;          // A second: a job that turns its loop 200 times at once.
  double drift = 0;           // Share by which the load grows each second.
  bool breaks = false;        // The first slow-down stops the server for ever.
  bool dies = false;          // ... or ends its process,
  bool locks_out = false;     // ... or has half of all requests refused from then on.
  bool trims = false;         // ... or finds a limit reached from then on, which harms nobody.
  double storm_period_s = 0;  // After a slow-down of 2 s it synchronises all again each such period, for half of it.
  int bad_start = 0;  // The system that is started as this one, from 1, begins with a second of requests in its queue.
  int failed_start = 0;  // ... or ends at once.
  bool freezes = false;  // The first system stands still from the moment that a delay is armed.
};

// Sites of the simulated program.
inline constexpr model::SiteId kServeLoop{11}, kAskLoop{12}, kTimeoutError{13}, kStrayError{14}, kJobLoop{15},
    kSyncLoop{16}, kTickLoop{17}, kFailError{18}, kAttemptsLimit{19}, kRetryBranch{20};
model::Catalogue SimulatedCatalogue();

// Virtual time, and systems that live in it.
class SimulatedWorld {
 public:
  explicit SimulatedWorld(SimulatedOptions options, uint64_t seed = 1) : options_(options), random_(seed) {}

  SoakWorld World();
  int started() const { return started_; }
  int64_t now_ns() const { return now_ns_; }

 private:
  friend class SimulatedSoak;
  SimulatedOptions options_;
  std::mt19937_64 random_;
  int64_t now_ns_ = 1'000'000'000;
  int started_ = 0;
};

}  // namespace csnake::soak
