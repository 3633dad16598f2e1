// The trial records that earlier releases stored open whole, and are judged as they were then.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>

#include "schema.pb.h"
#include "soak/judge/judge.h"
#include "store/campaign/convert.h"

namespace csnake {
namespace {

// Writing a record again gives its bytes, apart from the fields that the upgrade adds or replaces.
void ExpectSameFields(const std::string& old_bytes, const std::string& new_bytes) {
  store::schema::TrialRecord old, today;
  ASSERT_TRUE(old.ParseFromString(old_bytes) && today.ParseFromString(new_bytes));
  if (!old.has_window()) today.clear_window();
  if (!old.has_usual_dips()) today.clear_usual_dips();
  today.clear_own_clocks();
  EXPECT_LE(old.setup().condition().clock_factor(), 1);
  old.mutable_setup()->mutable_condition()->clear_clock_factor();
  old.clear_least_watch_ns();
  EXPECT_TRUE(today.SerializeAsString() == old.SerializeAsString());
}

model::TrialRecord OpenWhole(const std::filesystem::path& file) {
  std::ostringstream bytes;
  bytes << std::ifstream(file, std::ios::binary).rdbuf();
  model::TrialRecord record = store::DecodeTrialRecord(bytes.str(), file.string()).value();
  SCOPED_TRACE(file.string());
  ExpectSameFields(bytes.str(), store::EncodeTrialRecord(record));
  return record;
}

TEST(StoredRecords, KeepTheProcessThatWasSlowed) {
  const model::TrialRecord record = OpenWhole(CSNAKE_STORED "/one-slow-process.record");
  EXPECT_EQ(record.plan.setup.condition.slowed_in, "frontcache_db (database: main)");
  const model::Trial trial = soak::Judge(record);
  EXPECT_EQ(trial.outcome, model::Outcome::kNotMade);
  EXPECT_TRUE(trial.borne) << "the search must still know that this latency overloads the system";
}

TEST(StoredRecords, KeepTheExtraWorkOfAForcedTimeOut) {
  const model::Trial trial = soak::Judge(OpenWhole(CSNAKE_STORED "/forced-time-out.record"));
  EXPECT_EQ(trial.role, model::TrialRole::kForce);
  const auto work = std::ranges::find(trial.extra, trial.setup.condition.slowed, &model::ExtraWork::fault);
  ASSERT_NE(work, trial.extra.end());
  EXPECT_NEAR(work->iterations, 133, 1);
}

TEST(StoredRecords, KeepTheRolesOfMembers) {
  const model::TrialRecord record = OpenWhole(CSNAKE_STORED "/roles.record");
  EXPECT_TRUE(record.logs.at(0).roles.empty());
  EXPECT_EQ(record.logs.at(2).roles.at(0), "leader");
}

TEST(StoredRecords, KeepTheirWindowsAndNeedNoTimesOfFaults) {
  const model::TrialRecord record = OpenWhole(CSNAKE_STORED "/window.record");
  EXPECT_GT(record.window.horizon_ns, 0);
  EXPECT_TRUE(record.faults.empty());
  EXPECT_EQ(soak::Judge(record).outcome, model::Outcome::kRecovered);
}

TEST(StoredRecords, KeepTheirBytesAndTheirOutcomes) {
  int records = 0;
  for (const auto& file : std::filesystem::directory_iterator(CSNAKE_STORED "/records")) {
    const std::string name = file.path().filename();
    const model::Trial trial = soak::Judge(OpenWhole(file.path()));
    EXPECT_TRUE(name.starts_with(std::string(model::ToName(trial.outcome)) + "-")) << name;
    EXPECT_EQ(trial.note, trial.outcome == model::Outcome::kStayed ? "health is not back" : "") << name;
    ++records;
  }
  EXPECT_EQ(records, 3);
}

}  // namespace
}  // namespace csnake
