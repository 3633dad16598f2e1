#include "runner/tests/adapters.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "runner/tests/adapters/listings.h"
#include "runner/tests/execute.h"
#include "runner/tests/repro.h"
#include "tests/support/scratch.h"

namespace csnake::runner {
namespace {

TEST(Adapters, ReadsTheListingOfEverySortOfSuite) {
  const std::vector<std::string> tests = ParseGtestList(
      "Running main() from /usr/src/googletest/googletest/src/gtest_main.cc\n"
      "Plain.\n"
      "  One\n"
      "  DISABLED_Two\n"
      "Typed/0.  # TypeParam = std::map<int, int>\n"
      "  Works\n"
      "Inst/Param.\n"
      "  Case/0  # GetParam() = 3\n"
      "  Case/1  # GetParam() = \"a b. c\"\n"
      "  DISABLED_Case/0  # GetParam() = 3\n"
      "DISABLED_Suite.\n"
      "  Never\n"
      "Inst/DISABLED_Param.\n"
      "  Never/0\n"
      "Last.\r\n"
      "  Windows\r\n");
  EXPECT_EQ(tests, (std::vector<std::string>{"Plain.One", "Typed/0.Works", "Inst/Param.Case/0", "Inst/Param.Case/1",
                                             "Last.Windows"}));
  EXPECT_TRUE(ParseGtestList("").empty());
  EXPECT_EQ(ParseGtestList("Tail.\n  Ends\nShutdown.\n  All workers joined\n"), std::vector<std::string>{"Tail.Ends"});
  EXPECT_TRUE(ParseGtestList("  orphan\nnoise without a dot\n  orphan\n").empty());
}

// As Catch2 2.13.10 with --list-test-names-only and 3.7.1 with --list-tests --verbosity quiet print them.
TEST(Adapters, ReadsTheListingOfCatch2) {
  EXPECT_EQ(
      ParseCatch2List(
          "plain name\nwith, comma\n[bracket] first\nback\\slash\n  spaces around  \n\"#hash\"\n\"quoted\" start\n"
          "may fail\nmethod\nScenario: a scenario\ntempl - int\ntempl - std::pair<int, long>\n"),
      (std::vector<std::string>{"plain name", "with, comma", "[bracket] first", "back\\slash", "  spaces around  ",
                                "#hash", "\"quoted\" start", "may fail", "method", "Scenario: a scenario",
                                "templ - int", "templ - std::pair<int, long>"}));
  EXPECT_TRUE(ParseCatch2List("").empty());
}

TEST(Adapters, TellsTheVersionsOfCatch2Apart) {
  const std::string head = "description:    A Catch2 test executable\ncategory:       testframework\n";
  EXPECT_EQ(ParseCatch2Version(head + "framework:      Catch Test\nversion:        2.13.10\n"), 2);
  EXPECT_EQ(ParseCatch2Version("log line\n" + head + "framework:      Catch2\nversion:        3.7.1\n"), 3);
  EXPECT_EQ(ParseCatch2Version("version: 2\n"), 0);
}

// Each was tried with both versions.
TEST(Adapters, NamesThatMeanMoreToCatch2AreQuoted) {
  EXPECT_EQ(Catch2Filter("Scenario: a (b) - c/d.e"), "Scenario: a (b) - c/d.e");
  EXPECT_EQ(Catch2Filter("with, comma"), "\"with\\, comma\"");
  EXPECT_EQ(Catch2Filter("[bracket] first"), "\"[bracket] first\"");
  EXPECT_EQ(Catch2Filter("ends with backslash\\"), "\"ends with backslash\\\\\"");
  EXPECT_EQ(Catch2Filter("\"quoted\" start"), "\"\\\"quoted\\\" start\"");
  EXPECT_EQ(Catch2Filter(" blank"), "\" blank\"");
  EXPECT_EQ(Catch2Filter("~tilde"), "\"~tilde\"");
  EXPECT_EQ(Catch2Filter("--list-tests"), "\"--list-tests\"");
  EXPECT_EQ(Catch2Filter("exclude:me"), "\"*exclude:me\"");
}

TEST(Adapters, StarsInNamesMeanNoOtherTest) {
  const std::vector<std::string> names = {"operator*", "operator* with a bug", "*ptr", "wrong: *ptr", "a * b",
                                          "a * c * b"};
  EXPECT_EQ(Catch2Filter(names[0], names), "\"operator*\"~\"operator* with a bug\"");
  EXPECT_EQ(Catch2Filter(names[2], names), "\"*ptr\"~\"wrong: *ptr\"");
  EXPECT_EQ(Catch2Filter(names[4], names), "\"a * b\"");
  EXPECT_EQ(DoctestOthers(names[0], names), "operator* with a bug");
  EXPECT_EQ(DoctestOthers(names[4], names), "a * c * b");
  EXPECT_EQ(DoctestOthers(names[3], names), "");
}

// As doctest 2.4.9 prints it.
TEST(Adapters, ReadsTheListingOfDoctest) {
  const std::string rule(79, '=');
  EXPECT_EQ(
      ParseDoctestList("log line\n[doctest] listing all test case names\n" + rule +
                       "\nplain name\nwith, comma\nback\\slash\n  spaces around  \n" + rule +
                       "\n[doctest] like a heading\n  Scenario: a scenario\ntempl<std::vector<int>>\n" + rule +
                       "\n[doctest] unskipped test cases passing the current filters: 8\nran 0\n"),
      (std::vector<std::string>{"plain name", "with, comma", "back\\slash", "  spaces around  ", rule,
                                "[doctest] like a heading", "  Scenario: a scenario", "templ<std::vector<int>>"}));
  EXPECT_TRUE(ParseDoctestList("").empty());
  EXPECT_EQ(DoctestFilter("back\\slash, [comma]"), "back\\\\slash\\, [comma]");
}

// As Boost.Test 1.74 prints it, among what the program says by itself.
TEST(Adapters, ReadsTheListingOfBoostTest) {
  EXPECT_EQ(ParseBoostList("ran 0\n"
                           "first*\n"
                           "outer*\n"
                           "    first*\n"
                           "    labelled*: with: words\n"
                           "    off \n"
                           "    inner*\n"
                           "        fixed*\n"
                           "    data*\n"
                           "        _0*\n"
                           "        _1*\n"
                           "disabled_suite \n"
                           "    inside \n"
                           "typed<int>*\n"
                           "typed<std__pair<int_ long>>*\n"
                           "manual_ with_ odd_name [x] _*\n"),
            (std::vector<std::string>{"first", "outer/first", "outer/labelled", "outer/inner/fixed", "outer/data/_0",
                                      "outer/data/_1", "typed<int>", "typed<std__pair<int_ long>>",
                                      "manual_ with_ odd_name [x] _"}));
  EXPECT_TRUE(ParseBoostList("").empty());
}

// As CTest 3.25 prints it, without what nobody reads and without some of its white space.
constexpr const char* kCtestListing = R"(CMake Warning: noise {braces}
{
  "backtraceGraph" : { "commands" : [ "add_test" ], "files" : [ "/p/CMakeLists.txt" ], "nodes" : [ { "file" : 0 } ] },
  "kind" : "ctestInfo",
  "tests" :
  [
    {
      "backtrace" : 1,
      "command" : [ "/p/b/t", "--flag", "with space", "semi;colon", "quote\"d" ],
      "name" : "plain",
      "properties" : [ { "name" : "WORKING_DIRECTORY", "value" : "/p/b" } ]
    },
    {
      "backtrace" : 3,
      "command" : [ "/p/b/t" ],
      "name" : "elsewhere",
      "properties" :
      [
        { "name" : "ENVIRONMENT", "value" : [ "MODE=fast", "PATH_LIKE=/a b:/c" ] },
        { "name" : "ENVIRONMENT_MODIFICATION",
          "value" : [ "LD_LIBRARY_PATH=path_list_prepend:/opt/lib", "HOME=unset:", "MODE=string_append:er", "LIST=cmake_list_append:b",
                      "NEW=path_list_append:/x:y", "PATH_LIKE=reset:" ] },
        { "name" : "LABELS", "value" : [ "net", "slow" ] },
        { "name" : "PROCESSORS", "value" : 3 },
        { "name" : "TIMEOUT", "value" : 30.0 },
        { "name" : "WORKING_DIRECTORY", "value" : "/p" }
      ]
    },
    { "command" : [ "/p/b/t" ], "name" : "alone", "properties" : [ { "name" : "RUN_SERIAL", "value" : true } ] },
    { "command" : [ "/p/b/t" ], "name" : "locked", "properties" : [ { "name" : "RESOURCE_LOCK", "value" : [ "port" ] } ] },
    { "command" : [ "/p/b/t" ], "name" : "off", "properties" : [ { "name" : "DISABLED", "value" : true } ] },
    { "backtrace" : 13, "name" : "missing", "properties" : [ { "name" : "WORKING_DIRECTORY", "value" : "/p/b" } ] },
    { "command" : [ "/usr/bin/cmake", "-E", "echo", "hello" ], "name" : "Scenario: a, b" }
  ],
  "version" : { "major" : 1, "minor" : 0 }
})";

TEST(Adapters, ReadsTheListingOfCtest) {
  const auto entries = ParseCtestList(kCtestListing, {"LD_LIBRARY_PATH=/usr/lib", "HOME=/root", "LIST=a"});
  ASSERT_TRUE(entries);
  ASSERT_EQ(entries->size(), 5U) << "without the disabled one and the one that is not built";
  EXPECT_EQ((*entries)[0].command,
            (std::vector<std::string>{"/p/b/t", "--flag", "with space", "semi;colon", "quote\"d"}));
  EXPECT_EQ((*entries)[0].directory, "/p/b");
  EXPECT_TRUE((*entries)[0].environment.empty());
  EXPECT_EQ((*entries)[1].environment,
            (std::vector<std::string>{"HOME", "LD_LIBRARY_PATH=/opt/lib:/usr/lib", "LIST=a;b", "MODE=faster",
                                      "NEW=/x:y", "PATH_LIKE=/a b:/c"}));
  EXPECT_EQ((*entries)[1].rules.timeout_ns, 30'000'000'000);
  EXPECT_EQ((*entries)[1].cpus, 3);
  EXPECT_EQ((*entries)[2].cpus, 1024) << "RUN_SERIAL";
  EXPECT_EQ((*entries)[3].cpus, 1024) << "RESOURCE_LOCK";
  EXPECT_EQ((*entries)[4].name, "Scenario: a, b");
  EXPECT_FALSE(ParseCtestList("", {}));
  EXPECT_FALSE(ParseCtestList("{\n\"kind\" : \"ctestInfo\"", {}));
  EXPECT_FALSE(ParseCtestList("{\n\"kind\" : [], \"tests\" : {} }", {}));
}

config::Config WithTests(std::vector<config::Test> tests) {
  config::Config config;
  config.root = "/";
  config.tests = std::move(tests);
  return config;
}

config::Test Entry(const std::string& adapter, const std::string& name, const std::string& binary,
                   std::vector<std::string> run = {}) {
  config::Test test;
  test.adapter = adapter;
  test.name = name;
  test.binary = binary;
  test.run = std::move(run);
  return test;
}

TEST(Adapters, NamesOfTwoProgramsAreKeptApart) {
  const auto directories = RunDirectories::Make();
  ASSERT_TRUE(directories);
  setenv("FAKE_CASES", "Pass", 1);
  const std::string binary = FAKE_TARGET;
  auto targets =
      ListTargets(WithTests({Entry("gtest", "", binary), Entry("command", "Suite.Pass", "", {"true"})}), **directories);
  ASSERT_TRUE(targets) << targets.error().message;
  ASSERT_EQ(targets->size(), 2U);
  EXPECT_EQ((*targets)[0].workload.name, "fake_target:Suite.Pass");
  EXPECT_EQ((*targets)[0].arguments,
            (std::vector<std::string>{binary, "--gtest_filter=Suite.Pass", "--gtest_color=no"}));
  EXPECT_EQ((*targets)[1].workload.name, "true:Suite.Pass");
  EXPECT_EQ(TargetOf((*targets)[0].workload)->arguments, (*targets)[0].arguments);
}

TEST(Adapters, AProgramThatCannotBeListedIsNamedWithItsOutput) {
  const auto directories = RunDirectories::Make();
  setenv("FAKE_BROKEN", "1", 1);
  const auto targets = ListTargets(WithTests({Entry("gtest", "", FAKE_TARGET)}), **directories);
  unsetenv("FAKE_BROKEN");
  ASSERT_FALSE(targets);
  EXPECT_EQ(targets.error().code, model::Code::kUnavailable);
  EXPECT_NE(targets.error().message.find("fake_target --gtest_list_tests"), std::string::npos);
  EXPECT_NE(targets.error().message.find("error while loading shared libraries"), std::string::npos);
  EXPECT_EQ(ListTargets(WithTests({Entry("gtest", "", "no/such")}), **directories).error().code,
            model::Code::kUnavailable);
  EXPECT_EQ(ListTargets(WithTests({Entry("cppunit", "", "x")}), **directories).error().code,
            model::Code::kInvalidArgument);
  EXPECT_EQ(ListTargets(WithTests({}), **directories).error().code, model::Code::kNothingToTest);
}

TEST(Adapters, AnEntryWithANamePutsItInFront) {
  const auto directories = RunDirectories::Make();
  setenv("FAKE_CASES", "Pass", 1);
  config::Test plain = Entry("gtest", "", FAKE_TARGET);
  config::Test named = Entry("gtest", "tls", FAKE_TARGET);
  named.env = {{"MODE", "tls"}};
  auto targets = ListTargets(WithTests({plain, named}), **directories);
  ASSERT_TRUE(targets) << targets.error().message;
  ASSERT_EQ(targets->size(), 2U);
  EXPECT_EQ((*targets)[0].workload.name, "Suite.Pass");
  EXPECT_EQ((*targets)[1].workload.name, "tls:Suite.Pass");
  EXPECT_EQ((*targets)[1].arguments, (*targets)[0].arguments);
  EXPECT_EQ((*targets)[1].workload.environment, std::vector<std::string>{"MODE=tls"});
  EXPECT_EQ(ListTargets(WithTests({named, named}), **directories).error().code, model::Code::kInvalidArgument);
  EXPECT_EQ(TargetOf({"old", "gtest", "build/suite", ""}).error().code, model::Code::kNotFound);
}

TEST(Adapters, MatchChoosesAmongTheTestsOfAnEntry) {
  const auto directories = RunDirectories::Make();
  setenv("FAKE_CASES", "Pass,PassToo,Other", 1);
  config::Test test = Entry("gtest", "", FAKE_TARGET);
  test.match = "\\.Pass";
  const auto targets = ListTargets(WithTests({test, Entry("command", "Other", "", {"true"})}), **directories);
  ASSERT_TRUE(targets) << targets.error().message;
  ASSERT_EQ(targets->size(), 3U);
  EXPECT_EQ((*targets)[0].workload.name, "Other") << "of the command, which has no pattern";
  EXPECT_EQ((*targets)[1].workload.name, "Suite.Pass");
  EXPECT_EQ((*targets)[2].workload.name, "Suite.PassToo");
  test.match = "^Pass";
  const auto none = ListTargets(WithTests({Entry("command", "Other", "", {"true"}), test}), **directories);
  ASSERT_FALSE(none);
  EXPECT_EQ(none.error().code, model::Code::kNothingToTest);
  EXPECT_NE(none.error().message.find("matches \"^Pass\""), std::string::npos) << none.error().message;
}

// pytest --collect-only -q, go test -list ., a runner that prints names alone.
TEST(Adapters, PicksNamesOutOfWhatARunnerPrints) {
  EXPECT_EQ(ParseNames("unit/auth\n\n  unit/type/list \r\nwith blanks inside\n", ""),
            (std::vector<std::string>{"unit/auth", "unit/type/list", "with blanks inside"}));
  EXPECT_EQ(ParseNames("tests/a.py::test_x[1-2]\ntests/a.py::test_y\n\n2 tests collected in 0.01s\n", "^\\S+::\\S+"),
            (std::vector<std::string>{"tests/a.py::test_x[1-2]", "tests/a.py::test_y"}));
  EXPECT_EQ(ParseNames("TestRaft\nTestLease\nok  \tkv/raft\t0.005s\n", "^Test\\w+"),
            (std::vector<std::string>{"TestRaft", "TestLease"}));
  EXPECT_EQ(ParseNames(" 12: crash recovery    recover.at:3\nNUM: FILE\n", "^ *(\\d+):"),
            std::vector<std::string>{"12"});
  EXPECT_TRUE(ParseNames("a\nb\n", "x*").empty()) << "an empty match is no name";
  EXPECT_TRUE(ParseNames("", "").empty());
  EXPECT_EQ(ParseNames(std::string(10'000'000, 'x') + "\ny\n", "^y|z$"), std::vector<std::string>{"y"})
      << "endless lines are survived";
}

class ListedTests : public testing::Test {
 protected:
  // A runner with a test that passes only where csnake.yml says it runs.
  ListedTests() {
    std::ofstream(folder_ + "/runner")
        << "[ \"$1\" = list ] && echo Tests: && echo \"- $GOOD run\" && echo \"- bad\" && exit\n"
        << "test \"$1\" = 'good run' && test -f runner && test $TIMEOUT = 3\n";
    test_.adapter = "list";
    test_.list = {"sh", "./runner", "list"};
    test_.run = {"sh", "./runner", "{test}"};
    test_.match = "^- (.*)";
    test_.env = {{"TIMEOUT", "3"}, {"GOOD", "good"}};
    test_.dir = "here";
    test_.cpus = 2;
  }
  config::Config Project() {
    config::Config config = WithTests({test_});
    config.root = scratch_.path().string();
    return config;
  }

  support::Scratch scratch_;
  std::string folder_ = scratch_.NewFolder("here");
  std::unique_ptr<RunDirectories> directories_ = *RunDirectories::Make();
  config::Test test_;
};

TEST_F(ListedTests, AreRunByTheirNames) {
  const config::Config config = Project();
  const auto targets = ListTargets(config, *directories_);
  ASSERT_TRUE(targets) << targets.error().message;
  ASSERT_EQ(targets->size(), 2U);
  EXPECT_EQ((*targets)[0].workload.name, "bad");
  EXPECT_EQ((*targets)[1].workload.name, "good run");
  EXPECT_EQ((*targets)[1].arguments, (std::vector<std::string>{"sh", "./runner", "good run"}));
  EXPECT_EQ((*targets)[1].cpus, 2);
  const std::atomic<int> stop = 0;
  for (const Target& target : *targets) {
    const auto stored = TargetOf(target.workload);
    ASSERT_TRUE(stored);
    const auto outcome =
        ExecuteRun({.target = &*stored, .timeout_ns = 20'000'000'000}, config.root, *directories_, stop);
    ASSERT_TRUE(outcome) << outcome.error().message;
    EXPECT_EQ(outcome->run.ending, target.workload.name == "bad" ? model::Ending::kFailed : model::Ending::kPassed)
        << outcome->output;
  }
}

TEST_F(ListedTests, AListingWithoutNamesIsShown) {
  test_.match = "^Test";
  const auto none = ListTargets(Project(), *directories_);
  ASSERT_TRUE(none) << "Tests: begins like one";
  test_.match = "^Case";
  const auto targets = ListTargets(Project(), *directories_);
  ASSERT_FALSE(targets);
  EXPECT_EQ(targets.error().code, model::Code::kUnavailable);
  EXPECT_NE(targets.error().message.find("`sh ./runner list` in " + folder_), std::string::npos)
      << targets.error().message;
  EXPECT_NE(targets.error().message.find("- good run"), std::string::npos) << targets.error().message;
  EXPECT_NE(targets.error().message.find("no line matches \"^Case\""), std::string::npos) << targets.error().message;
}

TEST(Adapters, ATestProgramRunsInTheFolderOfItsEntry) {
  const support::Scratch scratch;
  scratch.NewFolder("here");
  std::filesystem::copy_file(FAKE_TARGET, scratch.path() / "fake");
  config::Test test = Entry("gtest", "", "fake");
  test.dir = "here";
  test.env = {{"FAKE_CASES", "Pass"}, {"FAKE_STATE", "."}};  // It writes its log there.
  config::Config config = WithTests({test});
  config.root = scratch.path().string();
  const auto directories = RunDirectories::Make();
  const auto targets = ListTargets(config, **directories);
  ASSERT_TRUE(targets) << targets.error().message;
  EXPECT_EQ((*targets)[0].workload.binary, "fake");
  const std::atomic<int> stop = 0;
  const auto outcome =
      ExecuteRun({.target = &(*targets)[0], .timeout_ns = 20'000'000'000}, config.root, **directories, stop);
  ASSERT_TRUE(outcome) << outcome.error().message;
  EXPECT_TRUE(std::filesystem::exists(scratch.path() / "here/log"));
}

TEST(Adapters, AnEntryOfCtestRunsInItsFolderWithItsEnvironment) {
  const support::Scratch scratch;
  const std::string folder = scratch.NewFolder("here");
  std::ofstream(scratch.Path("CTestTestfile.cmake"))
      << "add_test(good \"/bin/sh\" \"-c\" \"test $MODE = fast && test $PWD = " << folder << " && test -d $TMPDIR\")\n"
      << "set_tests_properties(good PROPERTIES ENVIRONMENT \"MODE=slow;TMPDIR=/nowhere\" WORKING_DIRECTORY \"" << folder
      << "\")\n";
  config::Test test = Entry("ctest", "", "");
  test.dir = scratch.path().string();
  test.env = {{"MODE", "fast"}};  // Wins.
  config::Config config = WithTests({test});
  const auto directories = RunDirectories::Make();
  const auto targets = ListTargets(config, **directories);
  ASSERT_TRUE(targets) << targets.error().message;
  ASSERT_EQ(targets->size(), 1U);
  EXPECT_EQ((*targets)[0].workload.binary, "bin/sh");
  EXPECT_EQ(TargetOf((*targets)[0].workload)->arguments, (*targets)[0].arguments);
  std::atomic<int> stop = 0;
  const auto outcome = ExecuteRun({.target = &(*targets)[0], .timeout_ns = 20'000'000'000}, "/", **directories, stop);
  ASSERT_TRUE(outcome) << outcome.error().message;
  EXPECT_EQ(outcome->run.ending, model::Ending::kPassed) << outcome->output;
  config.tests[0].dir = folder + "/nowhere";
  EXPECT_EQ(ListTargets(config, **directories).error().code, model::Code::kUnavailable);
}

TEST(Adapters, AGuardInCtestIsNoTestOfTheCampaign) {
  const auto entries = ParseCtestList(R"({
    "kind": "ctestInfo", "tests": [
      {"name": "by_command", "command": ["/usr/bin/csnake", "-C", "/src", "guard", "--run", "g.yml"]},
      {"name": "csnake.c-1", "command": ["/src/guard.sh"], "properties": [{"name": "LABELS", "value": ["csnake"]}]},
      {"name": "mine", "command": ["/src/test", "guard"], "properties": [{"name": "LABELS", "value": ["csnake"]}]}]})",
                                      {});
  ASSERT_TRUE(entries);
  ASSERT_EQ(entries->size(), 1U);
  EXPECT_EQ(entries->front().name, "mine");
}

// What CTest does for `ctest -R '^name$'`, in one command.
class WrappedEntries : public testing::Test {
 protected:
  WrappedEntries() : log_(scratch_.Path("log")) {}

  CtestEntry Say(const std::string& name, const std::string& then = "true") const {
    return {.name = name,
            .command = {"/bin/sh", "-c", "echo " + name + "$MODE >> " + log_ + "; " + then},
            .directory = scratch_.path().string()};
  }
  // Of the entry called `name`, run as a program.
  int Run(const std::vector<CtestEntry>& entries, const std::string& name) {
    std::filesystem::remove(log_);
    for (const CtestEntry& entry : WrapCtestEntries(entries, {"OURS=1"}))
      if (entry.name == name) return std::system(ToShell({entry.directory, {}, entry.command}).c_str());
    return -1;
  }
  std::string Log() const {
    std::ifstream in(log_);
    std::string all;
    for (std::string line; std::getline(in, line);) all += line + " ";
    return all;
  }

  support::Scratch scratch_;
  std::string log_;
};

TEST_F(WrappedEntries, FixturesAreSetUpBeforeATestAndCleanedUpAfterIt) {
  CtestEntry database = Say("database"), table = Say("table"), test = Say("test", "exit 3"), drop = Say("drop"),
             other = Say("other");
  database.sets_up = {"db"};
  table.sets_up = {"t"};
  table.needs = {"db"};
  table.environment = {"MODE=-x", "OURS=2"};
  test.needs = {"t"};
  drop.cleans_up = {"db"};
  const std::vector entries = {test, drop, table, database, other};
  EXPECT_EQ(WEXITSTATUS(Run(entries, "test")), 3);
  EXPECT_EQ(Log(), "database table-x test drop ");
  EXPECT_EQ(Run(entries, "other"), 0);
  EXPECT_EQ(Log(), "other ");
  const auto tests = WrapCtestEntries(entries, {});
  ASSERT_EQ(tests.size(), 2U) << "what only serves others is no test";
  EXPECT_EQ(tests[0].cpus, kAlone);
  EXPECT_EQ(tests[1].command, other.command);
}

TEST_F(WrappedEntries, ATestWhoseSetUpFailsDoesNotRun) {
  CtestEntry make = Say("make", "false"), test = Say("test"), remove = Say("remove");
  make.sets_up = remove.cleans_up = test.needs = {"f"};
  EXPECT_EQ(WEXITSTATUS(Run({make, test, remove}, "test")), 1);
  EXPECT_EQ(Log(), "make remove ");
}

TEST_F(WrappedEntries, EntriesThatATestFollowsRunBeforeItAndStayTests) {
  CtestEntry first = Say("first"), second = Say("second");
  first.after = {"second"};  // A circle, which CTest refuses, must not hang.
  second.after = {"first"};
  EXPECT_EQ(Run({first, second}, "second"), 0);
  EXPECT_EQ(Log(), "first second ");
  EXPECT_EQ(WrapCtestEntries({first, second}, {}).size(), 2U);
}

TEST_F(WrappedEntries, TheResultOfAnEntryThatATestFollowsDoesNotCount) {
  CtestEntry fails = Say("fails", "exit 5"), test = Say("test");
  test.after = {"fails"};
  EXPECT_EQ(Run({fails, test}, "test"), 0);
  EXPECT_EQ(Log(), "fails test ");
}

}  // namespace
}  // namespace csnake::runner
