// runner/process/output.h — reads a file that a program prints into, while it grows.
//
//   program => file => ReadNewLines(), by each reader at its own offset => FreeOutput()
//
// A reader gets every byte once, in pieces of a bounded size, or it is told what it has missed. Freed output becomes a
// hole, so offsets stay valid. Threads: any, at once.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace csnake::runner {

// Run directories may be in memory, so the supervisor bounds each file. It empties that of a test or a command beyond
// the first size. Of a server or a load it keeps the newest bytes up to the second, also if nobody has read the others.
inline constexpr int64_t kOutputMax = int64_t{32} << 20;
inline constexpr int64_t kUnreadOutputMax = int64_t{256} << 20;

struct NewLines {
  std::string_view text;     // Whole lines. A line of more than 1 MiB comes in parts.
  int64_t gap = 0;           // The bytes that were missed just before them.
  bool was_emptied = false;  // The file was emptied before them, so an unknown number of bytes was missed.
};

// Passes on what the file has gained since the offset `read_to`, and moves that. A line ends with one of `ends`, and
// waits for its end; without `ends` nothing waits. Of more than `most` bytes only the newest are read.
// Returns false if anything was missed. A file that cannot be opened has no lines.
bool ReadNewLines(const std::string& path, int64_t& read_to, std::string_view ends,
                  const std::function<void(const NewLines&)>& take, int64_t most = INT64_MAX);

// Gives back the room of what lies well before `read_to`, which every reader has passed. The end stays for TailOf().
void FreeOutput(const std::string& path, int64_t read_to);

}  // namespace csnake::runner
