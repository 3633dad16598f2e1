// campaign/setup/build/bazel_build.h — makes a command of Bazel compile with the wrappers, without a change to the workspace.
//
//   share/csnake/bazel + this project's paths => repository @csnake in the user's cache => options of the command
//
// Bazel gives its compilers neither our environment nor csnake.yml, and compiles again only when a declared input has
// changed. So the toolchain's compiler is a script that sets the variables, and whose text changes with all that
// decides about hooks. The repository lies outside the workspace, where `//...` does not take it for a package.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "config/config.h"
#include "model/status.h"

namespace csnake::setup {

// The link to the programs with sites, beside bazel-bin.
inline constexpr std::string_view kBazelPrograms = "bazel-csnake-bin";

// Whether it calls Bazel with a command that takes the options of a build.
bool IsBazelBuild(const std::vector<std::string>& command);

struct BazelBuild {
  std::vector<std::string> command;
  std::filesystem::path journal;  // Always the same for a project, or Bazel would compile everything again.
};

// `command`: IsBazelBuild(). `bin`: the folder of the wrappers.
// Errors: kUnavailable  the toolchain is not installed, the repository cannot be written, or the compiler does not run.
model::Result<BazelBuild> PrepareBazel(std::vector<std::string> command, const config::Config& config,
                                       const std::filesystem::path& bin);

}  // namespace csnake::setup
