// campaign/setup/init/bazel_scan.h — what `csnake init` makes of a workspace of Bazel. It reads the BUILD files and starts no server.
#pragma once

#include <filesystem>
#include <vector>

#include "campaign/setup/init/project_scan.h"

namespace csnake::setup {

bool IsBazelWorkspace(const std::filesystem::path& root);

// Fills in the build and the tests. `files` are relative to `root`.
void ScanBazel(const std::filesystem::path& root, const std::vector<std::filesystem::path>& files, Scan& scan);

}  // namespace csnake::setup
