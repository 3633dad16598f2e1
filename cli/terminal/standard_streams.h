// cli/terminal/standard_streams.h — an answer that did not reach stdout is an error, whichever command printed it.
//
//   main() => WatchStandardStreams() => a command prints => CheckStdout() => exit code
#pragma once

#include "model/status.h"

namespace csnake::cli {

// Must be called before anything is printed or opened. From then on `stdout` remembers why a write failed (it has no
// fileno() any more), and a limit on the size of files is an error of the write that meets it.
void WatchStandardStreams();

// Flushes stdout. Errors: kUnavailable, with the cause of the first write that failed.
model::Result<void> CheckStdout();

}  // namespace csnake::cli
