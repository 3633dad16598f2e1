// store/programs/elf_file.h — the sections and segments of an ELF64 file, as libelf reads them.
//
// The file is not trusted, and is not executed. It is mapped, so only the bytes that a caller looks at are read.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/status.h"

namespace csnake::store {

// A file mapped for reading.
class MappedFile {
 public:
  // Errors: kNotFound; kUnavailable  it cannot be opened, or is no regular file.
  static model::Result<MappedFile> Map(const std::string& path);
  ~MappedFile();
  MappedFile(MappedFile&& other) noexcept : bytes_(std::exchange(other.bytes_, {})) {}
  MappedFile& operator=(MappedFile&&) = delete;

  std::string_view bytes() const { return bytes_; }

 private:
  explicit MappedFile(std::string_view bytes) : bytes_(bytes) {}
  std::string_view bytes_;
};

struct ElfSection {
  std::string name;
  std::string_view bytes;  // Empty for SHT_NOBITS.
};

struct ElfSegment {
  uint32_t type = 0;  // PT_LOAD and so on.
  bool is_code = false;
  std::string_view bytes;
};

struct ElfFile {
  MappedFile mapped;     // The bytes of sections and segments lie in it.
  uint16_t machine = 0;  // EM_X86_64 and so on.
  std::vector<ElfSection> sections = {};
  std::vector<ElfSegment> segments = {};
  std::string build_id = {};  // The bytes of the GNU note; empty when there is none.

  bool HasSection(std::string_view name) const;
  bool HasSegment(uint32_t type) const;
};

// Errors: those of MappedFile::Map();
//         kNothingToTest  it is no little-endian ELF64 file, but a script, for example;
//         kCorrupt        a header, a section or a segment lies outside the file.
model::Result<ElfFile> ReadElf(const std::string& path);

}  // namespace csnake::store
