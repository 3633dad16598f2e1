// store/campaign/internal/run_index.h — the heads of all runs, and the file that spares the next Open() reading them. Private to
// store/.
//
//   a writer closes, or a reader has proved a large campaign whole => WriteIndex() => <project>/.csnake/index
//
// The index holds for files with exactly the same bytes. It has their hashes, and a file is hashed again unless inode,
// size and time of change are as they were.
#pragma once

#include <rocksdb/write_batch.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "store/campaign/internal/digest.h"
#include "store/campaign/internal/files.h"
#include "store/campaign/internal/seal.h"
#include "store/campaign/keeper.h"

namespace csnake::store {

class RunIndex {
 public:
  // Of any record; those that are no runs are ignored.
  void Put(std::string_view key, std::string_view value);
  void Apply(const rocksdb::WriteBatch& batch);
  // Errors: kCorrupt.
  model::Result<std::vector<RunHead>> Of(std::string_view workload) const;

  static void Fields(auto& self, auto& image) { image(self.heads_); }

 private:
  std::map<std::string, RunHead, std::less<>> heads_;  // By key. That of a record which is no run has no ending.
};

using FileHashes = std::map<std::string, uint64_t>;

struct Index {
  FileHashes files;
  Tally tally;
  Digest digest;
  RunIndex runs;

  static void Fields(auto& self, auto& image) { image(self.files, self.tally, self.digest, self.runs); }
};

// Of the campaign in the folder `path`, as it was at some time. Empty when there is none.
Index ReadIndex(const std::string& path);
void WriteIndex(const std::string& path, const Index& index);

// Of the database's files; absent when one cannot be read. It reads every byte, because a failing disk changes no time stamp.
std::optional<FileHashes> HashFiles(const std::string& path, const Files& files);

}  // namespace csnake::store
