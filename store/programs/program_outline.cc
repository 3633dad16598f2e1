#include "store/programs/program_outline.h"

#include <elf.h>

#include <algorithm>
#include <cstring>
#include <string_view>
#include <vector>

#include "store/programs/elf_file.h"

namespace csnake::store {
namespace {

constexpr size_t kTextMax = 4096;

void AddSymbols(const std::vector<ElfSection>& sections, uint32_t type, std::set<std::string>& names) {
  for (const ElfSection& section : sections) {
    if (section.type != type || section.link >= sections.size()) continue;
    for (std::string_view rest = section.bytes; rest.size() >= sizeof(Elf64_Sym);
         rest.remove_prefix(sizeof(Elf64_Sym))) {
      Elf64_Sym symbol;
      std::memcpy(&symbol, rest.data(), sizeof symbol);
      const std::string_view name = NameAt(sections[section.link].bytes, symbol.st_name);
      if (!name.empty() && (type == SHT_SYMTAB || symbol.st_shndx == SHN_UNDEF)) names.emplace(name);
    }
  }
}

void AddTexts(std::string_view bytes, std::set<std::string>& texts) {
  const auto is_text = [](char c) { return (c >= ' ' && c <= '~') || c == '\n' || c == '\r' || c == '\t'; };
  while (!bytes.empty()) {
    const auto length = static_cast<size_t>(std::ranges::find_if_not(bytes, is_text) - bytes.begin());
    if (length > 1 && length <= kTextMax) texts.emplace(bytes.substr(0, length));
    bytes.remove_prefix(std::min(length + 1, bytes.size()));
  }
}

}  // namespace

std::optional<Outline> ReadOutline(const std::string& path) {
  const auto file = MappedFile::Map(path);
  if (!file || !IsElf64(file->bytes())) return std::nullopt;
  const auto sections = ElfSections(file->bytes(), path);
  if (!sections) return std::nullopt;
  Outline outline;
  AddSymbols(*sections, SHT_DYNSYM, outline.calls);
  if (outline.calls.empty()) AddSymbols(*sections, SHT_SYMTAB, outline.calls);
  for (const ElfSection& section : *sections)
    if (section.name == ".rodata") AddTexts(section.bytes, outline.texts);
  return outline;
}

}  // namespace csnake::store
