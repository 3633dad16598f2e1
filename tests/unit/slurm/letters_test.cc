// What csnake and a task write to each other.
#include "campaign/slurm/letters.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <random>

#include "campaign/slurm/work.h"
#include "tests/support/scratch.h"

namespace csnake::slurm {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr model::Fault kLoop{{7}, model::Kind::kDelay};

TEST(Letters, ArriveWholeAndOnceHoweverTheirFileGrows) {
  constexpr unsigned kSeed = 1;
  std::mt19937 random(kSeed);
  std::vector<Letter> written, read;
  for (uint64_t id = 0; id < 100; ++id)
    written.push_back({Letter::Kind::kAnswer, id << 40, std::string(random() % 50, static_cast<char>(random()))});
  const std::string bytes = Encode(written);
  const support::Scratch scratch;
  LetterReader reader(scratch.Path("results"));
  for (size_t at = 0, part = 0; at < bytes.size(); at += part) {
    part = random() % 60;
    std::ofstream(scratch.Path("results"), std::ios::app) << bytes.substr(at, part);
    std::ranges::move(reader.Read().value(), std::back_inserter(read));
  }
  EXPECT_EQ(read, written) << "seed " << kSeed;
}

TEST(Letters, ADamagedOneIsNeverTaken) {
  const std::vector<Letter> letters = {{Letter::Kind::kWork, 1, "one"}};
  for (size_t at = 0; at < Encode(letters).size(); ++at) {
    std::string damaged = Encode(letters);
    damaged[at] ^= 1;
    std::string_view bytes = damaged;
    EXPECT_THAT(TakeLetters(bytes), IsEmpty()) << at;
  }
}

TEST(Letters, AFileThatIsGoneIsNotMadeAgain) {
  const support::Scratch scratch;
  EXPECT_THAT(Append(scratch.Path("work"), {}).error().message, HasSubstr("No such file"));
  EXPECT_FALSE(LetterReader(scratch.Path("work")).Read());
}

TEST(Work, ARunArrivesAsItWasSent) {
  const store::Workload workload{"Suite.\xff", "gtest", "test", "", {"test", ""}, {"A=b"}, "folder", 2};
  const runner::RunRequest request{nullptr, kLoop, {2, 3, 4, 5}, 6, runner::Body::kProcess, 7, true, true};
  const auto work = std::get<RunWork>(DecodeWork(Encode(Work(RunWork{{workload, {"test"}, 2}, request}))).value());
  const auto fields = [](const runner::RunRequest& one) {
    return std::tuple(one.fault, one.dose, one.repeat, one.body, one.timeout_ns, one.old_wrappers, one.records);
  };
  EXPECT_EQ(work.target.workload, workload);
  EXPECT_THAT(work.target.arguments, ElementsAre("test"));
  EXPECT_EQ(fields(work.request), fields(request));
}

TEST(Work, ATrialBringsWhatHealthySystemsDidAndReturnsWhatItsOwnAdded) {
  const model::SoakSetup ground{"shop", {{"size", "2"}}},
      slowed{"shop", {{"size", "2"}}, {.slowed = kLoop, .cost_ns = 5}};
  soak::Healthy here;
  here.Add({ground, {.length_ns = 10, .health = 300, .health_values = 3, .counts = {{kLoop, 4}}}});
  here.Add({{"other", {}}, {.length_ns = 99}});
  here.SetOrdinary(slowed, {kLoop});
  const model::TrialPlan plan{slowed, {.fault = kLoop, .length_ns = 9}, model::TrialRole::kKnockOut, {kLoop}, 2};
  const auto work = std::get<TrialWork>(DecodeWork(Encode(Work(TrialWork{plan, false, {}, here.For(slowed)}))).value());
  EXPECT_EQ(work.plan, plan);
  EXPECT_EQ(work.known.totals.size(), 1U);

  soak::Healthy there(work.known);
  there.Add({ground, {.length_ns = 5, .health = 200, .health_values = 1, .counts = {{kLoop, 1}}}});
  const auto answer = AnswerIn<TrialAnswer>(Encode(Answer(TrialAnswer{.rests = there.Added()}))).value();
  for (const soak::Healthy::Rest& rest : answer.rests) here.Add(rest);
  for (const soak::Healthy* healthy : {&here, &there}) {
    model::TrialRecord record{.plan = plan, .series = {{kLoop}}};
    healthy->Fill(record);
    EXPECT_EQ(
        std::tuple(record.healthy_ns, record.healthy_health, record.series[0].in_health, record.series[0].ordinary),
        std::tuple(15, 125.0, 5U, true));
  }
}

TEST(Work, AnErrorKeepsItsCodeAndDamageIsOne) {
  const std::string bytes = Encode(Answer(model::Error{model::Code::kNotFound, "no such soak"}));
  EXPECT_EQ(AnswerIn<TrialAnswer>(bytes).error().code, model::Code::kNotFound);
  EXPECT_EQ(AnswerIn<TrialAnswer>(bytes.substr(0, 9)).error().code, model::Code::kCorrupt);
  EXPECT_EQ(AnswerIn<TrialAnswer>(Encode(Answer(LookAnswer()))).error().code, model::Code::kCorrupt);
}

}  // namespace
}  // namespace csnake::slurm
