// runner/tests/test_rules.h — how a test's own runner would judge a run of it. Pure.
//
//   properties of CTest => TestRules => Workload::environment => RulesOf() ─┐
//                                    exit code and output of a run => Judge() => passed, failed, or left out
//
// Rules are stored among a workload's variables, under names that begin with "csnake:". No process gets those.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/runs/run.h"
#include "store/campaign/reader.h"

namespace csnake::runner {

struct TestRules {
  int64_t timeout_ns = 0;  // Of a run without a fault; 0: none.
  bool will_fail = false;
  std::optional<int> skip_code = {};
  std::vector<std::string> pass = {};  // Regular expressions of CMake, for the output.
  std::vector<std::string> fail = {};
  std::vector<std::string> skip = {};
  std::string refusal = {};  // Why the runner would not start it; empty is the rule.
  // The command is a script that runs other entries too, and marks the test's own output with the lines below.
  bool has_steps = false;
  std::vector<std::string> private_paths = {};  // As in private_tree.h.
  std::vector<std::string> work = {};           // As in config::Test.

  bool operator==(const TestRules&) const = default;
};

inline constexpr std::string_view kTestBegins = "\ncsnake: the test begins\n";
inline constexpr std::string_view kTestHasEnded = "\ncsnake: the test has ended\n";
inline constexpr std::string_view kTestTimedOut = "\ncsnake: the test has reached its TIMEOUT\n";
// Set in the runs of the profile: such a script then keeps the TIMEOUT of each step.
inline constexpr std::string_view kBoundedVariable = "CSNAKE_BOUNDED";

void AddRules(const TestRules& rules, std::vector<std::string>& environment);
TestRules RulesOf(const store::Workload& workload);
bool IsRule(std::string_view entry);  // Of Workload::environment.

// Why a test that has reached its TIMEOUT takes no part.
std::string TooSlow(const TestRules& rules);

struct Judgement {
  model::Ending ending = model::Ending::kPassed;
  std::string cause = {};     // Of a failure that the exit code does not explain.
  std::string left_out = {};  // Why the test takes no part: "skipped: ...", or TooSlow().
};

// `ending` and `status` are those of the process. `output` is called only when the verdict depends on it. Skipping is
// recognised by the rules, and by what GoogleTest, Catch2, pytest, `go test`, prove, Autotest and Automake say of it.
Judgement Judge(const store::Workload& workload, model::Ending ending, int status,
                const std::function<std::string()>& output);

// Whether CTest finds the regular expression in `text`. It finds none that it cannot compile.
bool CtestFinds(std::string_view expression, const std::string& text);

}  // namespace csnake::runner
