// runner/intercept/relay/unsynced_data.h — what the files of one server held when they were last synced or written back.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <map>
#include <string>

#include "runner/process/descriptor.h"

namespace csnake::relay {

class UnsyncedData {
 public:
  // These bytes of the file, and its size, are about to change. `path` is called only for a file that is clean.
  void BeforeChange(ino_t inode, const auto& path, int64_t offset, int64_t bytes, int64_t now_ns) {
    if (files_.contains(inode) || Open(inode, path(), now_ns)) Save(inode, offset, bytes);
  }
  // The same for a file that may change anywhere and at any time. It may wait for a later call.
  void NoteMapped(ino_t inode, const std::string& path, int64_t now_ns);
  void Sync(ino_t inode);
  void WriteBack(int64_t before_ns);  // The files that have been dirty since before then.
  bool Lose();                        // False: a file could not be restored.

 private:
  struct File {
    runner::Descriptor file;
    int64_t size = 0;
    int64_t dirty_ns = 0;
    std::map<int64_t, std::string> blocks = {};  // By their offset. One that holds only zeros is empty.
    bool is_whole = false;
  };

  bool Open(ino_t inode, const std::string& path, int64_t now_ns);
  void Save(ino_t inode, int64_t offset, int64_t bytes);

  std::map<ino_t, File> files_;
  std::map<ino_t, int64_t> next_copy_ns_;  // Of mapped files.
  size_t bytes_ = 0;
};

}  // namespace csnake::relay
