#include <gtest/gtest.h>

#include <array>
#include <cstdint>
#include <utility>

#include "soak/diagnose/compare.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::StepKind;

enum : uint8_t { kConnects, kSays, kCloses };

// The agent connects once at its start. After the trigger each of its connections lasts for 40 s, and it logs a line
// so long before it closes one.
model::Diagnosis DiagnosisWithLine(int64_t before_ns) {
  constexpr int64_t kRoundNs = 40 * kSecond;
  Observed twin{.watch = {kRoundNs, 6 * kRoundNs}, .steady = {kRoundNs, 6 * kRoundNs}};
  twin.trace.actions = {{StepKind::kConnect, "agent", "db"},
                        {StepKind::kLog, "agent", "", "starting over"},
                        {StepKind::kClose, "agent", "db"}};
  twin.trace.occurrences = {{.at_ns = 0, .action = kConnects, .subject = 1}};
  Observed failed = twin;
  failed.trigger_ns = kRoundNs;
  for (uint64_t round = 1; round < 6; ++round) {
    const int64_t begin_ns = static_cast<int64_t>(round) * kRoundNs, age_ns = kRoundNs - kMillisecond;
    failed.trace.occurrences.append_range(std::array<model::Occurrence, 3>{
        {{.at_ns = begin_ns, .action = kConnects, .subject = round + 1},
         {.at_ns = begin_ns + age_ns - before_ns, .action = kSays},
         {.at_ns = begin_ns + age_ns, .action = kCloses, .subject = round + 1, .age_ns = age_ns}}});
  }
  model::Diagnosis diagnosis;
  CompareWithTwins(failed, twin, std::array{Recovery{model::Twin::kFirstStart, &failed, {0, kRoundNs}}}, {}, diagnosis);
  return diagnosis;
}

TEST(Rounds, TheFailingStepIsTheLineThatANodeLogsShortlyBeforeItGivesUp) {
  for (const auto& [before_ns, kind] : {std::pair(kMillisecond, StepKind::kLog), std::pair(2 * kSecond, StepKind::kLog),
                                        std::pair(30 * kSecond, StepKind::kClose)}) {
    const model::Diagnosis diagnosis = DiagnosisWithLine(before_ns);
    EXPECT_EQ(diagnosis.shape, model::Shape::kRepeats);
    EXPECT_EQ(diagnosis.period_ns, 40 * kSecond);
    ASSERT_NE(diagnosis.FailingStep(), nullptr);
    EXPECT_EQ(diagnosis.FailingStep()->kind, kind) << before_ns;
    EXPECT_EQ(diagnosis.FailingStep()->times, 1);
  }
}

}  // namespace
}  // namespace csnake::soak
