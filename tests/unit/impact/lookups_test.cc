#include "campaign/impact/lookups.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "tests/support/scratch.h"

namespace csnake::impact {
namespace {

class Lookups : public testing::Test {
 protected:
  void SetUp() override {
    config_.root = scratch_.NewFolder("project");
    config_.soaks.push_back({.name = "s", .run = {"./start"}});
    Write("start", "#!/bin/sh\n[ -e slow.flag ] && sleep 1\necho $PWD\nexec dbserver --mode \"${DB_MODE:-fast}\"\n");
    Write("old/dbserver", "#!/bin/sh\necho old\n");
    Write("new/dbserver", "#!/bin/sh\necho new\n");
    UseBuild("old");
    before_ = LookupsOf(config_);
  }

  void Write(const std::string& name, const std::string& text) const {
    const std::filesystem::path path = std::filesystem::path(config_.root) / name;
    std::filesystem::create_directories(path.parent_path());
    std::ofstream(path) << text;
    std::filesystem::permissions(path, std::filesystem::perms::owner_all);
  }
  void UseBuild(const std::string& name) { config_.soaks[0].env["PATH"] = config_.root + "/" + name; }
  std::string Change() const { return ChangedLookup(before_, LookupsOf(config_)); }

  support::Scratch scratch_;
  config::Config config_;
  store::Lookups before_;
};

TEST_F(Lookups, AVariableThatAScriptReadsIsAnInput) {
  setenv("DB_UNRELATED", "1", 1);
  EXPECT_EQ(Change(), "");
  setenv("DB_MODE", "slow", 1);
  EXPECT_EQ(Change(), "the variable DB_MODE changed");
  unsetenv("DB_MODE");
}

TEST_F(Lookups, SoIsTheProgramThatItFindsInPath) {
  UseBuild("new");
  EXPECT_EQ(Change(), "the program dbserver of soak s changed");
}

TEST_F(Lookups, SoIsAFileWhoseExistenceItTests) {
  Write("gate.log", "");
  EXPECT_EQ(Change(), "");
  Write("slow.flag", "");
  EXPECT_EQ(Change(), "the existence of slow.flag changed");
}

}  // namespace
}  // namespace csnake::impact
