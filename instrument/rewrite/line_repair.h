// instrument/rewrite/line_repair.h — right line numbers in preprocessed text.
//
// clang -E does not count the lines inside a raw string literal: it puts as many empty lines behind it, so all that
// follows, up to the next line marker, seems to stand that much lower. Without the repair, sites, diagnostics and
// debug information of such a file are off.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace csnake::instrument {

// The text without these empty lines. Text that has no raw string of several lines comes back as it is.
std::string RepairLines(std::string_view preprocessed);

// The offset of the newline that ends the line which begins at `at`, or the text's size. A raw string belongs to the
// line on which it begins.
size_t EndOfLine(std::string_view preprocessed, size_t at);

// `# 12 "a.h" 1 3 4`: the next line is line 12 of a.h.
struct LineMarker {
  int line = 0;
  std::string_view file;  // With its quotes and escapes.
  bool enters = false;    // Flag 1.
  bool returns = false;   // Flag 2.
  bool system = false;    // Flag 3.
  bool extern_c = false;  // Flag 4.

  std::string Path() const;
};

// Returns nothing for any other line.
std::optional<LineMarker> ReadMarker(std::string_view line);

}  // namespace csnake::instrument
