// Latency rises in a loop whose rate the test computes: does the ramp find its capacity?
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <functional>

#include "simulated_system.h"
#include "soak/judge/capacity.h"
#include "soak/judge/judge.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

// Returns the capacity in seconds an iteration. `rate` gives the loop's iterations a second for a latency in seconds.
// Health never falls, as when nobody waits for the loop's queue. `queued`: so many iterations a second were asked for,
// and the loop makes up for the rest after the ramp.
double CapacityOf(const std::function<double(double)>& rate, double queued = 0) {
  const model::Fault loop{kServeLoop, model::Kind::kDelay};
  model::TrialRecord record{};
  record.plan.trigger.fault = loop;
  record.plan.role = model::TrialRole::kCapacity;
  record.series.push_back({loop});
  double iterations = 0;
  const auto observe = [&](int64_t length_ns, int64_t cost_ns) {
    for (int64_t at_ns = 0; at_ns + kLookNs / 2 < length_ns; at_ns += kLookNs) {
      const double before = std::round(iterations);
      iterations += rate(static_cast<double>(cost_ns) / kSecond) * kLookNs / kSecond;
      record.looks.push_back({.length_ns = kLookNs, .health = 100, .cost_ns = cost_ns});
      record.series.front().counts.push_back(static_cast<uint64_t>(std::round(iterations) - before));
    }
  };
  observe(4 * kBaselineNs, 0);
  record.trigger_begin = record.trigger_end = record.looks.size();
  while (const auto cost_ns = NextCostNs(Measures(record))) observe(StepNs(Measures(record)), *cost_ns);
  record.trigger_end = record.looks.size();
  const Span ramp{record.trigger_begin, record.trigger_end};
  const double backlog = queued * Measures(record).Seconds(ramp) - Measures::Count(record.series.front(), ramp);
  observe(kQuietNs, 0);
  record.series.front().counts.at(ramp.end) += static_cast<uint64_t>(std::max(0.0, backlog));
  return static_cast<double>(MeasuredCapacity(Measures(record)).cost_ns) / kSecond;
}

double Served(double demand, double threads, double latency) {
  return latency > 0 ? std::min(demand, threads / latency) : demand;
}

TEST(Ramp, FindsTheCapacityAtAnyRateAndWithAnyNumberOfThreads) {
  for (const double demand : {5, 6, 7, 9, 50, 400, 20'000})
    for (const double threads : {1, 2, 4}) {
      const double capacity = CapacityOf([&](double latency) { return Served(demand, threads, latency); });
      EXPECT_NEAR(capacity * demand / threads, 1, 0.15) << demand << " a second in " << threads << " threads";
    }
}

TEST(Ramp, ABacklogTellsTheCapacityOfAQueueWhoseRateAtRestWasInflated) {
  const auto rate = [](double latency) { return latency == 0 ? 70 : Served(40, 1, latency); };
  EXPECT_GT(CapacityOf(rate), 4.0 / 40) << "without a backlog it is a poller, which bears any latency";
  EXPECT_NEAR(CapacityOf(rate, 40) * 40, 1, 0.15);
}

TEST(Ramp, TheEndOfABurstIsNoSaturation) {
  const double capacity = CapacityOf([](double latency) { return latency == 0 ? 100 : Served(40, 1, latency); });
  EXPECT_GE(capacity, kStrain / 40);
}

TEST(Ramp, ItWaitsForALoopThatRestsThroughItsFirstStep) {
  int late = 0;
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    const model::TrialRecord record =
        Simulation({.bursts = 0.4}, seed).Record(Simulation::Stall(0, kJobLoop), model::TrialRole::kCapacity);
    const Measures measures(record);
    const auto paid = std::ranges::find_if(record.looks, [](const model::TrialLook& look) { return look.paid > 0; });
    const auto looks = static_cast<size_t>(paid - record.looks.begin());
    if (paid == record.looks.end() || measures.Length({record.trigger_begin, looks}) <= StepNs(measures)) continue;
    ++late;
    EXPECT_NE(Judge(record).outcome, model::Outcome::kNotMade) << seed;
  }
  EXPECT_GT(late, 0);
}

}  // namespace
}  // namespace csnake::soak
