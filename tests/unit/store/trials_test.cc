// Soak trials in a campaign.
#include <gtest/gtest.h>
#include <rocksdb/db.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <functional>
#include <limits>
#include <map>
#include <random>
#include <set>

#include "store/campaign/campaign.h"
#include "store/campaign/trial_key.h"
#include "tests/support/scratch.h"
#include "tests/support/seed.h"

namespace csnake::store {
namespace {

// Any trial at all, also ones that make no sense.
class RandomTrials {
 public:
  explicit RandomTrials(unsigned seed) : random_(seed) {}

  size_t Below(size_t limit) { return static_cast<size_t>(random_() % limit); }
  bool Coin() { return Below(2) == 0; }

  model::Trial Next() {
    model::Trial trial;
    trial.setup.name = Text();
    for (size_t i = Below(3); i > 0; --i) trial.setup.settings[Text()] = Text();
    if (Coin())
      trial.setup.condition = {static_cast<int64_t>(Below(1000)), MaybeFault(), "", static_cast<int64_t>(Below(1000)),
                               Number()};
    if (trial.setup.condition.slowed) trial.setup.condition.slowed_in = Text();
    for (size_t i = Below(3); i > 0; --i) trial.setup.condition.scales[Text()] = static_cast<int64_t>(1 + Below(1000));
    trial.trigger = {MaybeFault(), Text(), Text(), static_cast<int>(Number()), Number()};
    trial.repeat = static_cast<int>(Number());
    trial.fresh = Coin();
    trial.outcome = static_cast<model::Outcome>(1 + Below(5));
    trial.recovery_ns = Number();
    trial.watched_ns = Number();
    for (size_t i = Below(4); i > 0; --i) trial.persists.push_back(Fault());
    for (size_t i = Below(4); i > 0; --i) trial.rose.push_back(Fault());
    for (size_t i = Below(4); i > 0; --i) trial.stopped.push_back(Fault());
    trial.course = {Number(), static_cast<int>(Number()), static_cast<int>(Number()), {}};
    for (size_t i = Below(4); i > 0; --i) trial.course.rates.push_back(Line());
    for (size_t i = Below(4); i > 0; --i) trial.log.push_back({.text = Text(), .per_second = Rate()});
    trial.note = Text();
    trial.role = static_cast<model::TrialRole>(1 + Below(6));
    for (size_t i = Below(3); i > 0; --i) trial.margins.push_back({Fault(), Rate(), Rate(), Number(), Number()});
    for (size_t i = Below(3); i > 0; --i) trial.extra.push_back({Fault(), Rate(), Rate(), Number()});
    if (Coin()) trial.borne = {Rate(), Number(), Number(), static_cast<model::Bound>(Below(4)), Rate(), Rate()};
    for (size_t i = Below(3); i > 0; --i) trial.knocked_out.push_back(Fault());
    for (size_t i = Below(3); i > 0; --i) trial.failures.push_back(Fault());
    for (size_t i = Below(3); i > 0; --i)
      trial.rates.push_back({Fault(), Rate(), Rate(), Rate(), {{random_()}}, Coin()});
    if (Coin()) trial.health = {Rate(), Rate(), Coin()};
    trial.settled = Coin();
    trial.is_void = Coin();
    trial.made_ns = Number();
    trial.output = Text();
    if (Coin()) trial.setup.held = {Text(), {Below(3)}, static_cast<int64_t>(1 + Below(3)), Coin()};
    if (trial.setup.held && Coin())
      trial.setup.held->limit = {Fault(), random_(), Number(), static_cast<int64_t>(1 + Below(3))};
    return trial;
  }

