// campaign/setup/init/test_programs.h — the test programs in a build folder, whether or not its build system lists them.
//
// Programs and sources are read, and never executed.
#pragma once

#include <filesystem>
#include <span>
#include <string>
#include <vector>

#include "config/config.h"
#include "runner/tests/adapters.h"

namespace csnake::setup {

// The programs below `folder` that none of `targets` runs, and that have a known framework or *test* in their name.
std::vector<std::filesystem::path> UnlistedPrograms(const std::filesystem::path& folder,
                                                    std::span<const runner::Target> targets);

struct TestProgram {
  std::filesystem::path path;  // Where it can be read now.
  std::string binary;          // Where csnake.yml will find it, relative to the root.
  std::string dir;             // Where it runs.
};

// An entry of its framework. A runner of the project's own gets a `list` if its source names the cases and an option
// selects one; else the whole program is one `command`. `files` are those of the project, relative to `root`.
config::Test EntryFor(const TestProgram& program, const std::filesystem::path& root,
                      std::span<const std::filesystem::path> files);

// What the build folders of `config.tests` hold beyond `targets`.
struct OverlookedTests {
  std::vector<std::string> unbuilt = {};   // Entries of CTest.
  std::vector<std::string> programs = {};  // With hooks, relative to the root.
  std::vector<config::Test> entries = {};  // One for each program.
};
OverlookedTests FindOverlookedTests(const config::Config& config, std::span<const runner::Target> targets,
                                    runner::RunDirectories& directories);

}  // namespace csnake::setup
