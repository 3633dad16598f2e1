// model/code/build_record.h — what the compiler wrappers read when they made an object, a program or a library.
//
//   instrument/driver/recorder.h => last bytes of the file => store/campaign/inputs.h => campaign/impact/: why do two builds differ?
//
// The record stands behind the last byte that ELF knows of, so it changes neither code nor build id. A tool that
// rewrites the file (strip, objcopy, ld -r) drops it, and what has no record is never taken for explained.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace csnake::model {

struct BuildRecord {
  struct File {
    uint64_t content = 0;  // XXH3 of its bytes; 0 when two units read different contents.
    bool product = false;  // A unit of project.include read it; otherwise only test code did.

    bool operator==(const File&) const = default;
  };
  struct Unit {
    uint64_t options = 0;  // Hash of the compiler, its options and the settings of the instrumenter.
    uint64_t headers = 0;  // Hash of the names of the project's files that it read, in their order.

    bool operator==(const Unit&) const = default;
  };

  std::map<std::string, File> files = {};        // Relative to project.root where they lie below it.
  std::map<std::string, Unit> units = {};        // By source file.
  std::map<std::string, uint64_t> foreign = {};  // Linked code without a record, by file name: hash of its bytes.
  uint64_t link_options = 0;
  uint64_t place = 0;  // Hash of project.root at the link: __FILE__, debug information and RPATH hold that path.

  // The order of merges does not matter, provided that each unit is merged once.
  void Merge(const BuildRecord& other);
  bool operator==(const BuildRecord&) const = default;
};

// The bytes to append to a file.
std::string Encode(const BuildRecord& record);
// The record at the end of `bytes`; absent when there is none, or it is damaged or of a later version.
std::optional<BuildRecord> DecodeBuildRecord(std::string_view bytes);

}  // namespace csnake::model