 private:
  int64_t Number() {
    constexpr int64_t kMost = std::numeric_limits<int64_t>::max();
    return std::array{
        int64_t{0}, int64_t{1}, int64_t{-1}, kMost, -kMost - 1, static_cast<int64_t>(random_())}[Below(6)];
  }
  double Rate() {
    return std::array{
        0.0, 0.1, -1.5, 1e300, std::numeric_limits<double>::infinity(), static_cast<double>(random_())}[Below(6)];
  }
  std::string Text() {  // Few letters, so that names are often equal, or one begins like the other.
    std::string text;
    for (size_t i = Below(4); i > 0; --i) text += std::string_view("a\0\1\xff\x80=", 6)[Below(6)];
    return text;
  }
  model::Fault Fault() {
    return {model::SiteId{random_()}, static_cast<model::Kind>(1 + Below(7)), static_cast<uint8_t>(Below(256))};
  }
  std::optional<model::Fault> MaybeFault() { return Coin() ? std::optional(Fault()) : std::nullopt; }
  model::RateLine Line() {
    model::RateLine line{MaybeFault(), {}, Rate(), Rate()};
    for (size_t i = Below(40); i > 0; --i) line.per_second.push_back(Rate());
    return line;
  }

  std::mt19937_64 random_;
};

class TrialsTest : public testing::Test {
 protected:
  std::unique_ptr<Campaign> Open(OpenMode mode) {
    auto campaign = Campaign::Open(scratch_.path().string(), mode);
    EXPECT_TRUE(campaign) << campaign.error().message;
    return campaign ? *std::move(campaign) : nullptr;
  }

