// instrument/driver/columns.h — keeps the columns that a program asks for (__builtin_COLUMN, std::source_location).
//
//   preprocessed text + source files => Columns => Follow(edits), once for each rewriting => Restore(rewritten text)
//
// The preprocessor drops spaces and comments and expands macros, and hooks push what follows them to the right. So each
// token is matched with the source and put back in its column, by spaces or on a new line behind a line marker.
// The tokens of a macro get the place that the compiler gives its expansion.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "instrument/rewrite/edits.h"

namespace csnake::instrument {

// Other units need none of this.
bool AsksForColumns(std::string_view preprocessed);

class Columns {
 public:
  struct Pin {
    size_t offset = 0;      // Of a token, or of the end of a line.
    std::string_view file;  // As line markers have it, with quotes.
    int line = 0;
    int column = 0;         // From 1; 0: any.
    bool new_line = false;  // The token before it stands on another line.
  };

  Columns() = default;
  // `preprocessed` must outlive the object. `macros_at_end`: an expansion has the place of the macro's last token, as
  // in Clang; else that of its name, as in GCC. Lines that do not fit their source are left as they are.
  Columns(const std::string& preprocessed, bool macros_at_end);

  bool empty() const { return pins_.empty(); }

  // The text has got these insertions.
  void Follow(const Edits& edits);

  std::string Restore(std::string_view rewritten) const;

 private:
  std::vector<Pin> pins_;  // By offset.
};

}  // namespace csnake::instrument
