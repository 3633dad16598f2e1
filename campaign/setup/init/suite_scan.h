// campaign/setup/init/suite_scan.h — test suites that have a driver of their own, whatever builds the project.
#pragma once

#include <filesystem>
#include <span>
#include <string_view>

#include "campaign/setup/init/project_scan.h"

namespace csnake::setup {

// Adds a Redis-style Tcl suite, and TAP tests under `prove`. `files` are relative to `root`.
void ScanSuites(const std::filesystem::path& root, std::span<const std::filesystem::path> files, Scan& scan);

std::string_view TclBlocks();  // The text of csnake_blocks.tcl.

}  // namespace csnake::setup
