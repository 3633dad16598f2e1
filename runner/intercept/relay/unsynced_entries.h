// runner/intercept/relay/unsynced_entries.h — the changes of one server's directories that are not durable yet.
//
// They form one journal, as in ext4 and XFS. A sync of a directory commits the journal up to that directory's last change, so
// the rest can always be undone from its end. As fsync(2) warns, a sync of a file does not commit its entry.
#pragma once

#include <sys/stat.h>

#include <cstdint>
#include <deque>
#include <string>

#include "runner/intercept/relay/file_changes.h"

namespace csnake::relay {

class UnsyncedEntries {
 public:
  void BeforeChange(const Node& node, const FileChange& change, int64_t now_ns);
  void Sync(ino_t folder);
  void WriteBack(int64_t before_ns);
  bool Lose();  // False: a change could not be undone.

 private:
  struct Entry {
    FileChange change;
    int64_t at_ns = 0;
    ino_t folder = 0, to_folder = 0;
    struct stat before = {};  // Of its path.
    std::string kept = {};    // A further link to a file that is removed.
  };

  void Add(FileChange change, int64_t now_ns);
  void Commit(size_t count);
  static bool Undo(const Entry& entry);

  std::deque<Entry> journal_;
};

}  // namespace csnake::relay
