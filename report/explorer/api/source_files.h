// report/explorer/api/source_files.h — lines of source, only from files of the catalogue or of a diagnosis that lie under the project's root.
//
// A catalogue is made from binaries that others may have built, and a file may have become a symbolic link since: what
// counts is where the opened file really lies.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "model/code/site.h"
#include "model/status.h"

namespace csnake::explorer {

struct SourceLines {
  int first_line = 1;
  std::vector<std::string> lines = {};  // Long ones are cut.
  bool changed = false;  // The file was written after the campaign began, and the site's line reads differently now.
};

// Reads each file once. Threads: one at a time.
class SourceFiles {
 public:
  SourceFiles(std::string root, int64_t created_s) : root_(std::move(root)), created_s_(created_s) {}

  // Errors: kNotFound  the file is not there, not under the root, no ordinary file, or larger than source is.
  model::Result<SourceLines> Around(const model::Site& site, int context);

 private:
  struct File {
    std::vector<std::string> lines = {};
    bool changed = false;
  };
  model::Result<File> Read(const std::string& name) const;

  std::string root_;
  int64_t created_s_;
  std::map<std::string, model::Result<File>> files_;
};

}  // namespace csnake::explorer
