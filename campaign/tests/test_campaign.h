// campaign/tests/test_campaign.h — experiments with the tests of the project, as far as a budget goes.
//
//   profile => possible experiments (plan.h) => the loop (test_loop.h) => findings, told as they come
//
// Every run is stored as it ends, and what is stored is not run again: the same call goes on where the last one ended.
// Threads: one call at a time on a campaign; `stop` may be set from anywhere, also from a signal handler.
#pragma once

#include <atomic>
#include <functional>
#include <string>

#include "campaign/tests/plan.h"
#include "campaign/tests/test_loop.h"
#include "config/config.h"
#include "runner/tests/session.h"
#include "store/campaign/campaign.h"

namespace csnake::slurm {
class Cluster;
}

namespace csnake::campaign {

// How much there is to do, by the stored runs without a fault.
struct Outlook {
  size_t faults = 0;
  size_t possible = 0;       // Experiments.
  size_t made = 0;           // Of these.
  int64_t remaining_ns = 0;  // That the others would take, with their repeats: estimated from the lengths of the tests.
};

struct TestOptions {
  runner::RunOptions run = {};
  Aim aim = {};
  config::Budget budget = {};  // Of this call, profile included; no limit: everything that is possible.
  std::function<void(const Outlook&)> planned = {};  // Called before the first experiment.
  OnFinding found = {};
  Explorer::Order order = Explorer::Order::kPromise;
  slurm::Cluster* cluster = nullptr;  // It makes the runs and trials; null: this machine does.
  int64_t campaign_ns =
      0;  // If this call is one of several rounds: the time of all, which sets how long a test may take.
};

struct TestReport {
  runner::Summary runs;
  Outlook outlook;        // Afterwards.
  bool complete = false;  // Nothing is left to do.
};

// An interruption is no error: Summary::interrupted.
// Errors: kRedTests       every workload fails without any fault;
//         kNothingToTest  no test, no instrumented site, none reached, or no fault that `aim` takes;
//         kMismatch       the campaign belongs to another build; those of the store.
model::Result<TestReport> RunTests(const config::Config& config, const TestOptions& options, store::Campaign& campaign,
                                   runner::ProgressSink& sink, const std::atomic<int>& stop);

// Every workload without faults, and which take part. Errors: as RunTests().
model::Result<runner::Summary> RunProfile(const config::Config& config, const runner::RunOptions& options,
                                          store::Campaign& campaign, runner::ProgressSink& sink,
                                          const std::atomic<int>& stop);

// An experiment of the plan.
struct Planned {
  runner::Wanted wanted;  // Without a reason: the budget is not good for it.
  int runs = 0;           // That are stored.
};
struct Preview {
  Outlook outlook;
  // In the order in which RunTests() would make them, by what is known now. Then the others.
  std::vector<Planned> experiments;
};
// What RunTests() would do. Runs nothing. Errors: kNothingToTest  there is no profile yet, or no fault is reached.
model::Result<Preview> PreviewTests(const config::Config& config, const TestOptions& options,
                                    const store::Campaign& campaign);

}  // namespace csnake::campaign
