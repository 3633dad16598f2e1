#include "instrument/driver/recorder.h"

#include <llvm/BinaryFormat/Magic.h>
#include <llvm/Object/Archive.h>
#include <llvm/Support/MemoryBuffer.h>
#include <llvm/Support/xxhash.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <set>

#include "instrument/driver/inclusions.h"
#include "instrument/driver/options.h"
#include "instrument/driver/process.h"
#include "instrument/driver/unity.h"
#include "instrument/rewrite/hooks_text.h"
#include "model/code/build_record.h"
#include "model/ids.h"
#include "model/records.h"

namespace csnake::instrument {
namespace {

namespace fs = std::filesystem;
using model::BuildRecord;

constexpr std::string_view kElf = "\177ELF";

uint64_t ContentHash(std::string_view bytes) { return llvm::xxh3_64bits(llvm::StringRef(bytes)); }

void Append(const BuildRecord& record, const std::string& file) {
  std::error_code ignored;
  std::string magic(kElf.size(), '\0');
  if (fs::is_regular_file(file, ignored)) std::ifstream(file).read(magic.data(), std::ssize(magic));
  if (magic == kElf) std::ofstream(file, std::ios::binary | std::ios::app) << model::Encode(record);
}

// A checkout in another place has the same options.
uint64_t HashWord(std::string word, const std::string& root, uint64_t hash) {
  for (size_t at = 0; root.size() > 1 && (at = word.find(root, at)) != std::string::npos;)
    word.replace(at, root.size(), ".");
  return model::Hash(word + '\0', hash);
}

// Warnings and colours change no code.
bool IsForMessages(std::string_view word) {
  const bool passed_on = word.starts_with("-Wp,") || word.starts_with("-Wa,") || word.starts_with("-Wl,");
  return (word.starts_with("-W") && !passed_on) || word.contains("diagnostics");
}

// Of a line marker that enters a file, `# 1 "name" 1`, the name; empty for any other line. Clang writes a byte that
// is no printable ASCII as three octal digits.
std::string EnteredFile(std::string_view line) {
  const size_t open = line.find('"'), close = line.rfind('"');
  if (!line.starts_with("# ") || open == close || !line.substr(close).starts_with("\" 1")) return "";
  std::string name;
  for (size_t i = open + 1; i < close; ++i) {
    if (line[i] != '\\') {
      name += line[i];
    } else if (const char next = line[++i]; next >= '0' && next <= '3' && i + 2 < close) {
      name += static_cast<char>((next - '0') * 64 + (line[i + 1] - '0') * 8 + (line[i + 2] - '0'));
      i += 2;
    } else {
      name += next == 'n' ? '\n' : next == 't' ? '\t' : next;
    }
  }
  return name;
}

std::vector<std::string> FilesRead(const std::string& source, std::string_view text) {
  std::vector<std::string> files = {source};
  std::set<std::string> seen = {source};
  for (size_t at = text.find("\n# "); at != std::string_view::npos; at = text.find("\n# ", at + 1)) {
    std::string file = EnteredFile(text.substr(at + 1, text.find('\n', at + 1) - at - 1));
    if (!file.empty() && !file.starts_with('<') && seen.insert(file).second) files.push_back(std::move(file));
  }
  return files;
}

// The links of a sandbox are gone after the compilation.
std::string LastingPath(const fs::path& file) {
  std::error_code ignored;
  const bool link = file.is_relative() && fs::is_symlink(file, ignored);
  return (link ? fs::canonical(file, ignored) : fs::absolute(file).lexically_normal()).string();
}

class LinkReader {
 public:
  LinkReader(const std::vector<std::string>& words, const std::string& root) {
    record_.place = model::Hash(root);
    for (size_t i = 0; i < words.size(); ++i) {
      const std::string& word = words[i];
      if (!word.starts_with('-')) {
        AddFile(word);
      } else if (TakesValue(word) && i + 1 < words.size()) {
        AddOption(word + (word.size() > 2 ? "," : "") + words[i + 1], root);
        ++i;
      } else {
        AddOption(word, root);
      }
    }
    for (const std::string& library : libraries_) AddLibrary(library);
  }

  const BuildRecord& record() const { return record_; }
  const std::vector<std::string>& shared() const { return shared_; }

 private:
  // `option` is joined with its value.
  void AddOption(const std::string& option, const std::string& root) {
    if (IsForWholeCommand(option) || IsForDependencies(option) || IsForMessages(option)) return;
    record_.link_options = HashWord(option, root, record_.link_options);
    for (const std::string_view part : model::Split(option, ',')) {
      static_ |= part.ends_with("static");
      if (part.starts_with("-L"))
        folders_.emplace_back(part.substr(2));
      else if (part.starts_with("-l"))
        libraries_.emplace_back(part.substr(2));
      else if (part.ends_with(".a") || part.ends_with(".o"))
        AddFile(std::string(part));
      else if (part.starts_with('@'))
        AddLinkerWords(ExpandResponseFiles({std::string(part)}), root);
    }
  }

