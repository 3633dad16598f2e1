// settings.h: what can be set about a soak on its command line.
#pragma once

#include <string>

#include "options.h"

namespace regionkv::soak {

struct Settings {
  Settings();

  size_t servers = 2;
  int tables = 1;
  uint32_t regions = 8;      // Of each table.
  double batches_per_s = 40;
  bool all_round = false;    // Puts, gets and scans take the place of some batches; files are loaded and compacted.
  size_t batch = 8;          // Rows of a batch.
  int new_table_s = 0;       // A small table is created each so many seconds; 0: none.
  Options cluster;
};

std::string Usage();  // With an example.
// Empty, or a sentence about what is wrong with the arguments.
std::string Parse(int argc, char** argv, Settings* settings);

}  // namespace regionkv::soak
