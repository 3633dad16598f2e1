// model/code/build_journal.h — what the compiler wrappers tell the `csnake build` that runs them.
//
//   instrument/driver/journal.h => the file that CSNAKE_JOURNAL names => campaign/setup/build/build_verdict.h
//
// Each line is one letter of `BuildStep` and the path of the file concerned. The journal lasts for one command.
#pragma once

namespace csnake::model {

inline constexpr const char* kJournalVariable = "CSNAKE_JOURNAL";

enum class BuildStep : char {
  kQuery = 'q',         // Nothing was compiled or linked: --version, -E.
  kProbe = 'p',         // A check of a configure step.
  kFailed = 'f',        // The wrapper ended with an error.
  kHookedSource = 'S',  // A source got sites.
  kBareSource = 's',    // A source got none, though csnake.yml is not known to be against it.
  kOtherSource = 'o',   // project.include does not match the source, or project.exclude does.
  kHookedLink = 'L',    // A program or library has sites, or one of its shared libraries has.
  kBareLink = 'l',      // It has none.
};

}  // namespace csnake::model
