#include "cli/terminal/progress.h"

#include <gtest/gtest.h>

#include <functional>
#include <string>

namespace csnake::cli {
namespace {

constexpr int64_t kSecondNs = 1'000'000'000;
const runner::Progress kEndOfRound{
    .phase = runner::Phase::kInjection, .done = 280, .total = 292, .remaining_ns = 14 * kSecondNs};

std::string Printed(const std::function<void(ProgressLine&)>& tell) {
  testing::internal::CaptureStderr();
  {
    ProgressLine progress(0);
    tell(progress);
  }
  return testing::internal::GetCapturedStderr();
}

TEST(ProgressLine, WithoutABudgetThePhaseTellsWhatIsLeft) {
  const std::string text = Printed([](ProgressLine& progress) { progress.OnProgress(kEndOfRound); });
  EXPECT_TRUE(text.contains("280 of 292") && text.contains("14 s left")) << text;
}

TEST(ProgressLine, WhatIsLeftOfATimeBudgetIsNotWhatIsLeftOfARound) {
  const std::string text = Printed([](ProgressLine& progress) {
    progress.SetBudget(530 * kSecondNs);
    progress.OnRun({});
    progress.OnRun({});
    progress.OnProgress(kEndOfRound);
  });
  EXPECT_TRUE(text.contains("2 runs in all") && text.contains(" elapsed, 8m ")) << text;
  EXPECT_FALSE(text.contains("292")) << text;
}

TEST(ProgressLine, AFindingThatComesBackIsToldAndCountedOnce) {
  const std::string text = Printed([](ProgressLine& progress) {
    progress.OnFinding("a slow flush", "csnake show c-1");
    progress.OnFinding("a slow flush and more", "csnake show c-1");
    progress.OnFinding("a slow flush", "csnake show c-2");
    progress.OnProgress(kEndOfRound);
  });
  EXPECT_EQ(text.find("found: "), text.rfind("found: ")) << text;
  EXPECT_TRUE(text.contains("1 new finding,")) << text;
}

}  // namespace
}  // namespace csnake::cli
