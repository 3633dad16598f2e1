#include "campaign/setup/doctor/test_try.h"

#include <fmt/format.h>

#include <algorithm>

#include "runner/health/health_pattern.h"
#include "runner/shell.h"
#include "runner/tests/execute.h"
#include "runner/tests/hidden_failure.h"

namespace csnake::doctor {
namespace {

TestTry AnswerOf(const runner::Target& test, const runner::RunOutcome& outcome, int64_t wait_ns) {
  using enum TestTry::Answer;
  constexpr size_t kOutputShown = 1000;
  const std::string& name = runner::NameOf(test);
  if (outcome.run.ending == model::Ending::kTimedOut)
    return {kUnknown,
            fmt::format("{} did not end within {}; try a longer --wait", name, config::FormatDuration(wait_ns))};
  if (!outcome.left_out.empty()) return {kUnknown, name + " is left out, " + outcome.left_out};
  if (outcome.run.ending != model::Ending::kPassed) {
    const std::string output = runner::WithoutEscapes(outcome.output);
    return {kFails,
            fmt::format("{} fails without any fault.\nCommand: {}\n{}", name, runner::ShellWords(test.arguments),
                        output.substr(output.size() - std::min(output.size(), kOutputShown)))};
  }
  if (std::string hidden = runner::HiddenFailure(name, outcome.output); !hidden.empty())
    return {kHidesFailure, std::move(hidden)};
  if (outcome.run.processes == 0)
    return {kLacksHooks, name + " passes, but starts no program with hooks: does it use the build of `csnake build`?"};
  return {kPasses, name + " passes"};
}

}  // namespace

model::Result<TestTry> TryTests(const std::string& root, std::span<const runner::Target> tests, int64_t wait_ns,
                                runner::RunDirectories& directories, const std::atomic<int>& stop) {
  const size_t tries = std::min<size_t>(3, tests.size());
  TestTry best;
  for (size_t i = 0; i < tries && stop == 0 && best.answer < TestTry::Answer::kPasses; ++i) {
    const runner::Target& test = tests[i * tests.size() / tries];
    const auto outcome = runner::ExecuteRun({.target = &test, .timeout_ns = wait_ns}, root, directories, stop);
    if (!outcome) return std::unexpected(outcome.error());
    if (TestTry tried = AnswerOf(test, *outcome, wait_ns); i == 0 || tried.answer > best.answer)
      best = std::move(tried);
  }
  return best;
}

}  // namespace csnake::doctor
