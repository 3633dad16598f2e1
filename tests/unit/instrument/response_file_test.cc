#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "instrument/driver/command_line.h"

namespace csnake::instrument {
namespace {

using Words = std::vector<std::string>;

TEST(CommandLine, ResponseFiles) {
  const std::string path = testing::TempDir() + "csnake-words-" + std::to_string(getpid());
  std::ofstream(path) << "-DA='x y'\n \"b c.cc\"\t-I\\ d '' @" << path << ".none\n";
  // As in Clang, an empty word is dropped.
  EXPECT_EQ(ExpandResponseFiles({"-c", "@" + path, "e"}),
            (Words{"-c", "-DA=x y", "b c.cc", "-I d", "@" + path + ".none", "e"}));
  std::ofstream(path) << "@" << path;  // Endless.
  EXPECT_EQ(ExpandResponseFiles({"@" + path}), Words{"@" + path});
  std::filesystem::remove(path);
  EXPECT_EQ(ExpandResponseFiles({"@", "@missing"}), (Words{"@", "@missing"}));
}

}  // namespace
}  // namespace csnake::instrument
