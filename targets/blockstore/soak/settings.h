// settings.h: what can be set about a soak on its command line.
#ifndef BLOCKSTORE_SOAK_SETTINGS_H_
#define BLOCKSTORE_SOAK_SETTINGS_H_

#include <string>

#include "options.h"

namespace blockstore::soak {

struct Settings {
  Settings();

  size_t nodes = 3;
  double files_per_s = 10;  // Written, each with so many blocks, one after the other.
  size_t blocks = 4;
  Millis block_pause{5};
  int file_attempts = 1;    // What failed is deleted and written again.
  bool cached = false;      // A replica of each block is kept in memory.
  bool all_modes = false;   // Files are written asynchronously, synchronously and cached, in turn, by Client::WriteFile.
  double reads_per_s = 0;   // Of whole files.
  size_t files_kept = 40;   // Older ones are deleted.
  size_t log_writers = 0;   // Each appends to a group of streams.
  size_t streams = 16;
  double records_per_s = 100;  // Of each log writer.
  size_t record_bytes = 6;
  double crashes_per_s = 0;  // Writers that vanish ...
  int left_open = 3;        // ... and leave so many files open, with data in their last blocks.
  Options cluster;
};

std::string Usage();  // With an example.
// Empty, or a sentence about what is wrong with the arguments.
std::string Parse(int argc, char** argv, Settings* settings);

}  // namespace blockstore::soak

#endif  // BLOCKSTORE_SOAK_SETTINGS_H_
