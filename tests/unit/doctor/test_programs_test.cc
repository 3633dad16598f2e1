// What `init` and `doctor` make of a build folder whose tests have a runner of the project's own.
#include "campaign/setup/init/test_programs.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <ranges>

#include "campaign/impact/named_inputs.h"
#include "campaign/setup/doctor/test_try.h"
#include "campaign/setup/init/project_scan.h"
#include "runner/tests/hidden_failure.h"
#include "tests/support/scratch.h"

namespace csnake::setup {
namespace {

namespace fs = std::filesystem;
using Words = std::vector<std::string>;

class TestPrograms : public testing::Test {
 protected:
  TestPrograms() {
    fs::create_directories(scratch_.Path("build/tests"));
    std::ofstream(scratch_.Path("CMakeLists.txt")) << "project(raft CXX)\n";
    std::ofstream(scratch_.Path("build/CMakeCache.txt")) << "CMAKE_CXX_COMPILER:FILEPATH=csnake-c++\n";
    std::ofstream(scratch_.Path("build/CTestTestfile.cmake"))
        << "add_test(buffer \"" << Program("buffer_test", "") << "\")\n"
        << "add_test(timer \"" << scratch_.Path("build/tests/timer_test") << "\")\n";
    std::ofstream(scratch_.NewFolder("tests") + "/socket_test.cxx")
        << "int main() {\n  suite.doTest( \"make group\", MakeGroup);\n  suite.doTest(\"leader election\",\n "
           "Elect);\n}\n";
    config_.root = scratch_.path();
    config_.tests = {{.adapter = "ctest", .dir = "build"}};
  }

  // It has hooks and no known framework, and knows these options.
  std::string Program(const std::string& name, std::string options) const {
    const std::string path = scratch_.Path("build/tests/" + name);
    std::string bytes = impact::TextOf(FAKE_TARGET);
    for (size_t at = 0; (at = bytes.find("gtest_", at)) != std::string::npos;) bytes[at] = 'x';
    std::ranges::replace(options, ' ', '\0');
    std::ofstream(path) << bytes << options << '\0';
    fs::permissions(path, fs::perms::owner_all);
    return path;
  }
  std::vector<runner::Target> Targets() const { return runner::ListTargets(config_, *directories_).value(); }
  Words Names() const { return Targets() | std::views::transform(runner::NameOf) | std::ranges::to<Words>(); }
  OverlookedTests Overlooked() const { return FindOverlookedTests(config_, Targets(), *directories_); }

  support::Scratch scratch_;
  config::Config config_;
  std::unique_ptr<runner::RunDirectories> directories_ = runner::RunDirectories::Make().value();
};

TEST_F(TestPrograms, DoctorNamesWhatIsNotBuiltAndWhatNoEntryRuns) {
  Program("socket_test", "--filter --abort-on-failure");
  Program("server", "");
  fs::copy_file("/bin/true", scratch_.Path("build/tests/unhooked_test"));
  const OverlookedTests overlooked = Overlooked();
  EXPECT_EQ(overlooked.unbuilt, Words{"timer"});
  ASSERT_EQ(overlooked.programs, Words{"build/tests/socket_test"});
  EXPECT_EQ(overlooked.entries[0].run, (Words{"./socket_test", "--abort-on-failure", "--filter", "{test}"}));
  config_.tests.push_back(overlooked.entries[0]);
  EXPECT_EQ(Names(), (Words{"buffer", "socket_test:leader election", "socket_test:make group"}));
  EXPECT_EQ(Overlooked().programs, Words{});
}

TEST_F(TestPrograms, AProgramThatCannotSelectACaseIsOneTest) {
  Program("socket_test", "");
  config_.tests = Overlooked().entries;
  EXPECT_EQ(Names(), Words{"socket_test"});
}

TEST_F(TestPrograms, InitAddsTheCasesOfAProgramThatCtestOmits) {
  Program("socket_test", "--filter");
  const Scan scan = ScanProject(config_.root, "").value();
  config_.tests = scan.tests;
  EXPECT_EQ(Names(), (Words{"buffer", "socket_test:leader election", "socket_test:make group"}));
  EXPECT_TRUE(Compose(scan).contains("perhaps missing here: timer."));
}

TEST_F(TestPrograms, InitSplitsAnEntryOfCtestIntoItsCases) {
  std::ofstream(scratch_.Path("build/CTestTestfile.cmake"), std::ios::app)
      << "add_test(socket \"" << Program("socket_test", "--filter --abort-on-failure") << "\" --abort-on-failure)\n";
  config_.tests = ScanProject(config_.root, "").value().tests;
  EXPECT_EQ(Names(), (Words{"buffer", "socket_test:leader election", "socket_test:make group"}));
}

TEST_F(TestPrograms, DoctorWarnsOfAFailureThatTheExitCodeHides) {
  config_.tests = {{.adapter = "command", .name = "lenient", .run = {"printf", R"([ \033[31mFAIL\033[0m ] join\n)"}}};
  const std::atomic<int> stop = 0;
  const auto tried = doctor::TryTests(config_.root, Targets(), 20'000'000'000, *directories_, stop).value();
  EXPECT_EQ(tried.answer, doctor::TestTry::Answer::kHidesFailure);
  EXPECT_TRUE(tried.text.contains("[ FAIL ] join")) << tried.text;
}

TEST(HiddenFailure, OnlyAReportOfAFailureCounts) {
  for (const char* line : {"[  FAILED  ] A.B", "3 tests passed, 1 tests failed out of 4", "FAIL: join",
                           "not ok 2 - join", "raft.c:7: Assertion `x' failed."})
    EXPECT_NE(runner::HiddenFailure("t", std::string("begin\n") + line + "\n"), "") << line;
  for (const char* line : {"10 tests passed, 0 tests failed", "connect failed, retrying", "[ PASS ] FAIL over",
                           "FAIL:  0", "not ok 2 # TODO later", "node 3 is in state FAIL now"})
    EXPECT_EQ(runner::HiddenFailure("t", std::string(line) + "\n"), "") << line;
}

}  // namespace
}  // namespace csnake::setup
