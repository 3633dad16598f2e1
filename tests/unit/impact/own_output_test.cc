// The files that take csnake's own output are no inputs of its runs.
#include "campaign/impact/own_output.h"

#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <chrono>
#include <filesystem>
#include <thread>

#include "tests/support/scratch.h"

namespace csnake::impact {
namespace {

// Runs `tee` on a new pipe, and returns the end to write to.
int StartTee(const std::string& log, pid_t& tee) {
  std::array<int, 2> ends{};
  if (pipe(ends.data()) != 0) return -1;
  tee = fork();
  if (tee < 0) return -1;
  if (tee == 0) {
    dup2(ends[0], STDIN_FILENO);
    close(ends[1]);
    execlp("tee", "tee", log.c_str(), nullptr);
    _exit(1);
  }
  close(ends[0]);
  return ends[1];
}

TEST(OwnOutput, HasTheFileBehindAPipe) {
  support::Scratch scratch;
  const std::string log = std::filesystem::canonical(scratch.NewFolder("project")) / "soak.log";
  pid_t tee = 0;
  const int input = StartTee(log, tee), before = dup(STDERR_FILENO);
  if (input < 0 || before < 0) FAIL() << "tee did not start";
  while (!std::filesystem::exists(log)) std::this_thread::sleep_for(std::chrono::milliseconds(1));
  EXPECT_FALSE(OwnOutputFiles().contains(log));
  dup2(input, STDERR_FILENO);
  const std::set<std::string> files = OwnOutputFiles();
  dup2(before, STDERR_FILENO);
  close(before);
  close(input);
  waitpid(tee, nullptr, 0);
  EXPECT_TRUE(files.contains(log));
}

}  // namespace
}  // namespace csnake::impact
