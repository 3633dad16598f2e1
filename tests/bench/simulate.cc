// simulate COMMAND...: runs a command in simulated time, and prints its output and where the time went. Its exit code is
// that of the command, or 125 when that could not be run or could not follow. It serves simulated_time.py and a profiler.
#include <fmt/format.h>

#include <filesystem>
#include <fstream>
#include <iostream>

#include "runner/intercept/keeper/simulated_clock.h"
#include "runner/process/run_directories.h"

namespace {

using namespace csnake;

constexpr int kFailed = 125;

int Fail(const std::string& why) {
  fmt::print(stderr, "simulate: {}\n", why);
  return kFailed;
}

int Simulate(std::vector<std::string> words) {
  const auto directories = runner::RunDirectories::Make();
  const auto directory = directories ? (*directories)->Add() : std::unexpected(directories.error());
  if (!directory) return Fail(directory.error().message);
  const std::string here = std::filesystem::current_path();
  const auto clock = runner::SimulatedClock::Make(*directory + "/spool", here);
  if (!clock) return Fail(clock.error().message);
  runner::Command command{std::move(words), runner::TargetEnvironment(), here, *directory + "/output",
                          runner::kNoTimeout};
  (*clock)->GiveTo(command);
  const int64_t begin_ns = runner::NowNsOn(nullptr);
  const auto exit = runner::Execute(command, 0);
  const auto real_ns = static_cast<double>(runner::NowNsOn(nullptr) - begin_ns);
  if (!exit) return Fail(exit.error().message);
  std::cout << std::ifstream(command.output).rdbuf() << std::flush;
  const runner::ClockUse use = (*clock)->Use();
  const auto seconds = [](auto ns) { return static_cast<double>(ns) / 1e9; };
  fmt::print(stderr, "simulate: {:.1f} s in {:.2f} s; work {:.2f} s, disk {:.2f} s, packets {:.2f} s; {} jumps\n",
             seconds(use.simulated_ns), seconds(real_ns), seconds(use.work_ns), seconds(use.disk_ns),
             seconds(use.network_ns), use.jumps);
  if (const std::string refusal = (*clock)->Refusal(); !refusal.empty()) return Fail(refusal);
  return exit->ending == model::Ending::kCrashed ? kFailed : exit->status;
}

}  // namespace

int main(int count, char** arguments) {
  return count < 2 ? Fail("usage: simulate COMMAND...") : Simulate({arguments + 1, arguments + count});
}
