// tests/search_bench/marks.h — compares the findings of a search with the truth.
#pragma once

#include <string>
#include <vector>

#include "blueprint.h"
#include "explore.h"

namespace csnake::search_bench {

struct Marks {
  size_t planted = 0;
  std::vector<double> found_s = {};  // For each loop that has a finding in the end: when it got its first.
  size_t false_confirmed = 0;        // With damage that the system does not have.
  size_t false_conditional = 0;
  size_t holds = 0;        // The findings that are said to hold at a larger size,
  size_t false_holds = 0;  // and those whose larger system fails without the trigger, or recovers with it.
  size_t duplicates = 0;
  size_t with_hooks = 0;   // Of the loops that were found.
  size_t right_lines = 0;  // Of these: the first line to repair is one of the loop.
  size_t right_work = 0;   // Its work is among the first three that the finding names.
  size_t wrong_lines = 0;  // Of all true findings.
  size_t trials = 0;

  Marks& operator+=(const Marks& more);
};

// Searches for a modelled quarter of an hour. `story` gets a line for each trial and finding.
// The campaign is stored in the folder `frozen`, if that is given. A campaign that is there already replaces the search.
Marks Mark(const Blueprint& blueprint, Explorer explorer, std::string* story = nullptr, const std::string& frozen = "");

}  // namespace csnake::search_bench
