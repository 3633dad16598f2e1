#include "campaign/impact/named_inputs.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>

namespace csnake::impact {
namespace {

namespace fs = std::filesystem;

TEST(FilesNamedIn, AScriptDependsOnTheProgramsThatItNamesButNotOnCSnake) {
  const fs::path folder = fs::path(testing::TempDir()) / ("csnake-named-" + std::to_string(getpid()));
  fs::create_directories(folder);
  for (const char* name : {"csnake", "server"}) {
    std::ofstream(folder / name) << "#!/bin/sh\n";
    fs::permissions(folder / name, fs::perms::owner_all);
  }
  const char* const set = std::getenv("PATH");
  const std::string path = set != nullptr ? set : "";
  setenv("PATH", folder.c_str(), 1);
  const auto files = FilesNamedIn("namespace eval csnake { exec server }", {});
  setenv("PATH", path.c_str(), 1);
  fs::remove_all(folder);
  EXPECT_EQ(files, std::set{(folder / "server").string()});
}

}  // namespace
}  // namespace csnake::impact
