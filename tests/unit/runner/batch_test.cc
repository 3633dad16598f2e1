// Many runs at once: their order, the deadline, and runs that are not to be judged.
#include "runner/tests/batch.h"

#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <deque>
#include <string>
#include <vector>

#include "runner/recording.h"
#include "store/spool/losses.h"
#include "tests/support/scratch.h"

namespace csnake::runner {
namespace {

using Strings = std::vector<std::string>;
using testing::IsSubstring;

constexpr int64_t kMinuteNs = 60'000'000'000;
// What a process leaves when the disk has no room for the header of its spool.
constexpr const char* kEmptySpool = ": > \"$CSNAKE_SPOOL/1-0.spool\"";

class BatchTest : public testing::Test {
 protected:
  Series& Add(const std::string& name, const std::string& script, std::vector<int> repeats = {0}) {
    Target& target = targets.emplace_back();
    target.workload.name = name;
    target.arguments = {"/bin/sh", "-c", script};
    return series.emplace_back(Series{{.target = &target, .timeout_ns = kMinuteNs}, std::move(repeats)});
  }

  model::Result<bool> Run(Deadline deadline = {}, std::optional<Machines> machines = {}) {
    const auto directories = RunDirectories::Make();
    const std::string root = scratch.path().string();
    const std::atomic<int> stop = 0;
    const auto judge = [&](Series&, const RunOutcome& outcome) {
      if (RecordedNothing(outcome.run)) return Verdict::kEmpty;
      judged.push_back(outcome.run.workload + std::to_string(outcome.run.repeat));
      return Verdict::kContinue;
    };
    return RunAll(series, {.root = root,
                           .directories = **directories,
                           .stop = stop,
                           .deadline = deadline,
                           .judge = judge,
                           .started = [&](const RunRequest&) { ++started; },
                           .tick = [](size_t) {},
                           .cut_off = [&](const RunRequest& run) { cut.push_back(NameOf(*run.target)); },
                           .excused = [](const RunRequest&) { return false; },
                           .machines = std::move(machines)});
  }

  support::Scratch scratch;
  std::deque<Target> targets;
  std::vector<Series> series;
  Strings judged, cut;
  int started = 0;
};

TEST_F(BatchTest, FirstRepeatsComeBeforeSecondOnes) {
  Add("a", "true", {0, 1, 2});
  Add("b", "true", {3, 4});
  EXPECT_EQ(Run(), true);
  EXPECT_EQ(judged, (Strings{"a0", "b3", "a1", "b4", "a2"}));
}

TEST_F(BatchTest, ARunThatHangsGivesItsPlaceToTheNextAndIsNotJudged) {
  Add("hangs", "sleep 100", {0, 1}).patience_ns = 100'000'000;
  Add("good", "true");
  EXPECT_EQ(Run(), false);
  EXPECT_EQ(cut, Strings{"hangs"});
  EXPECT_EQ(judged, Strings{"good0"});
}

TEST_F(BatchTest, TheDeadlineCutsOffWhatRuns) {
  Add("hangs", "sleep 100");
  EXPECT_EQ(Run({.end_by = std::chrono::steady_clock::now() + std::chrono::milliseconds(100)}), false);
  EXPECT_EQ(cut, Strings{"hangs"});
  EXPECT_EQ(judged, Strings{});
}

// Its runs end only when they are killed.
class Queue final : public Executor {
 public:
  void Add(uint64_t id, const RunRequest&) override { waiting_.push_back(id); }
  void KillAll() override {
    for (const uint64_t id : std::exchange(waiting_, {})) Finish({id, model::Fail(model::Code::kInterrupted, "")});
  }

 private:
  std::vector<uint64_t> waiting_;
};

TEST_F(BatchTest, ARunOnAnotherMachineThatOutlastsTheDeadlineIsKilledAndNamed) {
  Add("late", "true");
  const Deadline past{.end_by = std::chrono::steady_clock::now() - std::chrono::minutes(1)};
  EXPECT_EQ(Run(past, Machines{.executor = [](int) { return std::make_unique<Queue>(); }}), false);
  EXPECT_EQ(cut, Strings{"late"});
}

TEST_F(BatchTest, ALocalRunLongAfterTheDeadlineIsNamedToo) {
  Add("late", "sleep 100");
  EXPECT_EQ(Run({.end_by = std::chrono::steady_clock::now() - std::chrono::minutes(1)}), false);
  EXPECT_EQ(cut, Strings{"late"});
}

TEST_F(BatchTest, ARunThatMeetsItsOwnTimeLimitIsJudged) {
  Add("slow", "sleep 100").request.timeout_ns = 100'000'000;
  EXPECT_EQ(Run({.end_by = std::chrono::steady_clock::now() + std::chrono::minutes(1)}), true);
  EXPECT_EQ(judged, Strings{"slow0"});
}

TEST_F(BatchTest, ARunThatRecordedNothingIsMadeAgain) {
  Add("once", std::string("test -e seen || { touch seen; ") + kEmptySpool + "; }");
  EXPECT_EQ(Run(), true);
  EXPECT_EQ(started, 2);
  EXPECT_EQ(judged, Strings{"once0"});
}

TEST_F(BatchTest, ATestThatNeverRecordsIsAnErrorWithItsCause) {
  Add("silent", "true").request.records = true;
  const auto done = Run();
  ASSERT_FALSE(done);
  EXPECT_EQ(done.error().code, model::Code::kUnavailable);
  EXPECT_PRED_FORMAT2(IsSubstring, "the runs of silent record nothing", done.error().message);
  EXPECT_PRED_FORMAT2(IsSubstring, "spool_missing", done.error().message);
  EXPECT_EQ(judged, Strings{});
}

TEST(RecordingTest, AFullFolderIsBlamedOnlyForLossesAndRedRuns) {
  constexpr Room kFull{.bytes = 20 << 10};
  model::Run run;
  run.processes = 1;
  EXPECT_TRUE(CheckRoom(run, "/scratch", kFull));
  run.ending = model::Ending::kFailed;
  EXPECT_FALSE(CheckRoom(run, "/scratch", kFull));
  run.fault.emplace();
  EXPECT_TRUE(CheckRoom(run, "/scratch", kFull)) << "a fault may fail a test";
  run.losses[std::string(store::kSpoolFull)] = 7;
  EXPECT_TRUE(CheckRoom(run, "/scratch", {})) << "the test has limited its own files";
  EXPECT_FALSE(CheckRoom(run, "/scratch", {.files = 0}));
  const auto full = CheckRoom(run, "/scratch", kFull);
  ASSERT_FALSE(full);
  EXPECT_PRED_FORMAT2(IsSubstring, "/scratch has only 20 kB free", full.error().message);
}

}  // namespace
}  // namespace csnake::runner
