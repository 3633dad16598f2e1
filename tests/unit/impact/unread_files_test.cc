#include "campaign/impact/unread_files.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "campaign/impact/lookups.h"
#include "tests/support/scratch.h"

namespace csnake::impact {
namespace {

class UnreadFiles : public testing::Test {
 protected:
  void SetUp() override { config_.root = scratch_.NewFolder("project"); }

  void Write(const std::string& name, const std::string& text) const {
    std::ofstream(std::filesystem::path(config_.root) / name) << text;
  }

  support::Scratch scratch_;
  config::Config config_;
};

TEST_F(UnreadFiles, ANewFileCountsIfAnInputOfTheSoaksNamesIt) {
  ASSERT_EQ(std::system(("git init -q " + config_.root).c_str()), 0);
  Write("server.conf", "include_if_exists extra.conf\n");
  const store::Inputs inputs{.files = {{"server.conf", {.soaks = true}}}};
  store::Lookups before;
  AddUntrackedFiles(config_, before);
  Write("gate.log", "");
  EXPECT_EQ(NewUntrackedFile(config_, before, inputs), "");
  Write("extra.conf", "");
  EXPECT_EQ(NewUntrackedFile(config_, before, inputs), "extra.conf is new");
}

TEST_F(UnreadFiles, TheArgumentsOfACTestEntryCountAndItsLineNumberDoesNot) {
  config_.tests.push_back({.adapter = "ctest"});
  const auto define = [&](const std::string& argument, const std::string& line) {
    Write("CTestTestfile.cmake", "add_test(a a_test " + argument +
                                     ")\nset_tests_properties(a PROPERTIES _BACKTRACE_TRIPLES \"f;" + line + "\")\n");
    return TestDefinitionsOf(config_);
  };
  const store::Lookups before = define("--fast", "3");
  EXPECT_EQ(ChangedLookup(before, define("--fast", "4")), "");
  EXPECT_EQ(ChangedLookup(before, define("--slow", "3")), "the tests that CTest defines in . changed");
}

}  // namespace
}  // namespace csnake::impact
