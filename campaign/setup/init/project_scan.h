// campaign/setup/init/project_scan.h — what sort of project a folder holds: where its code is, how it is built, which tests it has.
//
//   folder => ScanProject() => Scan => Compose() => the text of csnake.yml (`csnake init`)
//
// Reads files and asks ctest for its list; builds nothing and runs no test.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "config/config.h"
#include "model/status.h"

namespace csnake::setup {

struct Scan {
  std::string name;
  std::string system = {};  // "CMake", "Meson", "Autotools", "Bazel", "Makefile", "Go", "Python", or none.
  std::vector<std::string> include = {};  // Patterns of project.include.
  std::vector<std::string> exclude = {};  // Of project.exclude: code of others, as far as there is any.
  std::vector<config::Test> tests = {};
  std::vector<std::string> build = {};            // Commands that build it with fault points.
  std::vector<std::string> notes = {};            // What the user should know about `tests`.
  std::map<std::string, std::string> files = {};  // That `tests` need beside csnake.yml, with their texts.
};

// `ctest_folder`: the build folder whose tests are taken; empty: looked for.
// Errors: those of runner::ListTargets() when `ctest_folder` is given and cannot be listed.
model::Result<Scan> ScanProject(const std::string& root, const std::string& ctest_folder);

// A commented csnake.yml. Its soak is a template in comments.
std::string Compose(const Scan& scan);
// Its line for one entry of `tests`.
std::string ComposeEntry(const config::Test& test);

bool IsSource(const std::filesystem::path& file);
bool IsBuildFolder(const std::filesystem::path& folder);
// The files below a folder, relative to it and sorted, without hidden ones, build folders and the code of others.
std::vector<std::filesystem::path> FilesBelow(const std::filesystem::path& folder);

}  // namespace csnake::setup
