// instrument/sites/written_text.h — the source as people wrote it, where macros have made other text of it.
//
//   line markers => the file => what a site is called in `csnake sites` and in findings
//
// Ids are made of the expanded text, which this does not touch. Files are read once; what cannot be
// read is taken as it was expanded.
// Threads: one at a time.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "model/code/site.h"

namespace csnake::instrument {

class WrittenText {
 public:
  // `text` as it stands in the source: itself when no macro is in it, else that part of the line which it comes from.
  // Conditions that are only watched (kBranch) stay as they are.
  std::string Of(model::Kind kind, const std::string& file, int line, const std::string& text) const;
  // Whether the first word of `text` stands on the line: if not, a macro brought it along.
  bool Has(const std::string& file, int line, std::string_view text) const;

 private:
  // From the line on, without comments, white space folded; empty when the file cannot be read.
  std::string From(const std::string& file, int line, int lines) const;

  mutable std::map<std::string, std::vector<std::string>> files_;
};

}  // namespace csnake::instrument
