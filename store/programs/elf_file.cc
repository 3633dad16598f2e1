#include "store/programs/elf_file.h"

#include <fcntl.h>
#include <gelf.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <memory>
#include <optional>
#include <system_error>

namespace csnake::store {
namespace {

using model::Code;
using model::Fail;

// `size` bytes at `offset`, or nullopt when they are not all there.
std::optional<std::string_view> Slice(std::string_view bytes, uint64_t offset, uint64_t size) {
  if (offset > bytes.size() || size > bytes.size() - offset) return std::nullopt;
  return bytes.substr(offset, size);
}

void ReadBuildId(Elf_Data* notes, std::string& id) {
  GElf_Nhdr note;
  size_t name = 0, text = 0;
  for (size_t at = 0; id.empty() && (at = gelf_getnote(notes, at, &note, &name, &text)) != 0;) {
    const std::string_view bytes(static_cast<const char*>(notes->d_buf), notes->d_size);
    if (note.n_type == NT_GNU_BUILD_ID && bytes.substr(name, note.n_namesz) == std::string_view("GNU\0", 4))
      id = bytes.substr(text, note.n_descsz);
  }
}

bool ReadSections(Elf* elf, ElfFile& file) {
  size_t names = 0;
  if (elf_getshdrstrndx(elf, &names) != 0) return false;
  for (Elf_Scn* section = nullptr; (section = elf_nextscn(elf, section)) != nullptr;) {
    GElf_Shdr header;
    if (gelf_getshdr(section, &header) == nullptr) return false;
    if (header.sh_type == SHT_NULL) continue;
    const char* const name = elf_strptr(elf, names, header.sh_name);
    const auto bytes = header.sh_type == SHT_NOBITS ? "" : Slice(file.mapped.bytes(), header.sh_offset, header.sh_size);
    if (name == nullptr || !bytes) return false;
    file.sections.push_back({name, *bytes});
    if (header.sh_type == SHT_NOTE) ReadBuildId(elf_getdata(section, nullptr), file.build_id);
  }
  return !file.sections.empty();  // libelf takes a table that is cut off for an empty one.
}

bool ReadSegments(Elf* elf, ElfFile& file) {
  size_t count = 0;
  if (elf_getphdrnum(elf, &count) != 0) return false;
  for (size_t i = 0; i < count; ++i) {
    GElf_Phdr header;
    if (gelf_getphdr(elf, static_cast<int>(i), &header) == nullptr) return false;
    const auto bytes = header.p_filesz == 0 ? "" : Slice(file.mapped.bytes(), header.p_offset, header.p_filesz);
    if (!bytes) return false;
    file.segments.push_back({header.p_type, (header.p_flags & PF_X) != 0, *bytes});
  }
  return true;
}

}  // namespace

model::Result<MappedFile> MappedFile::Map(const std::string& path) {
  const int file = open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (file < 0 && errno == ENOENT)
    return Fail(Code::kNotFound, path + " does not exist; build it, or correct csnake.yml");
  if (file < 0) return Fail(Code::kUnavailable, "cannot open " + path + ": " + std::generic_category().message(errno));
  struct stat status{};
  const bool regular = fstat(file, &status) == 0 && S_ISREG(status.st_mode);
  const auto size = static_cast<size_t>(status.st_size);
  void* const memory = regular && size > 0 ? mmap(nullptr, size, PROT_READ, MAP_PRIVATE, file, 0) : MAP_FAILED;
  close(file);
  if (!regular) return Fail(Code::kUnavailable, path + " is not a regular file");
  if (memory == MAP_FAILED) return MappedFile(std::string_view());
  return MappedFile(std::string_view(static_cast<const char*>(memory), size));
}

MappedFile::~MappedFile() {
  if (!bytes_.empty()) munmap(const_cast<char*>(bytes_.data()), bytes_.size());
}

bool ElfFile::HasSection(std::string_view name) const {
  return std::ranges::contains(sections, name, &ElfSection::name);
}

bool ElfFile::HasSegment(uint32_t type) const { return std::ranges::contains(segments, type, &ElfSegment::type); }

model::Result<ElfFile> ReadElf(const std::string& path) {
  [[maybe_unused]] static const unsigned kVersion = elf_version(EV_CURRENT);  // libelf wants this call first.
  auto mapped = MappedFile::Map(path);
  if (!mapped) return std::unexpected(mapped.error());
  ElfFile file{*std::move(mapped)};
  const std::string_view bytes = file.mapped.bytes();
  const std::unique_ptr<Elf, int (*)(Elf*)> elf(elf_memory(const_cast<char*>(bytes.data()), bytes.size()), elf_end);
  GElf_Ehdr header;
  if (gelf_getehdr(elf.get(), &header) == nullptr || header.e_ident[EI_CLASS] != ELFCLASS64 ||
      header.e_ident[EI_DATA] != ELFDATA2LSB)
    return Fail(Code::kNothingToTest, path + " is not a 64-bit ELF program");
  file.machine = header.e_machine;
  if ((header.e_shoff != 0 && !ReadSections(elf.get(), file)) || !ReadSegments(elf.get(), file))
    return Fail(Code::kCorrupt, path + ": its ELF headers make no sense; build it again");
  return file;
}

}  // namespace csnake::store
