#include "runner/tests/test_rules.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>

namespace csnake::runner {
namespace {

using model::Ending;

constexpr std::string_view kPrefix = "csnake:";
constexpr int kAutomakeSkip = 77;  // Meson's too.
constexpr int kCatch2Skip = 4;

bool HasWord(const store::Workload& workload, std::string_view part) {
  return std::ranges::any_of(workload.arguments, [&](const std::string& word) { return word.contains(part); });
}

bool HasLine(const std::string& text, const std::string& begin) {
  return text.starts_with(begin) || text.contains("\n" + begin);
}

std::string_view LastLine(std::string_view text) {
  text = text.substr(0, text.find_last_not_of('\n') + 1);
  return text.substr(text.rfind('\n') + 1);
}

bool RunsPytest(const store::Workload& workload) {
  return std::ranges::any_of(workload.arguments, [](const std::string& word) {
    const std::string name = word.substr(word.rfind('/') + 1);
    return name == "pytest" || name == "pytest-3" || name == "py.test";
  });
}

// Who says that it skipped the test; empty when nobody does. A script may print anything, so a summary is believed only
// where the command chooses tests of that framework.
std::string_view SkippedBy(const store::Workload& workload, int status, const std::function<std::string()>& output) {
  if (status == kAutomakeSkip && (workload.adapter == "command" || workload.adapter == "list"))
    return "its exit code is 77";
  if (status == kCatch2Skip && workload.adapter != "command" && HasLine(output(), "test cases: 1 | 1 skipped"))
    return "Catch2 says so";
  if (status != 0) return "";
  if (HasWord(workload, "--gtest_filter=")) {
    const std::string text = output();
    const bool ran = text.contains("[ RUN      ]");
    if (!ran && text.contains("[==========] Running ")) return "GoogleTest ran no test";
    if (text.contains("[  SKIPPED ]") && text.contains("[  PASSED  ] 0 tests") && !text.contains("[       OK ]"))
      return "GoogleTest says so";
  } else if (RunsPytest(workload)) {
    const std::string text = output();
    const std::string_view summary = LastLine(text);
    if (summary.contains(" skipped") && !summary.contains("passed") && !summary.contains("failed"))
      return "pytest says so";
  } else if (HasWord(workload, "-run") || HasWord(workload, "-test.run")) {
    const std::string text = output();
    if (HasLine(text, "--- SKIP: ") && !HasLine(text, "--- PASS: ")) return "go test says so";
  }
  if (HasWord(workload, "prove") && LastLine(output()) == "Result: NOTESTS") return "prove says so";
  if ((HasWord(workload, "testsuite") || HasWord(workload, "TESTSUITEFLAGS=")) &&
      HasLine(output(), "0 tests were successful.\n1 test was skipped."))
    return "Autotest says so";
  return "";
}

const std::string* FirstFound(const std::vector<std::string>& expressions, const std::function<std::string()>& output) {
  const auto found =
      std::ranges::find_if(expressions, [&](const std::string& one) { return CtestFinds(one, output()); });
  return found == expressions.end() ? nullptr : &*found;
}

Judgement Skipped(std::string_view why) { return {.left_out = fmt::format("skipped: {}", why)}; }

// Of a test that has ended with an exit code, in the order of CTest.
Judgement JudgeExit(const store::Workload& workload, const TestRules& rules, int status,
                    const std::function<std::string()>& output) {
  if (rules.skip_code == status) return Skipped(fmt::format("its exit code is {}, its SKIP_RETURN_CODE", status));
  if (const std::string* found = FirstFound(rules.skip, output))
    return Skipped(fmt::format("its output has \"{}\" of SKIP_REGULAR_EXPRESSION", *found));
  if (const std::string_view who = SkippedBy(workload, status, output); !who.empty() && !rules.will_fail)
    return Skipped(who);
  std::string cause;
  if (const std::string* found = FirstFound(rules.fail, output))
    cause = fmt::format("its output has \"{}\" of FAIL_REGULAR_EXPRESSION", *found);
  else if (!rules.pass.empty() && FirstFound(rules.pass, output) == nullptr)
    cause = fmt::format("its output lacks \"{}\" of PASS_REGULAR_EXPRESSION", fmt::join(rules.pass, "\" and \""));
  const bool succeeded = cause.empty() && (status == 0 || !rules.pass.empty());
  if (succeeded != rules.will_fail) return {};
  return {.ending = Ending::kFailed, .cause = rules.will_fail ? "it succeeded in spite of WILL_FAIL" : cause};
}

}  // namespace

void AddRules(const TestRules& rules, std::vector<std::string>& environment) {
  const auto add = [&](std::string_view name, const auto& value) {
    environment.push_back(fmt::format("{}{}={}", kPrefix, name, value));
  };
  if (rules.timeout_ns > 0) add("timeout_ns", rules.timeout_ns);
  if (rules.will_fail) add("will_fail", 1);
  if (rules.skip_code) add("skip_code", *rules.skip_code);
  for (const std::string& expression : rules.pass) add("pass", expression);
  for (const std::string& expression : rules.fail) add("fail", expression);
  for (const std::string& expression : rules.skip) add("skip", expression);
  if (!rules.refusal.empty()) add("refusal", rules.refusal);
  if (rules.has_steps) add("has_steps", 1);
  for (const std::string& path : rules.private_paths) add("private", path);
  for (const std::string& word : rules.work) add("work", word);
}

bool IsRule(std::string_view entry) { return entry.starts_with(kPrefix); }

TestRules RulesOf(const store::Workload& workload) {
  constexpr int kDecimal = 10;
  TestRules rules;
  for (const std::string& entry : workload.environment) {
    const size_t equals = entry.find('=');
    if (!IsRule(entry) || equals == std::string::npos) continue;
    const std::string name = entry.substr(kPrefix.size(), equals - kPrefix.size());
    const std::string value = entry.substr(equals + 1);
    const int64_t number = std::strtoll(value.c_str(), nullptr, kDecimal);
    if (name == "timeout_ns") rules.timeout_ns = number;
    if (name == "will_fail") rules.will_fail = true;
    if (name == "skip_code") rules.skip_code = static_cast<int>(number);
    if (name == "pass") rules.pass.push_back(value);
    if (name == "fail") rules.fail.push_back(value);
    if (name == "skip") rules.skip.push_back(value);
    if (name == "refusal") rules.refusal = value;
    if (name == "has_steps") rules.has_steps = true;
    if (name == "private") rules.private_paths.push_back(value);
    if (name == "work") rules.work.push_back(value);
  }
  return rules;
}

std::string TooSlow(const TestRules& rules) {
  constexpr double kNsPerSecond = 1e9;
  return fmt::format("too slow: did not end within its TIMEOUT of {:g} s",
                     static_cast<double>(rules.timeout_ns) / kNsPerSecond);
}

Judgement Judge(const store::Workload& workload, Ending ending, int status,
                const std::function<std::string()>& output) {
  const TestRules rules = RulesOf(workload);
  if (ending != Ending::kPassed && ending != Ending::kFailed) return {.ending = ending};
  if (!rules.refusal.empty()) return {.ending = Ending::kFailed, .cause = "CTest does not run it: " + rules.refusal};
  std::optional<std::string> text;
  if (rules.has_steps) {
    text = output();
    if (text->contains(kTestTimedOut)) return {.ending = Ending::kFailed, .left_out = TooSlow(rules)};
    const size_t end = text->rfind(kTestHasEnded);
    // Either a fixture has failed, or a step after the test has printed so much that the mark is gone.
    if (end == std::string::npos) return {.ending = ending};
    text->resize(end);
    if (const size_t begin = text->find(kTestBegins); begin != std::string::npos)
      text->erase(0, begin + kTestBegins.size());
  }
  return JudgeExit(workload, rules, status, [&] { return text ? *text : *(text = output()); });
}

}  // namespace csnake::runner
