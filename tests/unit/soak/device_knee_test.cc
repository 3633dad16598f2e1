// A device becomes slower under a server whose behaviour the test computes: does the ramp find its limit?
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <functional>

#include "model/runs/activity.h"
#include "soak/judge/capacity.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Activity;

struct Second {
  double calls = 0;
  double health = 100;
};

// `server` is asked at each look, with the cost in seconds.
model::Borne LimitOf(Activity activity, const std::function<Second(double)>& server) {
  const model::Fault device = model::FaultOf(activity, "db");
  model::TrialRecord record{};
  record.plan.trigger.fault = device;
  record.plan.role = model::TrialRole::kCapacity;
  record.series.push_back({device});
  double calls = 0;
  const auto observe = [&](int64_t length_ns, int64_t cost_ns) {
    for (int64_t at_ns = 0; at_ns < length_ns; at_ns += kLookNs) {
      const Second now = server(static_cast<double>(cost_ns) / kSecond);
      const double before = std::round(calls);
      calls += now.calls * kLookNs / kSecond;
      record.looks.push_back({.length_ns = kLookNs, .health = now.health, .cost_ns = cost_ns});
      record.series.front().counts.push_back(static_cast<uint64_t>(std::round(calls) - before));
    }
  };
  observe(kBaselineNs, 0);
  record.trigger_begin = record.trigger_end = record.looks.size();
  while (const auto cost_ns = NextCostNs(Measures(record))) observe(StepNs(Measures(record)), *cost_ns);
  record.trigger_end = record.looks.size();
  observe(60 * kSecond, 0);
  return MeasuredCapacity(Measures(record));
}

double Seconds(const model::Borne& borne) { return static_cast<double>(borne.cost_ns) / kSecond; }

TEST(DeviceKnee, TheServersOwnWorkLeavesLessForTheDevice) {
  for (const Activity activity : {Activity::kSync, Activity::kWrite})
    for (const double own : {0.001, 0.02, 0.04}) {
      const auto server = [&](double cost) {
        const double served = std::min(20.0, 1 / (own + cost));
        return Second{served, served};
      };
      EXPECT_NEAR(Seconds(LimitOf(activity, server)), 0.05 - own, 0.002) << own;
    }
}

TEST(DeviceKnee, ManyThreadsShareOneDisk) {
  EXPECT_NEAR(1 / Seconds(LimitOf(Activity::kWrite, [](double) { return Second{320}; })), 320, 16);
}

TEST(DeviceKnee, ReadsThatThePageCacheServesFillNoDisk) {
  EXPECT_LT(1 / Seconds(LimitOf(Activity::kRead, [](double) { return Second{320}; })), 32);
}

TEST(DeviceKnee, ABurstAtRestIsNoSteadyNeed) {
  for (const int burst : {1, 15}) {
    int looks = 0;
    const auto server = [&](double cost) { return Second{++looks <= burst ? 7000 : 1 / std::max(1.0 / 35, cost)}; };
    EXPECT_NEAR(1 / Seconds(LimitOf(Activity::kWrite, server)), 35, 12) << burst;
  }
}

TEST(DeviceKnee, FewerCallsAtFullHealthAreOverloadOnlyWithABacklog) {
  const auto batches = [](double cost) { return Second{1 / std::max(0.025, cost)}; };
  EXPECT_EQ(LimitOf(Activity::kMessage, batches).bound, model::Bound::kNone);
  double queued = 0;
  const auto queues = [&](double cost) {
    const double served = std::min(queued += 40, 1 / (0.005 + cost));
    queued -= served;
    return Second{served};
  };
  EXPECT_NEAR(Seconds(LimitOf(Activity::kMessage, queues)), 0.02, 0.002);
}

}  // namespace
}  // namespace csnake::soak
