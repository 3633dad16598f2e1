#include "runner/examine/symbols.h"

#include <dwarf.h>
#include <elfutils/libdwfl.h>
#include <gelf.h>
#include <libiberty/demangle.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <set>
#include <string_view>
#include <utility>

#include "runner/examine/go_names.h"
#include "runner/shell.h"

namespace csnake::runner {
namespace {

using model::Frame;

std::string FileNameOf(const std::string& path) { return std::filesystem::path(path).filename(); }

bool BeginsWithAny(std::string_view text, std::initializer_list<std::string_view> beginnings) {
  return std::ranges::any_of(beginnings, [&](std::string_view one) { return text.starts_with(one); });
}

// Without its parameters, and without the suffixes that optimisers add. Rust's older names look like those of C++, so
// Rust comes first.
std::string Demangled(std::string symbol) {
  for (const char* suffix : {"@", ".part.", ".isra.", ".constprop.", ".cold", ".lto_priv.", ".llvm."})
    symbol.resize(std::min(symbol.size(), symbol.find(suffix)));
  for (const auto demangle : {rust_demangle, cplus_demangle_v3})
    if (const std::unique_ptr<char, decltype(&std::free)> name(demangle(symbol.c_str(), DMGL_NO_OPTS), std::free); name)
      return name.get();
  return symbol;
}

std::string NameOfScope(Dwarf_Die* scope) {
  Dwarf_Attribute attribute;
  const char* const linkage = dwarf_formstring(dwarf_attr_integrate(scope, DW_AT_linkage_name, &attribute));
  const char* const name = linkage != nullptr ? linkage : dwarf_diename(scope);
  return name != nullptr ? Demangled(name) : "";
}

// The place from which an inlined function is called.
void MoveToCaller(Dwarf_Die* unit, Dwarf_Die* inlined, Frame& frame) {
  Dwarf_Attribute attribute;
  Dwarf_Word file = 0, line = 0;
  Dwarf_Files* files = nullptr;
  const bool is_known = dwarf_formudata(dwarf_attr(inlined, DW_AT_call_file, &attribute), &file) == 0 &&
                        dwarf_formudata(dwarf_attr(inlined, DW_AT_call_line, &attribute), &line) == 0 &&
                        dwarf_getsrcfiles(unit, &files, nullptr) == 0;
  const char* const name = is_known ? dwarf_filesrc(files, file, nullptr, nullptr) : nullptr;
  frame.file = name != nullptr ? name : "";
  frame.line = static_cast<int>(line);
}

// The functions around an address below `scope`, the outermost first.
void AddScopes(Dwarf_Die* scope, Dwarf_Addr address, std::vector<Dwarf_Die>& functions) {
  Dwarf_Die child;
  for (int more = dwarf_child(scope, &child); more == 0; more = dwarf_siblingof(&child, &child)) {
    const int tag = dwarf_tag(&child);
    const bool has_address = dwarf_haspc(&child, address) > 0;
    if (has_address && (tag == DW_TAG_subprogram || tag == DW_TAG_inlined_subroutine)) functions.push_back(child);
    if (has_address || tag == DW_TAG_namespace) AddScopes(&child, address, functions);
    if (has_address) return;
  }
}

bool IsOfCSnakeOrLanguage(const Frame& frame) {
  // A method of a trait in Rust is "<&TYPE as TRAIT>::NAME".
  const std::string function =
      frame.function.substr(std::min(frame.function.find_first_not_of("<&"), frame.function.size()));
  return BeginsWithAny(frame.module, {"libcsnake_", "libc.so", "libc-", "ld-linux", "libpthread", "libstdc++", "libc++",
                                      "libgcc_s", "[vdso"}) ||
         BeginsWithAny(function, {"csnake_", "__csnake", "std::", "core::", "alloc::", "__rust", "runtime.", "runtime/",
                                  "syscall.", "internal/", "os.", "io.", "bufio.", "fmt.", "log.", "log/", "sync."}) ||
         frame.function == "_start" || frame.file.contains("/instrument/hooks/") || frame.file.starts_with("/rustc/") ||
         frame.file.contains("/include/c++/") || frame.file.contains("/bits/");
}

}  // namespace

class Symbols::Module {
 public:
  explicit Module(const std::string& path) : name_(FileNameOf(path)), session_(dwfl_begin(&kCallbacks), dwfl_end) {
    if (!session_) return;
    module_ = dwfl_report_elf(session_.get(), path.c_str(), path.c_str(), -1, 0, true);
    dwfl_report_end(session_.get(), nullptr, nullptr);
    if (module_ != nullptr) FindGoTable();
  }

