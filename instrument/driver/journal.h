// instrument/driver/journal.h — tells what a call of a wrapper has left behind, so that no build ends without hooks in silence.
//
// It looks at the files that were written, not at what the wrapper meant to do. Under `csnake build` the answer goes
// into its journal (model/code/build_journal.h). Without one, only the link of a program without sites prints a note.
#pragma once

#include "instrument/driver/command_line.h"

namespace csnake::instrument {

// `code`: the exit code of the wrapper for this command.
void TellOutcome(const CommandLine& command, int code);

}  // namespace csnake::instrument
