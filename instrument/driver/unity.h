// instrument/driver/unity.h — a unit that includes other sources is hooked as they would be.
//
// The units of a unity build are generated: they lie in the build folder, where no pattern of csnake.yml expects code.
// A test that includes the source that it tests is the same case. The directives are skimmed, not preprocessed, so that
// a unit of somebody else costs next to nothing. Every branch of a condition counts, and a name in a macro does not.
#pragma once

#include <string>
#include <vector>

#include "instrument/driver/project_files.h"

namespace csnake::instrument {

// The file whose place in the project decides what is done with the unit `source`. Among the unit and the sources that
// it includes, that is the first which gets sites, else the first which may hold test bodies, else the unit.
// `arguments`: of the compiler, for the folders of included files.
std::string DecidingFile(const std::string& source, const std::vector<std::string>& arguments,
                         const ProjectFiles& project);

}  // namespace csnake::instrument
