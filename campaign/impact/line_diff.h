// campaign/impact/line_diff.h — which lines of code differ between two texts of a C or C++ source.
//
//   old text, new text => lines without comments and indentation => CompareCode() => changes.h
//
// The lines that are not reported are the same in both texts and in the same order. The difference need not be the
// smallest one. Pure. Cost: n log n for usual edits.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace csnake::impact {

// Each line of `text` without its comments and without the blanks around it. Literals stay as they are.
std::vector<std::string> CodeLines(std::string_view text);

// Line numbers count from 1.
struct LineDiff {
  std::set<int> removed = {};  // Of the old text.
  std::set<int> added = {};    // Of the new text.
  std::set<int> gaps = {};     // Of the new text: the lines before and behind a place where code was only removed.

  bool empty() const { return removed.empty() && added.empty(); }
};

LineDiff CompareCode(std::string_view before, std::string_view after);

}  // namespace csnake::impact