  // Of a response file that only the linker reads: -Wl,@file.
  void AddLinkerWords(const std::vector<std::string>& words, const std::string& root) {
    for (const std::string& word : words)
      if (!word.starts_with('@')) AddOption("-Wl," + word, root);
  }

  // A shared library is no part of the program; it is checked where the loader finds it.
  void AddLibrary(const std::string& name) {
    std::vector<std::string> folders = folders_;
    const std::string usual =
        Environment("LIBRARY_PATH") +
        ":/usr/local/lib:/usr/lib/x86_64-linux-gnu:/usr/lib/aarch64-linux-gnu:/usr/lib64:/usr/lib";
    for (const std::string_view folder : model::Split(usual, ':'))
      if (!folder.empty()) folders.emplace_back(folder);
    std::error_code ignored;
    for (const std::string& folder : folders) {
      const fs::path archive = fs::path(folder) / (name.starts_with(':') ? name.substr(1) : "lib" + name + ".a");
      const fs::path shared = fs::path(folder) / ("lib" + name + ".so");
      if (!static_ && fs::exists(shared, ignored)) return shared_.push_back(shared.string());
      if (fs::exists(archive, ignored)) return AddFile(archive.string());
    }
  }

  void AddFile(const std::string& path) {
    std::error_code ignored;
    if (!fs::is_regular_file(path, ignored) || !seen_.insert(fs::weakly_canonical(path, ignored)).second) return;
    const auto file = llvm::MemoryBuffer::getFile(path, /*IsText=*/false, /*RequiresNullTerminator=*/false);
    if (!file) return;
    const std::string name = fs::path(path).filename().string();
    const llvm::file_magic magic = llvm::identify_magic((*file)->getBuffer());
    if (magic == llvm::file_magic::elf_shared_object) return shared_.push_back(path);
    if (magic != llvm::file_magic::archive || !AddMembers(name, **file)) AddCode(name, (*file)->getBuffer());
  }

  // Returns whether all members could be read.
  bool AddMembers(const std::string& name, const llvm::MemoryBuffer& file) {
    auto archive = llvm::expectedToStdOptional(llvm::object::Archive::create(file.getMemBufferRef()));
    if (!archive) return false;
    llvm::Error error = llvm::Error::success();
    bool whole = true;
    for (const llvm::object::Archive::Child& member : (*archive)->children(error)) {
      const auto bytes = llvm::expectedToStdOptional(member.getBuffer());
      if (bytes) AddCode(name, *bytes);
      whole = whole && bytes.has_value();
    }
    return !llvm::errorToBool(std::move(error)) && whole;
  }

  void AddCode(const std::string& name, std::string_view bytes) {
    if (const auto recorded = model::DecodeBuildRecord(bytes))
      record_.Merge(*recorded);
    else
      record_.foreign[name] += ContentHash(bytes);
  }

  BuildRecord record_;
  std::vector<std::string> folders_, libraries_, shared_;
  std::set<fs::path> seen_;
  bool static_ = false;  // Some libraries are linked statically though they have a shared form.
};

}  // namespace

void RecordUnit(const CommandLine& command, const ProjectFiles& project, const std::string& compiler,
                const std::string& source, std::string_view text, const std::string& object) {
  BuildRecord::Unit unit{.options = model::Hash(compiler, model::HashMix(ContentHash(kHooksCxx), project.Digest()))};
  for (const std::string& word : CheckArguments(command))
    if (!IsForMessages(word)) unit.options = HashWord(word, project.root(), unit.options);
  BuildRecord record;
  const bool own_unit = project.Included(source);
  const bool has_own = project.Included(DecidingFile(source, command.arguments, project));
  for (const std::string& file : FilesRead(source, text)) {
    std::error_code ignored;
    if (!fs::is_regular_file(file, ignored)) continue;
    const std::optional<std::string> own = project.Relative(file);
    if (own) unit.headers = HashWord(*own, project.root(), unit.headers);
    // A unity build may put tests into one unit with the code that they test.
    const bool product = own_unit || (has_own && (project.Included(file) || !IsSourceName(file)));
    record.files[own ? *own : LastingPath(file)] = {.content = ContentHash(ReadFile(file)), .product = product};
  }
  record.units[project.Relative(source).value_or(source)] = unit;
  Append(record, object);
}

uint64_t HashOfFilesRead(const std::string& source, std::string_view text) {
  uint64_t hash = 0;
  for (const std::string& file : FilesRead(source, text))
    if (std::error_code ignored; fs::is_regular_file(file, ignored))
      hash = model::HashMix(hash, ContentHash(ReadFile(file)));
  return hash;
}

void RecordLink(const std::vector<std::string>& words, const std::string& root, const std::string& output) {
  const LinkReader reader(words, root);
  if (!reader.record().units.empty()) Append(reader.record(), output);
}

std::vector<std::string> SharedInputs(const std::vector<std::string>& words) { return LinkReader(words, "").shared(); }

}  // namespace csnake::instrument
