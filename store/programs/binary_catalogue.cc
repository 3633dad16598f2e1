#include "store/programs/binary_catalogue.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <xxhash.h>

#include <algorithm>
#include <span>

#include "store/programs/elf_file.h"
#include "store/programs/libtool.h"
#include "store/programs/loader_search.h"
#include "store/upgrade/catalogue.h"
#include "store/upgrade/spool.h"

namespace csnake::store {
namespace {

using model::Code;
using model::Fail;
using model::Result;

constexpr std::string_view kSection = "csnake_info";

template <typename Part>
Result<void> Merge(Result<Part> part, Part& whole) {
  if (!part) return std::unexpected(part.error());
  whole.Merge(*std::move(part));
  return {};
}

Result<void> MergeTexts(std::string_view bytes, Module& module) {
  while (!bytes.empty()) {
    const std::string_view stored = bytes.substr(0, bytes.find('\0'));
    bytes.remove_prefix(std::min(stored.size() + 1, bytes.size()));
    if (stored.empty()) continue;
    const std::string text = UpgradeCatalogue(stored);
    if (auto good = model::IsAcross(text) ? Merge(model::DecodeAcross(text), module.across)
                                          : Merge(model::DecodeCatalogue(text), module.catalogue);
        !good)
      return Fail(good.error().code, module.path + ": " + good.error().message);
  }
  return {};
}

}  // namespace

Result<Module> ReadModule(const std::string& path) {
  const auto file = ReadElf(path);
  const std::string remedy = "; build it with csnake-c++: csnake build -- CMD";
  if (!file)
    return Fail(file.error().code, file.error().message + (file.error().code == Code::kNothingToTest ? remedy : ""));
  if (!file->HasSection(kSection)) return Fail(Code::kNothingToTest, path + " has no instrumented site" + remedy);
  Module module{path, {}, {}};
  for (const ElfSection& section : file->sections) {
    if (section.name == ".dynstr" && NamesOldRuntime(section.bytes)) module.old_wrappers = true;
    if (section.name != kSection) continue;
    if (auto good = MergeTexts(section.bytes, module); !good) return std::unexpected(good.error());
  }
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
  const auto libraries = LoadedLibraries(program.path, program.library_folders);
  if (!libraries) return std::unexpected(libraries.error());
  for (const std::string& library : *libraries) {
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
  if (const auto elf = ReadElf(path); elf && !elf->build_id.empty())
    return fmt::format("{:02x}", fmt::join(std::as_bytes(std::span(elf->build_id)), ""));
  const auto file = MappedFile::Map(path);
  if (!file) return std::unexpected(file.error());
  return "xxh3-" + model::ToHex(XXH3_64bits(file->bytes().data(), file->bytes().size()));
}

}  // namespace csnake::store
