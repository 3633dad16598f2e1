// store/campaign/folder.h — <project>/.csnake, the folder in which csnake keeps what it knows of a project.
//
//   csnake init, run => MakeFolder()        csnake status, clean => PartsOf(), Delete(), WriterOf()
//
// Only what is listed here is ever deleted: a file of the user's may have got there.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/status.h"

namespace csnake::store {

// Also tells git to leave it alone. Errors: kUnavailable.
model::Result<void> MakeFolder(const std::string& project_root);

struct Part {
  std::string name;         // Below .csnake.
  std::string what;         // "runs and soak trials".
  bool made_again = false;  // Without running a test.
  uint64_t bytes = 0;
};

// Those that are there.
std::vector<Part> PartsOf(const std::string& project_root);

// Errors: kUnavailable  another csnake works on the campaign, or a file cannot be deleted.
model::Result<void> Delete(const std::string& project_root, const std::vector<Part>& parts);

// The number of the process that writes to the campaign now; empty: none.
std::string WriterOf(const std::string& project_root);

}  // namespace csnake::store
