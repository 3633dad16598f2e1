#include "store/programs/binary_catalogue.h"

#include <elf.h>
#include <xxhash.h>

#include <algorithm>
#include <cstring>

#include "store/programs/elf_file.h"
#include "store/programs/libtool.h"
#include "store/programs/loader_search.h"

namespace csnake::store {
namespace {

using model::Code;
using model::Fail;
using model::Result;

constexpr std::string_view kSection = "csnake_info";
constexpr std::string_view kOldSymbol = "csnake_unregister";  // Only the runtime that writes spool 3 has it.

// The description of the GNU build-id note in a note section, empty when there is none.
std::string_view BuildIdNote(std::string_view notes) {
  while (notes.size() >= sizeof(Elf64_Nhdr)) {
    Elf64_Nhdr note;
    std::memcpy(&note, notes.data(), sizeof note);
    const uint64_t name_size = (uint64_t{note.n_namesz} + 3) & ~uint64_t{3};
    const uint64_t text_size = (uint64_t{note.n_descsz} + 3) & ~uint64_t{3};
    const uint64_t whole = sizeof note + name_size + text_size;
    if (sizeof note + name_size + note.n_descsz > notes.size()) return {};
    const std::string_view name = notes.substr(sizeof note, note.n_namesz);
    if (note.n_type == NT_GNU_BUILD_ID && name == std::string_view("GNU\0", 4))
      return notes.substr(sizeof note + name_size, note.n_descsz);
    notes.remove_prefix(std::min<uint64_t>(whole, notes.size()));
  }
  return {};
}

std::string ToHexBytes(std::string_view bytes) {
  std::string text;
  for (const char c : bytes) {
    text += "0123456789abcdef"[static_cast<unsigned char>(c) >> 4];
    text += "0123456789abcdef"[static_cast<unsigned char>(c) & 15];
  }
  return text;
}

template <typename Part>
Result<void> Merge(Result<Part> part, Part& whole) {
  if (!part) return std::unexpected(part.error());
  whole.Merge(*std::move(part));
  return {};
}

Result<void> MergeTexts(std::string_view bytes, Module& module) {
  while (!bytes.empty()) {
    const std::string_view text = bytes.substr(0, bytes.find('\0'));
    bytes.remove_prefix(std::min(text.size() + 1, bytes.size()));
    if (text.empty()) continue;
    if (auto good = model::IsAcross(text) ? Merge(model::DecodeAcross(text), module.across)
                                          : Merge(model::DecodeCatalogue(text), module.catalogue);
        !good)
      return Fail(good.error().code, module.path + ": " + good.error().message);
  }
  return {};
}

}  // namespace

Result<Module> ReadModule(const std::string& path) {
  const auto file = MappedFile::Map(path);
  if (!file) return std::unexpected(file.error());
  const std::string remedy = "; build it with csnake-c++: csnake build -- CMD";
  if (!IsElf64(file->bytes())) return Fail(Code::kNothingToTest, path + " is not a 64-bit ELF program" + remedy);
  const auto sections = ElfSections(file->bytes(), path);
  if (!sections) return std::unexpected(sections.error());
  Module module{path, {}, {}};
  bool found = false;
  for (const ElfSection& section : *sections) {
    if (section.name == ".dynstr" && section.bytes.contains(kOldSymbol)) module.old_wrappers = true;
    if (section.name != kSection) continue;
    found = true;
    if (auto good = MergeTexts(section.bytes, module); !good) return std::unexpected(good.error());
  }
  if (!found) return Fail(Code::kNothingToTest, path + " has no instrumented site" + remedy);
  model::Decide(module.across, module.catalogue);
  return module;
}

Result<model::Catalogue> ReadBinaryCatalogue(const std::string& path) {
  auto module = ReadModule(path);
  if (!module) return std::unexpected(module.error());
  return std::move(module->catalogue);
}

Result<std::vector<Module>> ReadModules(const std::string& path) {
  std::vector<Module> modules;
  const LibtoolProgram program = ProgramBehind(path).value_or(LibtoolProgram{path, {}});
  auto own = ReadModule(program.path);
  if (own)
    modules.push_back(*std::move(own));
  else if (own.error().code != Code::kNothingToTest)
    return std::unexpected(own.error());
  for (const std::string& library : LoadedLibraries(program.path, program.library_folders)) {
    auto part = ReadModule(library);
    if (part)
      modules.push_back(*std::move(part));
    else if (part.error().code == Code::kCorrupt)
      return std::unexpected(part.error());
  }
  if (modules.empty()) return std::unexpected(own.error());
  return modules;
}

Result<std::string> BuildId(const std::string& path) {
  const auto file = MappedFile::Map(path);
  if (!file) return std::unexpected(file.error());
  if (IsElf64(file->bytes())) {
    const auto sections = ElfSections(file->bytes(), path);
    for (const ElfSection& section : sections ? *sections : std::vector<ElfSection>{}) {
      const std::string_view id = section.type == SHT_NOTE ? BuildIdNote(section.bytes) : std::string_view();
      if (!id.empty()) return ToHexBytes(id);
    }
  }
  return "xxh3-" + model::ToHex(XXH3_64bits(file->bytes().data(), file->bytes().size()));
}

}  // namespace csnake::store
