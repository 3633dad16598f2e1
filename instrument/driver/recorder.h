// instrument/driver/recorder.h — notes in each object, program and library what it was made from (model/code/build_record.h).
//
//   options + the files that the preprocessor entered => object;  records of the link's inputs + other code => program
//
// The gate reuses results of an earlier build only where these records explain the whole difference. A file that cannot
// take a record (bitcode, a device, a full disk) gets none, which only means that the gate tries more again.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "instrument/driver/command_line.h"
#include "instrument/driver/project_files.h"

namespace csnake::instrument {

// `text`: what the preprocessor made of `source`. `compiler`: its name.
void RecordUnit(const CommandLine& command, const ProjectFiles& project, const std::string& compiler,
                const std::string& source, std::string_view text, const std::string& object);

// Of the contents of all files that the record of this unit would name, with their comments.
uint64_t HashOfFilesRead(const std::string& source, std::string_view text);

// `words`: the arguments of a link that succeeded, response files expanded. `root`: project.root; may be empty.
void RecordLink(const std::vector<std::string>& words, const std::string& root, const std::string& output);

// The shared libraries that a link with these words names.
std::vector<std::string> SharedInputs(const std::vector<std::string>& words);

}  // namespace csnake::instrument
