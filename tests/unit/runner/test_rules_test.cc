// What real runners print of skipped tests. tests/scenarios/suites compares the rules of CTest with ctest itself.
#include "runner/tests/test_rules.h"

#include <gtest/gtest.h>

#include "runner/tests/adapters/listings.h"

namespace csnake::runner {
namespace {

using model::Ending;
using Words = std::vector<std::string>;

std::string LeftOut(const std::string& adapter, Words arguments, int status, const std::string& output) {
  const store::Workload workload{"t", adapter, "", "", std::move(arguments)};
  return Judge(workload, status == 0 ? Ending::kPassed : Ending::kFailed, status, [&] { return output; }).left_out;
}

TEST(TestRules, AreReadAsTheyWereStored) {
  const TestRules rules{1'500'000'000, true, 0, {"a=b", "c\nd"}, {"e"}, {"f"}, "why", true};
  store::Workload workload{"t", "ctest", "", "", {}, {"MODE=fast", "HOME"}};
  EXPECT_EQ(RulesOf(workload), TestRules{});
  AddRules(rules, workload.environment);
  EXPECT_EQ(RulesOf(workload), rules);
  std::erase_if(workload.environment, IsRule);
  EXPECT_EQ(workload.environment, (Words{"MODE=fast", "HOME"}));
}

TEST(TestRules, ASummaryCountsOnlyWhereTheCommandChoosesTests) {
  const std::string gtest = "[ RUN      ] A.B\n[  SKIPPED ] A.B (0 ms)\n[  PASSED  ] 0 tests.\n";
  EXPECT_EQ(LeftOut("gtest", {"t", "--gtest_filter=A.B"}, 0, gtest), "skipped: GoogleTest says so");
  EXPECT_EQ(LeftOut("gtest", {"t", "--gtest_filter=A.B"}, 1, gtest), "");
  EXPECT_EQ(LeftOut("command", {"all.sh"}, 0, gtest), "");
  EXPECT_EQ(LeftOut("ctest", {"t", "--gtest_filter=A.C"}, 0, "[==========] Running 0 tests from 0 test suites.\n"),
            "skipped: GoogleTest ran no test");
  EXPECT_EQ(LeftOut("catch2", {"t", "a"}, 4, "====\ntest cases: 1 | 1 skipped\n"), "skipped: Catch2 says so");
  EXPECT_EQ(LeftOut("catch2", {"t", "a"}, 4, "====\ntest cases: 1 | 1 failed\n"), "") << "four failed assertions";
  EXPECT_EQ(LeftOut("list", {"python3", "-m", "pytest", "a"}, 0, "s\n1 skipped, 1 warning in 0.01s\n"),
            "skipped: pytest says so");
  EXPECT_EQ(LeftOut("list", {"pytest", "a"}, 0, ".s\n1 passed, 1 skipped in 0.01s\n"), "");
  EXPECT_EQ(LeftOut("list", {"go", "test", "-v", "-run", "A"}, 0, "--- SKIP: TestA (0.00s)\nPASS\n"),
            "skipped: go test says so");
  EXPECT_EQ(LeftOut("list", {"t", "-test.run", "A"}, 0, "--- PASS: TestA (0.00s)\n    --- SKIP: TestA/b (0.00s)\n"),
            "");
  EXPECT_EQ(LeftOut("command", {"t.sh"}, 77, ""), "skipped: its exit code is 77");
  EXPECT_EQ(LeftOut("catch2", {"t"}, 77, ""), "");
}

TEST(TestRules, OddNamesOfGoogleTestMeanOneTest) {
  const Words names = ParseGtestList(
      "T/std::string.  # TypeParam = std::string\n  A\nT/read-only.  # TypeParam = int\n  A\n"
      "T/read_only.  # TypeParam = long\n  A\nT/unsigned int.  # TypeParam = unsigned int\n  A\n");
  ASSERT_EQ(names, (Words{"T/std::string.A", "T/read-only.A", "T/read_only.A", "T/unsigned int.A"}));
  EXPECT_EQ(GtestFilter(names[0], names), "T/std??string.A");
  EXPECT_EQ(GtestFilter(names[1], names), "T/read?only.A-T/read_only.A");
  EXPECT_EQ(GtestFilter(names[2], names), names[2]);
  EXPECT_EQ(
      ParseGtestJson(R"({"testsuites": [{"name": "S", "testsuite": [{"name": "a b"}, {"name": "DISABLED_c"}]}]})"),
      Words{"S.a b"});
  EXPECT_FALSE(ParseGtestJson(R"({"testsuites": [{"name": 1}]})"));
  EXPECT_FALSE(ParseGtestJson(""));
}

}  // namespace
}  // namespace csnake::runner
