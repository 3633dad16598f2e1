#include "instrument/driver/journal.h"

#include <fcntl.h>
#include <llvm/Object/ObjectFile.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <tuple>

#include "instrument/driver/inclusions.h"
#include "instrument/driver/process.h"
#include "instrument/driver/project_files.h"
#include "instrument/driver/recorder.h"
#include "instrument/driver/unity.h"
#include "model/code/build_journal.h"

namespace csnake::instrument {
namespace {

namespace fs = std::filesystem;
using model::BuildStep;

std::string ProductOf(const CommandLine& command) { return command.output.empty() ? "a.out" : command.output; }

// The names of the sites stand in the symbol table of an object, also of one for link-time optimisation.
bool ObjectHasSites(const std::string& path) {
  std::error_code ignored;
  return fs::is_regular_file(path, ignored) && ReadFile(path).contains("csnake_s_");
}

// A linked file may be stripped, but it keeps its sections.
bool LinkedHasSites(const std::string& path) {
  const auto file = llvm::expectedToStdOptional(llvm::object::ObjectFile::createObjectFile(path));
  if (!file) return false;
  for (const llvm::object::SectionRef& section : file->getBinary()->sections())
    if (llvm::expectedToStdOptional(section.getName()) == "csnake_sites") return true;
  return false;
}

bool LinkHasSites(const CommandLine& command) {
  return LinkedHasSites(ProductOf(command)) || std::ranges::any_of(SharedInputs(command.arguments), LinkedHasSites);
}

// CMake and Meson run their checks inside the folder that gives them away.
bool IsCheck(const CommandLine& command) {
  std::error_code ignored;
  return command.output == "/dev/null" || IsProbe(fs::current_path(ignored).string() + "/") ||
         std::ranges::any_of(command.arguments, [](const std::string& word) { return IsProbe(word); });
}

std::string Line(BuildStep step, std::string path = "") {
  std::ranges::replace(path, '\n', '?');
  return static_cast<char>(step) + path + "\n";
}

std::string SourceLines(const CommandLine& command) {
  if (command.sources.empty())  // The compiler alone had it.
    return command.compile_only && IsSourceName(command.input) ? Line(BuildStep::kBareSource, command.input) : "";
  const auto project = ProjectFiles::Find(command.arguments[command.sources[0].index]);
  if (!project) return "";
  std::string lines;
  for (const Source& source : command.sources) {
    const std::string& path = command.arguments[source.index];
    const std::string file = DecidingFile(path, command.arguments, *project);
    const std::string object = command.compile_only && command.output.empty() ? Stem(path) + ".o" : ProductOf(command);
    const BuildStep step = !project->Included(file) ? BuildStep::kOtherSource
                           : ObjectHasSites(object) ? BuildStep::kHookedSource
                                                    : BuildStep::kBareSource;
    lines += Line(step, project->Relative(file).value_or(file));
  }
  return lines;
}

std::string Lines(const CommandLine& command, int code) {
  if (IsCheck(command)) return Line(BuildStep::kProbe);
  if (code != 0) return Line(BuildStep::kFailed);
  std::string lines = SourceLines(command);
  if (command.links != Product::kNothing)
    lines += Line(LinkHasSites(command) ? BuildStep::kHookedLink : BuildStep::kBareLink, ProductOf(command));
  return lines.empty() ? Line(BuildStep::kQuery) : lines;
}

// Scripts that configure by hand compile and link a source of their own at once, and some take any message for a "no".
// A source that csnake.yml knows nothing of, or takes as it is, is no reason for a note.
bool MayBeCheck(const CommandLine& command, const ProjectFiles& project) {
  if (command.sources.empty()) return IsSourceName(command.input);
  return std::ranges::all_of(command.sources, [&](const Source& source) {
    const std::string& path = command.arguments[source.index];
    return !project.Relative(path) || project.Included(path) || project.Excluded(path);
  });
}

void NoteBareProgram(const CommandLine& command) {
  if (command.links != Product::kProgram || IsCheck(command) || LinkHasSites(command)) return;
  const auto project = ProjectFiles::Find(command.input);
  if (!project || project->file().empty() || MayBeCheck(command, *project)) return;
  Say("note: " + ProductOf(command) + " has no sites. If it should, check project.include in " + project->file() +
      ", and build it from clean");
}

}  // namespace

void TellOutcome(const CommandLine& command, int code) {
  // It is not created: a build server may outlive the `csnake build` that started it.
  const int journal = open(Environment(model::kJournalVariable).c_str(), O_WRONLY | O_APPEND | O_CLOEXEC);
  if (journal < 0) return code == 0 ? NoteBareProgram(command) : void();
  const std::string lines = Lines(command, code);
  std::ignore = write(journal, lines.data(), lines.size());  // One write, so that parallel calls do not mix.
  close(journal);
}

}  // namespace csnake::instrument
