// campaign/impact/infer_inputs.h — the inputs of a campaign that has no record of them: one that release 0.1.0 began.
//
// Such a campaign knows its instrumented programs, the commands of its soaks and its commit. Its other inputs are taken
// to be the tracked files and programs that its commands and their scripts name. Git tells which of them changed since
// that commit; where git does not know the commit, they are taken as they are now.
#pragma once

#include "config/config.h"
#include "store/campaign/inputs.h"

namespace csnake::impact {

void InferInputs(const config::Config& config, const store::Meta& meta, store::Inputs& inputs);

}  // namespace csnake::impact
