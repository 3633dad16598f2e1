// Decisions that several people change at once.
#include "report/explorer/api/triage.h"

#include <gtest/gtest.h>

#include <atomic>
#include <mutex>
#include <nlohmann/json.hpp>
#include <thread>

namespace csnake::explorer {
namespace {

constexpr const char* kOne = "c-0123456789ab";

class TriageTest : public testing::Test {
 protected:
  TriageFile File() {
    return TriageFile({.path = "triage.yml",
                       .name = "triage.yml",
                       .folder = testing::TempDir(),
                       .read = [this](const std::string&) -> model::Result<std::string> {
                         const std::scoped_lock lock(mutex_);
                         return text_;
                       },
                       .write = [this](std::span<const store::Change> changes) -> model::Result<void> {
                         const std::scoped_lock lock(mutex_);
                         const auto text = store::ChangeDecisions(text_, changes, "triage.yml");
                         if (!text) return std::unexpected(text.error());
                         text_ = *text;
                         return {};
                       },
                       .changes = [this] { return changes_; },
                       .today = [] { return std::string("2027-02-01"); }});
  }
  static std::string Change(const std::string& revision, const std::string& reason,
                            const std::string& state = "accepted") {
    return ToText(
        {{"changes",
          {{{"id", kOne}, {"revision", revision}, {"state", state}, {"reason", reason}, {"expires", "2027-01-31"}}}}});
  }
  static Value DecisionIn(const Response& response) { return Value::parse(*response.body)["decisions"][kOne]; }

  static std::string FileWith(const std::string& entries) { return "version: 1\nfindings:\n" + entries; }

  std::mutex mutex_;  // Each access of a file is atomic. ThreadSanitizer does not see the lock of the folder.
  std::string text_;
  std::vector<TriageChange> changes_;
  TriageFile file_ = File();
};

TEST_F(TriageTest, IsWrittenAndTakenBack) {
  const Response response = file_.Change(Change("", "back-off comes"));
  ASSERT_EQ(response.status, 200) << *response.body;
  EXPECT_EQ(DecisionIn(response)["expired"], true);
  EXPECT_NE(text_.find("back-off comes"), std::string::npos);
  EXPECT_EQ(file_.Read()->at(kOne)["state"], "accepted");
  EXPECT_EQ(DecisionIn(file_.Change(Change(DecisionIn(response)["revision"], "", "open")))["state"], "open");
  EXPECT_TRUE(file_.Read()->empty());
}

TEST_F(TriageTest, TellsWhoComesSecond) {
  const std::string seen = DecisionIn(file_.Change(Change("", "first")))["revision"];
  EXPECT_EQ(file_.Change(Change(seen, "second")).status, 200);
  const Response late = file_.Change(Change(seen, "third"));
  EXPECT_EQ(late.status, 409);
  EXPECT_EQ(DecisionIn(late)["reason"], "second");
  EXPECT_EQ(text_.find("third"), std::string::npos);
}

TEST_F(TriageTest, OfManyAtOnceOneWins) {
  std::atomic<int> won = 0;
  {
    std::vector<std::jthread> people;
    for (int i = 0; i < 20; ++i)
      people.emplace_back([&, i] { won += file_.Change(Change("", std::to_string(i))).status == 200 ? 1 : 0; });
  }
  EXPECT_EQ(won, 1);
}

TEST_F(TriageTest, HistoryTellsWhoDecidedWhatAndWhen) {
  const std::string accepted = "  - {id: c-0123456789ab, state: accepted, reason: later}\n";
  const std::string other = "  - {id: c-ffffffffffff, state: expected, reason: a load test}\n";
  changes_ = {{"c4", "Ada", 400, FileWith(accepted + other), FileWith(other)},
              {"c3", "Ben", 300, "version: 7", FileWith(accepted + other)},
              {"c2", "Ben", 200, FileWith(accepted), FileWith(accepted + other)},
              {"c1", "Ada", 100, "", FileWith(accepted)}};
  const Histories histories = file_.ReadHistory();
  ASSERT_EQ(histories.size(), 2U);
  const Value& history = histories.at(kOne);
  ASSERT_EQ(history.size(), 2U) << "a commit that left the decision as it was is none of its history";
  EXPECT_EQ(history[0], (Value{{"state", "open"}, {"at_s", 400}, {"author", "Ada"}, {"commit", "c4"}}));
  EXPECT_EQ(history[1]["reason"], "later");
  EXPECT_EQ(history[1]["at_s"], 100);
}

TEST_F(TriageTest, RefusesWhatMakesNoSense) {
  const std::string good = Change("", "because");
  for (const std::string& body : {std::string(), std::string("[]"), std::string("{}"), std::string(R"({"changes":[]})"),
                                  std::string(R"({"changes":[1]})"),
                                  std::string(R"({"changes":[{"id":"c-0123456789ab","revision":"","state":1}]})"),
                                  std::string(R"({"changes":[{"id":"../../etc","revision":"","state":"open"}]})"),
                                  Change("", ""), Change("", std::string(3000, 'a')), Change("", "because", "maybe")})
    EXPECT_EQ(file_.Change(body).status, 400) << body.substr(0, 80);
  EXPECT_EQ(text_, "");
  text_ = "version: 7\n";
  EXPECT_EQ(file_.Change(good).status, 400) << "a file that makes no sense is left as it is";
  EXPECT_EQ(text_, "version: 7\n");
}

}  // namespace
}  // namespace csnake::explorer
