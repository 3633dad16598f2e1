// cli/project_scan.h — what sort of project a folder holds: where its code is, how it is built, which tests it has.
//
//   folder => ScanProject() => Scan => Compose() => the text of csnake.yml (`csnake init`)
//
// Reads files and asks ctest for its list; builds nothing and runs no test.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "cli/soak_draft.h"
#include "config/config.h"
#include "model/status.h"

namespace csnake::cli {

struct Scan {
  std::string name;
  std::string system = {};  // "CMake", "Meson", "Autotools", "Bazel", "Makefile", "Go", "Python", or none.
  std::vector<std::string> include = {};  // Patterns of project.include.
  std::vector<std::string> exclude = {};  // Of project.exclude: code of others, as far as there is any.
  std::vector<config::Test> tests = {};
  std::vector<std::string> build = {};      // Commands that build it with fault points.
  std::vector<std::string> notes = {};      // What the user should know about `tests`.
  std::filesystem::path build_folder = {};  // Where `build` builds, as csnake.yml names it; empty: beside the sources.
  std::filesystem::path built_folder = {};  // A build folder that exists, with any compiler; absolute or empty.
  SoakDraft soak = {};
  std::map<std::string, std::string> files = {};  // That `tests` need beside csnake.yml, with their texts.
};

// `ctest_folder`: the build folder whose tests are taken; empty: looked for.
// Errors: those of runner::ListTargets() when `ctest_folder` is given and cannot be listed.
model::Result<Scan> ScanProject(const std::string& root, const std::string& ctest_folder);

// The files below a folder, relative to it and sorted, without hidden ones, build folders and the code of others.
std::vector<std::filesystem::path> FilesBelow(const std::filesystem::path& folder);
bool IsSource(const std::filesystem::path& file);
std::string ReadText(const std::filesystem::path& path);  // Empty when it cannot be read.

// A commented csnake.yml.
std::string Compose(const Scan& scan);

}  // namespace csnake::cli