  // The innermost call comes first.
  const model::Stack& At(uint64_t offset) {
    const auto [known, is_new] = frames_.try_emplace(offset);
    if (is_new) known->second = LookUp(offset);
    return known->second;
  }

 private:
  // The standard search would ask a debuginfod server.
  static constexpr Dwfl_Callbacks kCallbacks = {.find_elf = nullptr,
                                                .find_debuginfo = dwfl_build_id_find_debuginfo,
                                                .section_address = nullptr,
                                                .debuginfo_path = nullptr};

  void FindGoTable() {
    Dwarf_Addr bias = 0;
    Elf* const elf = dwfl_module_getelf(module_, &bias);
    size_t names = 0;
    if (elf == nullptr || elf_getshdrstrndx(elf, &names) != 0) return;
    for (Elf_Scn* section = elf_nextscn(elf, nullptr); section != nullptr; section = elf_nextscn(elf, section)) {
      GElf_Shdr header;
      const char* const name = gelf_getshdr(section, &header) ? elf_strptr(elf, names, header.sh_name) : nullptr;
      if (name == nullptr) continue;
      if (std::string_view(name) == ".text") go_code_ = header.sh_addr;
      if (const Elf_Data* data =
              std::string_view(name).ends_with(".gopclntab") ? elf_rawdata(section, nullptr) : nullptr)
        if (data->d_buf != nullptr) go_table_ = {static_cast<const char*>(data->d_buf), data->d_size};
    }
    // With cgo, code in C comes first, and the table's header tells where that of Go begins.
    constexpr size_t kCodeAt = 24;
    uint64_t begin = 0;
    if (go_table_.size() >= kCodeAt + sizeof begin)
      go_table_.copy(reinterpret_cast<char*>(&begin), sizeof begin, kCodeAt);
    if (begin != 0) go_code_ = begin;
  }

  std::string SymbolAt(uint64_t offset) const {
    GElf_Off within = 0;
    GElf_Sym symbol;
    const char* const name = dwfl_module_addrinfo(module_, offset, &within, &symbol, nullptr, nullptr, nullptr);
    if (name != nullptr && within < symbol.st_size) return Demangled(name);
    return std::string(GoFunctionAt(go_table_, offset - go_code_));
  }

  // Clang writes no index of address ranges, so the units are asked one by one.
  Dwarf_Die* UnitAt(uint64_t offset, Dwarf_Addr& bias) const {
    Dwarf_Die* unit = dwfl_module_nextcu(module_, nullptr, &bias);
    while (unit != nullptr && dwarf_haspc(unit, offset - bias) <= 0) unit = dwfl_module_nextcu(module_, unit, &bias);
    return unit;
  }

  model::Stack LookUp(uint64_t offset) const {
    Frame frame{.module = name_, .offset = offset};
    if (module_ == nullptr) return {frame};
    model::Stack stack;
    Dwarf_Addr bias = 0;
    std::vector<Dwarf_Die> functions;
    if (Dwarf_Die* const unit = UnitAt(offset, bias)) {
      Dwarf_Line* const line = dwarf_getsrc_die(unit, offset - bias);
      if (const char* file = line != nullptr ? dwarf_linesrc(line, nullptr, nullptr) : nullptr) {
        frame.file = file;
        dwarf_lineno(line, &frame.line);
      }
      AddScopes(unit, offset - bias, functions);
      for (; functions.size() > 1; functions.pop_back()) {
        frame.function = NameOfScope(&functions.back());
        stack.push_back(frame);
        MoveToCaller(unit, &functions.back(), frame);
      }
      stack.push_back(frame);
      MakeAbsolute(unit, stack);
    } else {
      stack.push_back(frame);
    }
    stack.back().function = SymbolAt(offset);
    return stack;
  }

