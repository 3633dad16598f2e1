// Which test framework is linked into a program: what only it has stands in the program's constants, or
// among the libraries that it needs.
#include <elf.h>

#include <array>
#include <utility>

#include "runner/tests/adapters.h"
#include "store/programs/elf_file.h"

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

}  // namespace

std::string FrameworkOf(const std::string& program) {
  const auto file = store::ReadElf(program);
  if (!file) return "";
  // Debug information, often most of the file, is in none of them.
  for (const store::ElfSegment& segment : file->segments)
    for (const auto& [sign, framework] : kSigns)
      if (segment.type == PT_LOAD && !segment.is_code && segment.bytes.contains(sign)) return framework;
  return "";
}

}  // namespace csnake::runner
