// cli/bazel_scan.h — what `csnake init` makes of a workspace of Bazel. It reads the BUILD files and starts no server.
#pragma once

#include <filesystem>
#include <vector>

#include "cli/project_scan.h"

namespace csnake::cli {

bool IsBazelWorkspace(const std::filesystem::path& root);
// Whether the file declares the targets of its folder.
bool IsBazelPackage(const std::filesystem::path& file);

// Fills in the build and the tests. `files`: FilesBelow(root).
void ScanBazel(const std::filesystem::path& root, const std::vector<std::filesystem::path>& files, Scan& scan);

}  // namespace csnake::cli
