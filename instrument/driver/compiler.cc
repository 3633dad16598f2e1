#include "instrument/driver/compiler.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "instrument/driver/command_line.h"
#include "instrument/driver/compile_entry.h"
#include "instrument/driver/dialect.h"
#include "instrument/driver/process.h"
#include "instrument/driver/project_files.h"
#include "instrument/driver/recorder.h"
#include "instrument/driver/source_compilation.h"
#include "model/ids.h"

namespace csnake::instrument {
namespace {

namespace fs = std::filesystem;

int Complain(const std::string& what) {
  Say(what);
  return 2;
}

std::string ObjectFor(const CommandLine& command, const Source& source, const fs::path& scratch) {
  const std::string stem = Stem(command.arguments[source.index]);
  if (!command.compile_only) return (scratch / (std::to_string(source.index) + ".o")).string();
  const bool bitcode = std::ranges::find(command.arguments, "-emit-llvm") != command.arguments.end();
  return !command.output.empty() ? command.output : stem + (bitcode ? ".bc" : ".o");
}

// CSNAKE_DROP: options that the compiler does not know and that the build insists on, apart by spaces.
std::vector<std::string> WithoutDropped(std::vector<std::string> arguments) {
  std::istringstream dropped(Environment("CSNAKE_DROP"));
  for (std::string option; dropped >> option;) std::erase(arguments, option);
  return arguments;
}

// What the compiler does itself. ccache looks at preprocessed text to know what an object depends on, and our objects
// depend on more: on csnake.yml, and through their build record on every byte of their files, comments too. So under
// ccache the text ends with a hash of both, and with the name of csnake.yml, which then counts like an included file.
int PassThrough(const CommandLine& command, const TargetCompiler& compiler, const std::vector<std::string>& arguments) {
  const int code = Spawn(compiler.With(arguments));
  const bool preprocesses = std::ranges::find(command.arguments, "-E") != command.arguments.end();
  if (code != 0 || !preprocesses || command.output.empty() || Environment("CCACHE_DISABLE").empty()) return code;
  const auto project = ProjectFiles::Find(command.input);
  if (!project) return Complain(project.error().message);
  std::error_code ignored;
  const std::string text = fs::is_regular_file(command.output, ignored) ? ReadFile(command.output) : "";
  if (!text.starts_with("# ")) return 0;  // ccache asks for line markers; text without them is for the build itself.
  const uint64_t hash = model::Hash(ReadFile(project->file()), HashOfFilesRead(command.input, text));
  std::ofstream out(command.output, std::ios::app);
  out << "# 1 \"<" << model::ToHex(hash) << ">\" 1\n";
  if (!project->file().empty()) out << "# 1 \"" << project->file() << "\" 1\n";
  return 0;
}

// One runtime a process: a program has it in itself and shows it to its libraries; a library needs it as a library, for
// programs that do not. Neither takes anything from it when nothing in it has hooks.
int Link(const std::string& self, const TargetCompiler& compiler, const CommandLine& command,
         std::vector<std::string> arguments) {
  const auto dialect = AskDialect(compiler, {}, false, Scratch().path());
  if (dialect && dialect->other_machine) return Spawn(compiler.With(arguments));
  const Product product = command.links;
  const fs::path lib = fs::path(self).parent_path().parent_path() / "lib";
  const fs::path folder = fs::is_directory(lib / "csnake") ? lib / "csnake" : lib;  // Installed, or as it was built.
  const fs::path runtime = folder / (product == Product::kProgram ? "libcsnake_rt.a" : "libcsnake_rt.so");
  if (!fs::exists(runtime))
    return Complain("the runtime " + runtime.string() + " is missing: install CSnake again, or build it (./dev build)");
  if (product == Product::kProgram)
    arguments.insert(arguments.end(), {runtime.string(), "-Wl,--export-dynamic-symbol=csnake_*"});
  else
    arguments.insert(arguments.end(), {"-Wl,--push-state,--as-needed", runtime.string(), "-Wl,--pop-state"});
  if (const int code = Spawn(compiler.With(arguments)); code != 0) return code;
  const auto project = ProjectFiles::Find(command.input);
  RecordLink(ExpandResponseFiles(std::move(arguments)), project ? project->root() : "",
             command.output.empty() ? "a.out" : command.output);
  return 0;
}

}  // namespace

int RunCompiler(const std::string& self, const TargetCompiler& compiler, const std::vector<std::string>& given) {
  const std::vector<std::string> arguments = WithoutDropped(given);
  const CommandLine command = Parse(WithoutDropped(ExpandResponseFiles(arguments)), compiler.cxx);
  if (!command.left_alone.empty()) Say("note: compiled without sites: " + command.left_alone);
  if (command.sources.empty() && command.links == Product::kNothing) return PassThrough(command, compiler, arguments);
  const bool files_apart = std::ranges::find(arguments, "--") != arguments.end();  // Nothing can be added behind them.
  if (command.sources.empty()) return Link(self, compiler, command, files_apart ? command.arguments : arguments);

  const auto project = ProjectFiles::Find(command.arguments[command.sources[0].index]);
  if (!project) return Complain(project.error().message);
  if (!WriteCompileEntries(command, compiler.name())) return Complain("cannot write the file that -MJ names");
  const Scratch scratch;
  if (scratch.path().empty())
    Say("note: compiled without sites: there is no folder for temporary files; set TMPDIR to one");
  std::vector<std::string> objects;
  for (const Source& source : command.sources) {
    objects.push_back(ObjectFor(command, source, scratch.path()));
    SourceCompilation compilation(command, *project, compiler, scratch.path(), source, objects.back());
    if (const int code = compilation.Run(); code != 0) return code;
  }
  if (command.links == Product::kNothing)
    return command.compile_only ? 0 : Spawn(compiler.With(LinkArguments(command, objects)));
  return Link(self, compiler, command, LinkArguments(command, objects));
}

}  // namespace csnake::instrument
