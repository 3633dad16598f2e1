// Which test framework is linked into a program: what only it has stands in the program's constants, or
// among the libraries that it needs.
#include <elf.h>

#include <array>
#include <fstream>
#include <utility>

#include "runner/tests/adapters.h"

namespace csnake::runner {
namespace {

constexpr std::array<std::pair<std::string_view, const char*>, 7> kSigns = {
    {{"gtest_list_tests", "gtest"},
     {"libgtest.so", "gtest"},
     {"N5Catch", "catch2"},
     {"libCatch2", "catch2"},
     {"N7doctest", "doctest"},
     {"N5boost9unit_test", "boost"},
     {"libboost_unit_test_framework", "boost"}}};

template <typename T>
bool ReadAt(std::ifstream& in, uint64_t offset, T* to, size_t bytes) {
  return in.seekg(static_cast<std::streamoff>(offset)) &&
         in.read(reinterpret_cast<char*>(to), static_cast<std::streamsize>(bytes));
}

}  // namespace

std::string FrameworkOf(const std::string& program) {
  std::ifstream in(program, std::ios::binary);
  Elf64_Ehdr header{};
  if (!ReadAt(in, 0, &header, sizeof header) ||
      std::string_view(reinterpret_cast<const char*>(header.e_ident), SELFMAG) != ELFMAG ||
      header.e_ident[EI_CLASS] != ELFCLASS64 || header.e_phentsize != sizeof(Elf64_Phdr))
    return "";
  std::string found;
  // Debug information, often most of the file, is in none of them.
  for (int i = 0; i < header.e_phnum && found.empty(); ++i) {
    Elf64_Phdr part{};
    if (!ReadAt(in, header.e_phoff + static_cast<uint64_t>(i) * sizeof part, &part, sizeof part)) return "";
    if (part.p_type != PT_LOAD || (part.p_flags & PF_X) != 0) continue;
    std::string bytes(part.p_filesz, '\0');
    if (!ReadAt(in, part.p_offset, bytes.data(), bytes.size())) return "";
    for (const auto& [sign, framework] : kSigns)
      if (found.empty() && bytes.find(sign) != std::string::npos) found = framework;
  }
  return found;
}

}  // namespace csnake::runner
