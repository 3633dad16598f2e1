#include "instrument/driver/target_compiler.h"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <iterator>
#include <sstream>

#include "instrument/driver/process.h"
#include "model/records.h"

namespace csnake::instrument {
namespace {

namespace fs = std::filesystem;

std::string NameOf(const std::string& path) { return fs::path(path).filename().string(); }

bool IsCxxName(const std::string& path) {
  const std::string name = NameOf(path);
  return name.contains("++") || name.contains("cxx") || name.ends_with("CC");
}

// Empty when the file is no program.
std::string Resolved(const fs::path& file) {
  std::error_code error;
  if (access(file.c_str(), X_OK) != 0 || !fs::is_regular_file(file, error)) return "";
  return fs::canonical(file, error).string();
}

std::vector<std::string> PathFolders() {
  const std::string path = std::getenv("PATH") != nullptr ? Environment("PATH") : "/bin:/usr/bin";
  std::vector<std::string> folders;
  for (const std::string_view folder : model::Split(path, ':')) folders.emplace_back(folder);
  return folders;
}

// Moves the folders in which `name` is the wrapper to the end of the PATH, where their other programs are still found.
void LookBehindWrapper(const std::string& self, const std::string& name) {
  std::string others;
  std::string ours;
  for (const std::string& folder : PathFolders())
    (Resolved(fs::path(folder) / name) == self ? ours : others) += ":" + folder;
  if (!ours.empty()) setenv("PATH", (others + ours).substr(1).c_str(), 1);
}

// Inputs have endings such as .c, .o or .so.1. A compiler has none, a version, or that of a script.
bool NamesProgram(const std::string& word) {
  if (word.empty() || word.starts_with('-') || word.starts_with('@') || NameOf(word).contains(".so.")) return false;
  const std::string ending = fs::path(word).extension().string();
  const bool versioned = ending.size() > 1 && ending[1] >= '0' && ending[1] <= '9';
  if (!ending.empty() && !versioned && ending != ".sh" && ending != ".py") return false;
  std::error_code error;
  return !FindProgram(word).empty() || !fs::exists(word, error);
}

class Chooser {
 public:
  Chooser(std::string self, const std::string& called) : self_(std::move(self)) {
    compiler_.cxx = IsCxxName(called);
    AddLink(called);
  }

  // Takes the programs from the front of `words`.
  void AddPrograms(std::vector<std::string>& words) {
    // Behind a compiler, a name that is no program is a missing input, of which the compiler tells.
    while (!words.empty() && NamesProgram(words.front()) && (empty() || !FindProgram(words.front()).empty())) {
      Add(words.front());
      words.erase(words.begin());
    }
  }

  void AddVariable(std::vector<std::string>& arguments) {
    std::string named = Environment(compiler_.cxx ? "CSNAKE_CXX" : "CSNAKE_CC");
    if (named.empty()) named = Environment(compiler_.cxx ? "CSNAKE_CLANGXX" : "CSNAKE_CLANG");
    if (!FindProgram(named).empty()) return Add(named);  // Its path may hold spaces.
    std::istringstream in(named);
    std::vector<std::string> words(std::istream_iterator<std::string>(in), {});
    if (words.empty()) return;
    Add(words.front());
    words.erase(words.begin());
    AddPrograms(words);
    arguments.insert(arguments.begin(), words.begin(), words.end());
  }

  void Add(const std::string& program) {
    if (FindProgram(program) == self_) return AddLink(program);
    compiler_.words.push_back(program);
    LookBehindWrapper(self_, NameOf(program));
  }

  bool empty() const { return compiler_.words.empty(); }
  TargetCompiler& compiler() { return compiler_; }

 private:
  // A link to the wrapper stands for the other program of its name, if there is one.
  void AddLink(const std::string& link) {
    const std::string name = NameOf(link);
    compiler_.cxx |= IsCxxName(name);
    if (name.starts_with("csnake-")) return;
    LookBehindWrapper(self_, name);
    if (const std::string found = FindProgram(name); !found.empty() && found != self_) compiler_.words.push_back(name);
  }

  std::string self_;
  TargetCompiler compiler_;
};

}  // namespace

std::vector<std::string> TargetCompiler::With(const std::vector<std::string>& arguments) const {
  std::vector<std::string> command = words;
  command.insert(command.end(), arguments.begin(), arguments.end());
  return command;
}

std::string FindProgram(const std::string& name) {
  if (name.contains('/')) return Resolved(name);
  for (const std::string& folder : PathFolders())
    if (std::string found = Resolved(fs::path(folder) / name); !found.empty()) return found;
  return "";
}

model::Result<TargetCompiler> ChooseCompiler(const std::string& self, const std::string& called,
                                             std::vector<std::string>& arguments) {
  // A script such as mpicc starts a compiler of its own, which must not hook the text again.
  for (const char* name : {"cc", "gcc", "clang-22", "clang"}) LookBehindWrapper(self, name);
  Chooser chooser(self, called);
  TargetCompiler& compiler = chooser.compiler();
  if (chooser.empty()) chooser.AddPrograms(arguments);
  if (!chooser.empty()) compiler.cxx = IsCxxName(compiler.name());
  if (chooser.empty()) chooser.AddVariable(arguments);
  const std::string usual = compiler.cxx ? "clang++-22" : "clang-22";
  if (chooser.empty()) chooser.Add(usual);
  if (chooser.empty()) compiler.words = {usual};
  for (const std::string& program : compiler.words)
    if (const std::string found = FindProgram(program); found.empty() || found == self)
      return model::Fail(model::Code::kUnavailable,
                         "cannot start " + program + ": there is no such compiler. Install " +
                             (program == usual ? "clang-22" : "it") +
                             ", or name another one, as in `csnake-cc gcc ...` or in CSNAKE_CC and CSNAKE_CXX");
  return std::move(compiler);
}

}  // namespace csnake::instrument
