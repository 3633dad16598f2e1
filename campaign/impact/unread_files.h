// campaign/impact/unread_files.h — files that decide a result although no run or trial has opened them.
#pragma once

#include <string>

#include "config/config.h"
#include "store/campaign/inputs.h"

namespace csnake::impact {

// Adds the names of the files that git neither tracks nor ignores.
void AddUntrackedFiles(const config::Config& config, store::Lookups& lookups);

// A server may have looked in vain for a file that is there now. Reports and logs are new files too, so only one whose
// name stands in an input of the soaks counts. Returns a clause such as "extra.conf is new"; empty: there is none.
std::string NewUntrackedFile(const config::Config& config, const store::Lookups& before, const store::Inputs& inputs);

// The command lines, variables and properties of CTest's tests, for ChangedLookup() (lookups.h).
store::Lookups TestDefinitionsOf(const config::Config& config);

}  // namespace csnake::impact
