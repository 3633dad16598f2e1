// campaign/impact/work_tree.h — is this the work tree that the trials were made in, and were its programs built from it?
//
// Nobody sees that a server looks for a file that is not there yet. So a soak trial counts for one state of all the files
// that git tracks, whether it read them or not.
#pragma once

#include <optional>
#include <string>

#include "config/config.h"
#include "store/campaign/inputs.h"

namespace csnake::impact {

// The files below project.root that git tracks, as they are on disk. CSnake's own files are left out: to commit a
// baseline changes no system. Absent: git knows nothing of the project. Cost: reads every file.
std::optional<store::WorkTree> ReadWorkTree(const config::Config& config);

// The first difference, such as "server.conf is new"; empty: there is none.
std::string Difference(const store::WorkTree& before, const store::WorkTree& now);
// The same against the disk. Without git, as in an unpacked artifact, only the files of `before` are compared.
std::string DifferenceFrom(const store::WorkTree& before, const config::Config& config);

// Compares the build record of each program with the sources on disk. A source that is gone counts only if git knew it:
// builds delete what they generate.
// Errors: kUnavailable  they differ; the message names the file and the program; those of the store.
model::Result<void> CheckBuilt(const config::Config& config, const store::Campaign& campaign);

}  // namespace csnake::impact
