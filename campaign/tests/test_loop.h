// campaign/tests/test_loop.h — the one loop of experiments with the tests: choose, execute, analyse, choose.
//
//   TestStrategy::Next() => TestExecutor::Execute() => Learn() => ...       until nothing is
//     left to do, or the budget is spent
//
// Executors: processes (test_campaign.cc), a recorded campaign (replay.cc), a simulation in tests.
#pragma once

#include <functional>

#include "campaign/tests/test_strategy.h"
#include "config/config.h"
#include "store/campaign/reader.h"

namespace csnake::campaign {

inline constexpr int64_t kUnlimited = 1'000'000'000'000;  // Runs.

class TestExecutor {
 public:
  virtual ~TestExecutor() = default;
  // Makes what is missing of these runs. False: ended early, by the user or by the time.
  virtual model::Result<bool> Execute(const Step& step) = 0;
  // All runs that there are.
  virtual const store::Reader& runs() const = 0;
  virtual Means means() const = 0;  // `left` is at most kUnlimited.
};

// A finding that is firm and was not when the loop began. Called once for each, by the thread that called the loop.
using OnFinding = std::function<void(const model::Findings&, const model::Cluster&)>;

// False: ended early. Errors: those of the executor and of the analysis.
model::Result<bool> RunLoop(TestStrategy& strategy, TestExecutor& executor, const config::Config& config,
                            const OnFinding& found);

}  // namespace csnake::campaign
