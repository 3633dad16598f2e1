// Printed commands are run by a real shell, which has to start the program as CSnake does.
#include "runner/shell.h"

#include <gtest/gtest.h>

#include <atomic>
#include <filesystem>
#include <random>
#include <string>
#include <vector>

#include "runner/process/process.h"
#include "runner/tests/repro.h"
#include "tests/support/scratch.h"

namespace csnake::runner {
namespace {

std::string OutputOf(const std::string& line) {
  const support::Scratch scratch;
  const std::atomic<int> stop = 0;
  const Command command{
      {"/bin/sh", "-c", line}, {"PATH=/usr/bin:/bin", "GONE=1"}, "/", scratch.Path("out"), kNoTimeout};
  EXPECT_TRUE(Execute(command, stop));
  return TailOf(command.output, 1 << 20);
}

TEST(ShellTest, AnyArgumentArrivesUnchanged) {
  constexpr unsigned kSeed = 1;
  std::mt19937 random(kSeed);
  const std::string characters = "a1 \t\n'\"\\$`*?[]{}()<>|&;#~!=%-\xc3\xa9";
  std::vector<std::string> words = {"printf", "<%s>"};
  std::string expected;
  for (int i = 0; i < 300; ++i) {
    std::string& word = words.emplace_back();
    for (size_t left = random() % 5; left > 0; --left) word += characters[random() % characters.size()];
    expected += "<" + word + ">";
  }
  EXPECT_EQ(OutputOf(ShellWords(words)), expected) << "seed " << kSeed;
}

TEST(ShellTest, AVariableMayHaveANameThatNoShellTakes) {
  const Repro repro{"/", {{"my.level", "3"}, {"two words", "$HOME"}}, {"printenv", "my.level", "two words"}};
  EXPECT_EQ(OutputOf(ToShell(repro)), "3\n$HOME\n");
}

TEST(ShellTest, AVariableThatTheTestRunsWithoutIsUnset) {
  EXPECT_EQ(OutputOf(ToShell({"/", {{"KEPT", "2"}}, {"printenv", "GONE", "KEPT"}, {"GONE"}})), "2\n");
}

TEST(ShellTest, AProgramWithAnEqualsSignInItsPathIsStarted) {
  const support::Scratch scratch;
  std::filesystem::create_symlink("/usr/bin/printenv", scratch.NewFolder("mode=fast") + "/printenv");
  for (const char* name : {"LEVEL", "my.level"})
    EXPECT_EQ(OutputOf(ToShell({scratch.path().string(), {{name, "3"}}, {"mode=fast/printenv", name}})), "3\n") << name;
}

TEST(ShellTest, NoLineBeginsWithTheTextOfAUser) {
  const std::string text = "a\n::error::b ##[error]c";
  EXPECT_EQ(ShellWord(text), "'a\n''::error::b ##''[error]c'");
  EXPECT_EQ(OutputOf("printf %s " + ShellWord(text)), text);
}

}  // namespace
}  // namespace csnake::runner
