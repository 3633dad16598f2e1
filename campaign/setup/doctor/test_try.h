// campaign/setup/doctor/test_try.h — runs a test without a fault, because a list of names does not show that any of them can run.
#pragma once

#include <atomic>
#include <cstdint>
#include <span>
#include <string>

#include "runner/tests/adapters.h"

namespace csnake::doctor {

struct TestTry {
  // Of several tries, the later answer is told.
  enum class Answer : uint8_t { kFails, kUnknown, kLacksHooks, kPasses, kHidesFailure };
  Answer answer = Answer::kFails;
  std::string text = {};
};

// A suite may have some tests that fail or skip themselves, so this is the best of up to three. `tests` is not empty.
// Errors: those of runner::ExecuteRun().
model::Result<TestTry> TryTests(const std::string& root, std::span<const runner::Target> tests, int64_t wait_ns,
                                runner::RunDirectories& directories, const std::atomic<int>& stop);

}  // namespace csnake::doctor