  support::Scratch scratch_;
};

model::Trial Stayed(int repeat) {
  model::Trial trial;
  trial.setup = {"writers", {{"replicas", "3"}}};
  trial.trigger.fault = model::Fault{model::SiteId{0xa1}, model::Kind::kDelay, 0};
  trial.trigger.length_ns = 300'000'000;
  trial.fresh = true;
  trial.repeat = repeat;
  trial.outcome = model::Outcome::kStayed;
  return trial;
}

TEST_F(TrialsTest, AnyTrialComesBackAsItWasWritten) {
  const unsigned seed = support::Seed();
  SCOPED_TRACE("seed " + std::to_string(seed));
  RandomTrials random(seed);
  std::map<TrialKey, model::Trial> expected;
  {
    const auto campaign = Open(OpenMode::kWrite);
    for (int i = 0; i < 3000; ++i) {
      const model::Trial trial = random.Next();
      const TrialKey key = KeyOf(trial);
      ASSERT_EQ(DecodeTrialKey(EncodeKey(key)), key);
      ASSERT_TRUE(campaign->WriteTrial(trial));
      expected[key] = trial;
    }
  }
  const auto trials = Open(OpenMode::kRead)->ReadTrials();
  ASSERT_TRUE(trials) << trials.error().message;
  ASSERT_EQ(trials->size(), expected.size());
  auto at = trials->begin();
  for (const auto& [key, trial] : expected) ASSERT_EQ(*at++, trial) << "in the order of the keys: " << Describe(key);
}

TEST_F(TrialsTest, ATrialIsRewrittenNeverDuplicated) {
  const auto campaign = Open(OpenMode::kWrite);
  model::Trial trial = Stayed(0);
  ASSERT_TRUE(campaign->WriteTrial(trial));
  trial.outcome = model::Outcome::kRecovered;
  ASSERT_TRUE(campaign->WriteTrial(trial));
  EXPECT_EQ(*campaign->ReadTrials(), std::vector{trial});
  std::vector<model::Trial> others(5, trial);
  others[0].setup.settings["replicas"] = "1";
  others[1].trigger.length_ns += 1;
  others[2].trigger.instance = 2;
  others[3].repeat = 1;
  others[4].role = model::TrialRole::kBisect;
  for (const model::Trial& other : others) ASSERT_TRUE(campaign->WriteTrial(other));
  EXPECT_EQ(campaign->ReadTrials()->size(), 6U);
}

TEST_F(TrialsTest, AnAnalysisOfTheRunsOutlivesThem) {
  const auto campaign = Open(OpenMode::kWrite);
  const uint64_t version = campaign->Version();
  ASSERT_TRUE(campaign->WriteTrial(Stayed(0)));
  EXPECT_EQ(campaign->Version(), version);
  model::Run run;
  run.workload = "w";
  ASSERT_TRUE(campaign->WriteRun(run));
  EXPECT_NE(campaign->Version(), version);
  EXPECT_EQ(Open(OpenMode::kRead)->Version(), campaign->Version());
}

TEST_F(TrialsTest, FreshForgetsThem) {
  ASSERT_TRUE(Open(OpenMode::kWrite)->WriteTrial(Stayed(0)));
  EXPECT_EQ(Open(OpenMode::kWrite)->ReadTrials()->size(), 1U);
  EXPECT_TRUE(Open(OpenMode::kFresh)->ReadTrials()->empty());
}

// Replaces the stored bytes of every trial behind the campaign's back.
void Damage(const std::string& root, const std::function<std::string(std::string)>& change) {
  rocksdb::DB* raw = nullptr;
  ASSERT_TRUE(rocksdb::DB::Open({}, Campaign::PathOf(root), &raw).ok());
  const std::unique_ptr<rocksdb::DB> database(raw);
  const std::unique_ptr<rocksdb::Iterator> at(database->NewIterator({}));
  for (at->Seek("t/"); at->Valid() && at->key().starts_with("t/"); at->Next())
    ASSERT_TRUE(database->Put({}, at->key(), change(at->value().ToString())).ok());
}

TEST_F(TrialsTest, DamagedBytesAreAnErrorThatNamesTheTrial) {
  const std::string root = scratch_.path().string();
  for (const auto& change : std::vector<std::function<std::string(std::string)>>{
           [](const std::string& bytes) { return bytes.substr(0, bytes.size() - 1); },  // Ends within a field.
           [](const std::string&) { return std::string("nonsense"); },
           [](const std::string&) { return std::string(); },                // A message without an outcome.
           [](const std::string& bytes) { return bytes + "\x28\x63"; }}) {  // Outcome 99.
    ASSERT_TRUE(Open(OpenMode::kFresh)->WriteTrial(Stayed(2)));
    Damage(root, change);
    const auto trials = Open(OpenMode::kRead)->ReadTrials();
    ASSERT_FALSE(trials);
    EXPECT_EQ(trials.error().code, model::Code::kCorrupt);
    EXPECT_NE(
        trials.error().message.find("soak writers (replicas=3), delay 00000000000000a1 for 300 ms, sweep, repeat 2"),
        std::string::npos)
        << trials.error().message;
  }
}

// Reports each acknowledged trial through the pipe until it is killed.
[[noreturn]] void WriteUntilKilled(const std::string& root, int acknowledged) {
  auto campaign = Campaign::Open(root, OpenMode::kWrite);
  for (int repeat = 0; campaign; ++repeat) {
    if (!(*campaign)->WriteTrial(Stayed(repeat))) break;
    if (write(acknowledged, &repeat, sizeof repeat) != sizeof repeat) break;
  }
  _exit(1);
}

TEST_F(TrialsTest, KillLosesNothingAcknowledged) {
  std::array<int, 2> pipe_ends{};
  ASSERT_EQ(pipe(pipe_ends.data()), 0);
  const pid_t child = fork();
  if (child == 0) WriteUntilKilled(scratch_.path().string(), pipe_ends[1]);
  close(pipe_ends[1]);
  int last = -1;
  for (int i = 0; i < 200; ++i) ASSERT_EQ(read(pipe_ends[0], &last, sizeof last), static_cast<ssize_t>(sizeof last));
  kill(child, SIGKILL);
  while (read(pipe_ends[0], &last, sizeof last) == static_cast<ssize_t>(sizeof last)) {
  }
  close(pipe_ends[0]);
  waitpid(child, nullptr, 0);
  const auto trials = Open(OpenMode::kWrite)->ReadTrials();
  ASSERT_TRUE(trials) << trials.error().message;
  ASSERT_GE(trials->size(), static_cast<size_t>(last) + 1);
  for (int repeat = 0; repeat <= last; ++repeat) ASSERT_EQ((*trials)[static_cast<size_t>(repeat)], Stayed(repeat));
}

TEST(Outcomes, HaveNames) {
  std::set<std::string_view> names;
  for (int outcome = 1; outcome <= 5; ++outcome) names.insert(ToName(static_cast<model::Outcome>(outcome)));
  EXPECT_EQ(names.size(), 5U);
  EXPECT_FALSE(names.contains("unknown"));
  EXPECT_EQ(ToName(model::Outcome::kDown), "does not come back");
  EXPECT_EQ(ToName(model::Outcome{0}), "unknown");
}

}  // namespace
}  // namespace csnake::store
