// cli/variables.h — the environment variables that set no key of csnake.yml. Those that do are in config/settings.cc.
//
// The scenario `reference` fails when the sources name a CSNAKE_ variable that is in neither table.
#pragma once

#include <array>
#include <string_view>

namespace csnake::cli {

struct Variable {
  std::string_view name;
  std::string_view reader;
  std::string_view meaning;
};

inline constexpr auto kVariables = std::to_array<Variable>({
    {"CSNAKE_CONFIG", "compiler wrappers", "The csnake.yml to use instead of the nearest one. `csnake build` sets it."},
    {"CSNAKE_CC", "compiler wrappers", "The C compiler that `csnake-cc` calls: GCC or Clang (default: `clang-22`)."},
    {"CSNAKE_CXX", "compiler wrappers", "The C++ compiler that `csnake-c++` calls (default: `clang++-22`)."},
    {"CSNAKE_CLANG", "compiler wrappers", "Another name for `CSNAKE_CC`, which goes first."},
    {"CSNAKE_CLANGXX", "compiler wrappers", "Another name for `CSNAKE_CXX`, which goes first."},
    {"CSNAKE_DROP", "compiler wrappers", "Options to leave out, separated by spaces, such as those only GCC knows."},
    {"CSNAKE_STRICT", "compiler wrappers", "`1`: a file that cannot be fully instrumented is an error, not a note."},
    {"CSNAKE_DEBUG", "compiler wrappers", "Any value: print the compiler's errors for instrumented text."},
    {"CSNAKE_KEEP", "compiler wrappers", "A folder that gets a copy of the instrumented text of each file."},
    {"CSNAKE_ONE_PARSE", "compiler wrappers", "`0`: instrument and compile in two separate parses, which is slower."},
    {"CSNAKE_JOURNAL", "compiler wrappers", "`csnake build` sets it to a file, to learn what the wrappers have done."},
    {"CSNAKE_SPOOL", "instrumented programs", "The folder to record into. Without it nothing is recorded."},
    {"CSNAKE_FAULT", "instrumented programs",
     "The fault to inject: `site:value:first_hit:hits:delay_ns:total_ns`. `csnake repro` prints it."},
    {"CSNAKE_SERVER", "instrumented programs",
     "With `main_loop:number`, the fault waits until that server of the test has started up."},
    {"CSNAKE_BODY", "instrumented programs",
     "`hook`: the fault is armed only inside a test's body. `process` (default): from the start."},
    {"CSNAKE_ASSERT", "instrumented programs", "`continue`: a fatal assertion does not end the test's body."},
    {"CSNAKE_SANDBOX", "instrumented programs",
     "`trust`: seccomp filters from before the program's start allow the system calls of the runtime."},
    {"CSNAKE_BOUNDED", "csnake",
     "CSnake sets it in runs of the profile, where each step of a CTest entry keeps its `TIMEOUT`."},
    {"CSNAKE_OUTPUT", "csnake", "CSnake sets it to mark the processes of a run, so that it can end those that escape."},
    {"CSNAKE_SIMULATED", "csnake", "CSnake sets it, with `LD_PRELOAD`, for processes that run in simulated time."},
    {"CSNAKE_VDSO", "csnake", "CSnake sets it to the file from which Go programs get their clock."},
    {"CSNAKE_SKEW", "csnake", "CSnake sets it, with `LD_PRELOAD`, for servers whose wall clock may jump."},
    {"CSNAKE_PART", "csnake", "CSnake sets it for `setup` commands, so that it can name the one that keeps real time."},
    {"CSNAKE_WRITES", "csnake",
     "In a soak with `verify`, CSnake sets it to a path for the load's notes of its writes."},
    {"CSNAKE_TRIGGER_NS", "csnake",
     "CSnake sets it for `verify`: the CLOCK_MONOTONIC at which the trigger began, or 0."},
    {"CSNAKE_KILLED", "csnake",
     "CSnake sets it for a load and for `verify`. A `kill` event makes this file, with a line for each victim."},
    {"CSNAKE_POWER_LOST", "csnake", "CSnake sets it to 1 for `verify` after a power loss."},
    {"CSNAKE_LOAD_COPY", "csnake", "CSnake sets it to 1, 2 and so on for the copies of a load that a spike adds."},
    {"CSNAKE_RELAY", "csnake", "CSnake sets it for the servers and loads whose links or disks it relays."},
    {"CSNAKE_ACTIVITY", "csnake", "CSnake sets it, with `LD_PRELOAD`, for servers whose files and sockets it watches."},
    {"CSNAKE_TRACE", "csnake", "CSnake sets it, with `LD_PRELOAD`, for the nodes of an instance that it diagnoses."},
    {"GITHUB_ACTIONS", "csnake gate", "When it is set, `--annotate auto` marks findings at their source lines."},
    {"TMPDIR", "all",
     "The folder for temporary files, if it is writable; else `/tmp` or `/var/tmp`, and for runs `/dev/shm` first."},
});

}  // namespace csnake::cli
