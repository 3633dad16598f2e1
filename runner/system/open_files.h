// runner/system/open_files.h — what the kernel says about the files that a server can change.
//
// It does not depend on which calls a fault of the disk has seen, and so shows what has bypassed that fault.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace csnake::runner {

struct OpenFiles {
  // By their paths within the server's folder. Each value changes when the file does.
  std::map<std::string, uint64_t> written;  // They are open for writing,
  std::map<std::string, uint64_t> mapped;   // or mapped for that.
};

// Cost: it reads each mapped file.
OpenFiles OpenFilesOf(const std::vector<pid_t>& processes, const std::string& folder);

// The first file that both have, and that differs. Empty: none does.
std::string FirstChanged(const std::map<std::string, uint64_t>& before, const std::map<std::string, uint64_t>& after);

// The kernel does such I/O without any call that could be held. Its rings show among the mappings of a process.
bool UsesIoUring(const std::vector<pid_t>& processes);

}  // namespace csnake::runner
