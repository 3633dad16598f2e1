// What earlier releases stored leaves the store as today's records. tests/promises has whole campaigns of theirs.
#include <gtest/gtest.h>

#include <string>

#include "schema.pb.h"
#include "store/campaign/convert.h"

namespace csnake::store {
namespace {

constexpr int64_t kSecond = 1'000'000'000;

model::Trial Stayed() {
  return {.setup = {"writers", {}},
          .trigger = {.event = "pause", .length_ns = kSecond},
          .outcome = model::Outcome::kStayed,
          .watched_ns = 5 * kSecond,
          .window = {kSecond, kSecond, 5 * kSecond}};
}

// Stores the trial, lets `age` turn it into what an earlier release wrote, and reads it.
model::Trial Aged(const model::Trial& trial, const auto& age) {
  schema::Trial stored;
  EXPECT_TRUE(stored.ParseFromString(EncodeTrial(trial)));
  age(stored);
  const model::Trial upgraded = DecodeTrial(stored.SerializeAsString(), "a trial").value();
  EXPECT_EQ(DecodeTrial(EncodeTrial(upgraded), "a trial").value(), upgraded) << "a second upgrade changed it";
  return upgraded;
}

TEST(Upgrade, ATrialWithoutAWindowGetsOneAndItsCaveat) {
  model::Trial trial = Stayed();
  trial.note = "the knock-out changed nothing";
  const model::Trial upgraded = Aged(trial, [](schema::Trial& stored) { stored.clear_window(); });
  EXPECT_EQ(upgraded.window.horizon_ns, 5 * kSecond);
  EXPECT_EQ(upgraded.caveat, model::Caveat::kIdleAblation);
  EXPECT_EQ(upgraded.real_ns, 6 * kSecond);
}

TEST(Upgrade, AFailedStartOfTodayIsNotTakenForAnOldTrial) {
  const model::Trial trial{
      .setup = {"writers", {}}, .trigger = {}, .outcome = model::Outcome::kNotMade, .note = "the cost changed nothing"};
  EXPECT_EQ(DecodeTrial(EncodeTrial(trial), "a trial").value(), trial);
  const model::TrialRecord record{.plan = model::PlanOf(trial), .not_made = "it did not start"};
  EXPECT_EQ(DecodeTrialRecord(EncodeTrialRecord(record), "a record").value(), record);
}

TEST(Upgrade, FasterClocksBecomeAScaleAndLengthsAreThoseThatTheSystemSaw) {
  const model::Trial upgraded =
      Aged(Stayed(), [](schema::Trial& stored) { stored.mutable_setup()->mutable_condition()->set_clock_factor(8); });
  EXPECT_EQ(upgraded.setup.condition, (model::Condition{.scales = {{"clock_factor", 8}}}));
  EXPECT_EQ(upgraded.trigger.length_ns, 8 * kSecond);
  EXPECT_EQ(upgraded.outcome, model::Outcome::kStayed);
}

TEST(Upgrade, RemarksOnClocksBecomeTheirFields) {
  model::Trial trial = Stayed();
  trial.remarks = {"db may read rdtsc, which stays real; if its timeouts use that, pass --clock real",
                   "it was made in real time: a trial differs between the two clocks: so"};
  EXPECT_EQ(Aged(trial, [](schema::Trial& stored) { stored.clear_own_clocks(); }).own_clocks,
            (model::OwnClocks{{"db may read rdtsc"}, true, "a trial differs between the two clocks: so"}));
}

TEST(Upgrade, TheSettingsOfAHeldTestBecomeItsFields) {
  model::Trial trial = Stayed();
  trial.setup = {"held test",
                 {{"the test", "sync"},
                  {"the loop", "00000000000000a1"},
                  {"the iterations", "100"},
                  {"the network", "own"},
                  {"the limit", "b2 c3 5 1 900 30"}}};
  const model::LoweredLimit limit{{{0xb2}, static_cast<model::Kind>(5), 1}, 0xc3, 900, 30};
  EXPECT_EQ(DecodeTrial(EncodeTrial(trial), "a trial").value().setup,
            model::SetupOf({"sync", {0xa1}, 100, true, limit}));
  trial.setup.settings["the limit"] = "b2";
  EXPECT_FALSE(DecodeTrial(EncodeTrial(trial), "a trial"));
}

TEST(Upgrade, TheSentenceThatExcludesATestGivesItsCause) {
  schema::Workloads stored;
  for (const char* why : {"it was not run yet", "misbehaves: it left a process", "reaches no instrumented site"})
    stored.add_workloads()->set_excluded(why);
  const auto workloads = DecodeWorkloads(stored.SerializeAsString()).value();
  EXPECT_EQ(workloads.at(0).exclusion, Exclusion::kNotRunYet);
  EXPECT_EQ(workloads.at(1).exclusion, Exclusion::kMisbehaves);
  EXPECT_EQ(workloads.at(2).exclusion, Exclusion::kOther);
}

}  // namespace
}  // namespace csnake::store
