// The trial records that d61026f stored open whole, and are judged as they were then.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>

#include "soak/judge/judge.h"
#include "store/convert.h"

namespace csnake {
namespace {

TEST(StoredRecords, KeepTheirBytesAndTheirOutcomes) {
  int records = 0;
  for (const auto& file : std::filesystem::directory_iterator(CSNAKE_STORED "/records")) {
    const std::string name = file.path().filename();
    std::ostringstream bytes;
    bytes << std::ifstream(file.path(), std::ios::binary).rdbuf();
    const model::TrialRecord record = store::DecodeTrialRecord(bytes.str(), name).value();
    EXPECT_TRUE(store::EncodeTrialRecord(record) == bytes.str()) << name;
    const model::Trial trial = soak::Judge(record);
    EXPECT_TRUE(name.starts_with(std::string(model::ToName(trial.outcome)) + "-")) << name;
    EXPECT_EQ(trial.note, trial.outcome == model::Outcome::kStayed ? "health is not back" : "") << name;
    ++records;
  }
  EXPECT_EQ(records, 3);
}

}  // namespace
}  // namespace csnake