  static void MakeAbsolute(Dwarf_Die* unit, model::Stack& stack) {
    Dwarf_Attribute attribute;
    const char* const folder = dwarf_formstring(dwarf_attr(unit, DW_AT_comp_dir, &attribute));
    for (Frame& frame : stack)
      if (folder != nullptr && folder[0] == '/' && !frame.file.empty())
        frame.file = (std::filesystem::path(folder) / frame.file).lexically_normal();
  }

  std::string name_;
  std::unique_ptr<Dwfl, decltype(&dwfl_end)> session_;
  Dwfl_Module* module_ = nullptr;
  std::string_view go_table_;
  uint64_t go_code_ = 0;
  std::map<uint64_t, model::Stack> frames_;
};

std::string RuntimeOf(const std::string& path) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 15> kRuntimes = {{{"python", "Python"},
                                                                                        {"libpython", "Python"},
                                                                                        {"pypy", "Python"},
                                                                                        {"libjvm.", "Java"},
                                                                                        {"libjava.", "Java"},
                                                                                        {"libnio.", "Java"},
                                                                                        {"libjli.", "Java"},
                                                                                        {"php", "PHP"},
                                                                                        {"perl", "Perl"},
                                                                                        {"libruby", "Ruby"},
                                                                                        {"libnode.", "Node.js"},
                                                                                        {"beam.", "Erlang"},
                                                                                        {"libcoreclr.", ".NET"},
                                                                                        {"libSystem.Native.", ".NET"},
                                                                                        {"libnet.so", "Java"}}};
  const std::string name = FileNameOf(path);
  if (name == "node") return "Node.js";
  if (name == "bash" || name == "dash") return "the shell";
  const auto* const found =
      std::ranges::find_if(kRuntimes, [&](const auto& one) { return name.starts_with(one.first); });
  return found == kRuntimes.end() ? "" : std::string(found->second);
}

Symbols::Symbols() = default;
Symbols::~Symbols() = default;

model::ThreadSample Symbols::Name(std::span<const CodeAddress> addresses) {
  model::ThreadSample sample;
  for (const CodeAddress& address : addresses) {
    std::unique_ptr<Module>& module = modules_[address.path];
    if (!module) module = std::make_unique<Module>(address.path);
    for (const Frame& frame : module->At(address.offset)) {
      if (!IsOfCSnakeOrLanguage(frame))
        sample.stack.push_back(frame);
      else if (sample.stack.empty() && frame.module.starts_with("libc") && !frame.function.empty())
        sample.call = frame.function.substr(std::min(frame.function.find_first_not_of('_'), frame.function.size()));
    }
  }
  return sample;
}

std::map<std::string, std::string> Symbols::Paths() const {
  std::map<std::string, std::string> paths;
  for (const auto& [path, module] : modules_) paths[FileNameOf(path)] = path;
  return paths;
}

std::vector<std::string> DebugPackagesOf(const std::vector<std::string>& paths) {
  if (paths.empty()) return {};
  // Packages own their files under /usr or without it, whatever the loader has made of that.
  std::vector<std::string> words = {"dpkg-query", "--search", "--"};
  for (const std::string& path : paths)
    words.append_range(std::array{path, path.starts_with("/usr/") ? path.substr(4) : "/usr" + path});
  // NOLINTNEXTLINE(bugprone-command-processor): each word is quoted.
  const std::unique_ptr<FILE, int (*)(FILE*)> answer(popen((ShellWords(words) + " 2>/dev/null").c_str(), "re"), pclose);
  std::set<std::string> packages;
  for (std::array<char, 4096> line{}; answer && fgets(line.data(), line.size(), answer.get()) != nullptr;)
    if (const std::string_view text = line.data(); !text.starts_with("diversion "))
      packages.insert(std::string(text.substr(0, text.find_first_of(":,"))) + "-dbgsym");
  return {packages.begin(), packages.end()};
}

}  // namespace csnake::runner
