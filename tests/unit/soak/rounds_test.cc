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

// A client asks a proxy each second. After the trigger no answer comes, and the client logs each timeout.
model::Diagnosis DiagnosisCuredBy(const std::string& restarted) {
  enum : uint8_t { kAnswers, kHears, kComplains };
  constexpr int64_t kTriggerNs = 10 * kSecond, kEndNs = 100 * kSecond;
  Observed twin{.watch = {kTriggerNs, kEndNs}, .steady = {kTriggerNs, kEndNs}};
  twin.trace.actions = {{StepKind::kSend, "proxy", "client"},
                        {StepKind::kReceive, "client", "proxy"},
                        {StepKind::kLog, "client", "", "error: timed out"}};
  Observed failed = twin;
  failed.trigger_ns = kTriggerNs;
  for (int64_t at_ns = 0; at_ns < kEndNs; at_ns += kSecond) {
    const std::array<model::Occurrence, 2> answer = {
        {{.at_ns = at_ns, .action = kAnswers, .sent = 9}, {.at_ns = at_ns, .action = kHears, .received = 9}}};
    twin.trace.occurrences.append_range(answer);
    if (at_ns < kTriggerNs)
      failed.trace.occurrences.append_range(answer);
    else if (at_ns % (5 * kSecond) == 0)
      failed.trace.occurrences.push_back({.at_ns = at_ns, .action = kComplains});
  }
  model::Diagnosis diagnosis{.remedies = {{model::RemedyKind::kRestart, restarted}}, .cure = 0};
  CompareWithTwins(failed, twin, {}, {}, diagnosis);
  return diagnosis;
}

TEST(Rounds, TheTimeoutsOfAClientAreNoRoundIfTheCureIsElsewhere) {
  const model::Diagnosis elsewhere = DiagnosisCuredBy("proxy"), own = DiagnosisCuredBy("client");
  EXPECT_EQ(elsewhere.shape, model::Shape::kWaits);
  EXPECT_EQ(elsewhere.node, "proxy");
  EXPECT_EQ(own.shape, model::Shape::kRepeats);
  EXPECT_EQ(own.node, "client");
}

}  // namespace
}  // namespace csnake::soak
