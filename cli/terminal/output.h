// cli/terminal/output.h — the one way in which a command writes a file that the user named.
//
//   WriteFile() => one of our descriptors | a pipe or device | $GITHUB_STEP_SUMMARY | a regular file
//
// Not here: the files below .csnake/campaign (store/), stdout itself (standard_streams.h).
#pragma once

#include <string>
#include <string_view>

#include "model/status.h"

namespace csnake::cli {

// Follows symbolic links and never replaces one. What is at their end decides:
//   /dev/stdout, /dev/fd/N, the file behind stdout   the text goes to that descriptor, behind what was printed;
//   a pipe or device                                 the text is written into it;
//   the file that $GITHUB_STEP_SUMMARY names         the text is appended;
//   a regular file, or nothing                       the file is replaced as a whole and keeps its mode.
// A regular file that a rename cannot replace (it has hard links, is mounted, or its folder is read-only) is
// overwritten, after the space for the text is reserved.
// Errors: kUnavailable, with the path and the cause; a regular file is then as it was.
model::Result<void> WriteFile(const std::string& path, std::string_view text);

// Whether a second text for `path` takes the place of the first, and does not follow it.
bool IsReplaced(const std::string& path);

// Whether text for `path` ends up on stdout, so that nothing else may be printed there. "-" does.
bool IsStdout(const std::string& path);

}  // namespace csnake::cli
