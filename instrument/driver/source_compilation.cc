#include "instrument/driver/source_compilation.h"

#include <algorithm>
#include <cstdio>
#include <fstream>
#include <set>
#include <utility>

#include "instrument/driver/one_parse.h"
#include "instrument/driver/options.h"
#include "instrument/driver/precompiled.h"
#include "instrument/driver/precompiled_origin.h"
#include "instrument/driver/process.h"
#include "instrument/driver/recorder.h"
#include "instrument/driver/unity.h"
#include "instrument/rewrite/diagnostics.h"
#include "instrument/rewrite/gcc_text.h"
#include "instrument/rewrite/harness.h"
#include "instrument/rewrite/hooks_text.h"
#include "instrument/rewrite/line_repair.h"
#include "instrument/rewrite/open_mp.h"
#include "instrument/sites/library_table.h"
#include "model/code/unhooked.h"

namespace csnake::instrument {
namespace {

namespace fs = std::filesystem;

constexpr int kRoundsMax = 6;  // Of leaving out functions: an error may hide others.

// For a look at what was compiled: CSNAKE_KEEP names a directory.
void Keep(const fs::path& text, std::string name) {
  const std::string directory = Environment("CSNAKE_KEEP");
  if (directory.empty()) return;
  for (char& c : name)
    if (c == '/') c = '_';
  std::error_code ignored;
  fs::create_directories(directory, ignored);
  fs::copy_file(text, fs::path(directory) / (name + text.extension().string()), fs::copy_options::overwrite_existing,
                ignored);
}

bool GetsBodyHooks(const std::string& text) { return HasTestBodies(text) && !TestBodyEdits(text).empty(); }

bool MayHaveOpenMp(const std::vector<std::string>& arguments, const std::string& text) {
  return std::ranges::any_of(arguments, [](const std::string& word) { return word.starts_with("-fopenmp"); }) &&
         text.contains("#pragma omp");
}

void NoteOpenMp(const model::Catalogue& catalogue) {
  std::set<std::pair<std::string, int>> loops;
  for (const auto& [id, site] : catalogue.sites)
    if (site.excluded == kUnderOpenMp) loops.emplace(site.file, site.line);
  for (const auto& [file, line] : loops)
    Say("note: the loop at " + file + ":" + std::to_string(line) + " is no site: " + kUnderOpenMp);
}

// Of the functions with hooks, those in which the place lies.
std::vector<size_t> FunctionsAt(const std::vector<FunctionPlace>& functions, const CompilerError::Place& place) {
  std::vector<size_t> numbers;
  for (size_t i = 0; i < functions.size(); ++i) {
    const FunctionPlace& f = functions[i];
    if (f.hooked && f.file == place.file && place.line >= f.first_line && place.line <= f.last_line)
      numbers.push_back(i);
  }
  return numbers;
}

// GCC reads the header's text whenever it only preprocesses, and JoinLines() does the work of the overlay.
std::vector<std::string> WithoutClangForms(std::vector<std::string> arguments) {
  std::erase(arguments, "-Xclang");
  if (const auto overlay = std::ranges::find(arguments, "-ivfsoverlay"); arguments.end() - overlay >= 2)
    arguments.erase(overlay, overlay + 2);
  return arguments;
}

// GCC translates its messages, and these are for us to read.
int SpawnInEnglish(std::vector<std::string> command, const std::string& errors) {
  const std::string language = Environment("LANGUAGE");
  setenv("LANGUAGE", "en", 1);
  const int code = Spawn(std::move(command), errors);
  setenv("LANGUAGE", language.c_str(), 1);  // Empty is as good as unset.
  return code;
}

// Options of GCC are the likeliest reason why a build that works elsewhere does not here.
void ExplainOptions(std::string_view messages) {
  constexpr std::string_view kUnknown = "unknown argument: '";
  std::string options;
  for (size_t at = messages.find(kUnknown); at != std::string_view::npos; at = messages.find(kUnknown, at + 1)) {
    const size_t begin = at + kUnknown.size();
    options += (options.empty() ? "" : " ") + std::string(messages.substr(begin, messages.find('\'', begin) - begin));
  }
  if (!options.empty())
    Say("note: clang does not know what only GCC does; CSNAKE_CC=gcc and CSNAKE_CXX=g++ in the environment "
        "compile with GCC, and CSNAKE_DROP=\"" +
        options + "\" leaves it out");
}

}  // namespace

SourceCompilation::SourceCompilation(const CommandLine& command, const ProjectFiles& project,
                                     const TargetCompiler& compiler, fs::path scratch, const Source& source,
                                     std::string object)
    : command_(command),
      project_(project),
      compiler_(compiler),
      scratch_(std::move(scratch)),
      source_(source),
      path_(command.arguments[source.index]),
      deciding_(DecidingFile(path_, command.arguments, project)),
      name_(project.Relative(path_).value_or(path_)),
      object_(std::move(object)) {}

int SourceCompilation::Run() {
  const bool left_alone = !project_.Relative(deciding_) || project_.Excluded(deciding_) || scratch_.empty() ||
                          (!project_.Included(deciding_) && !IsCxx(source_.language));  // Test frameworks are C++.
  if (left_alone && IsWholeCommand()) return Plain();
  const auto dialect = AskDialect(compiler_, DialectArguments(command_), IsCxx(source_.language), scratch_);
  dialect_ = dialect.value_or(Dialect{.family = Family::kUnknown});
  if (left_alone) return Plain();
  if (!dialect) return PlainWithReason(compiler_.name() + " does not answer -E -dM as GCC and Clang do");
  if (dialect_.other_machine)
    return PlainWithReason("it is for another kind of machine, for which there is no runtime");
  const std::optional<std::string> preprocessed = Preprocess();
  if (!preprocessed) {
    const std::string messages = ReadFile(scratch_ / "errors");
    const int code = PlainWithReason("it cannot be preprocessed without its precompiled header");
    if (code != 0) ExplainOptions(messages);
    return code;
  }
  const int code = Compile(Repaired(*preprocessed));
  if (code == 0) RecordUnit(command_, project_, compiler_.name() + dialect_.identity, path_, *preprocessed, object_);
  return code;
}

int SourceCompilation::Compile(const std::string& text) {
  if (AsksForColumns(text)) columns_ = Columns(text, dialect_.family != Family::kGcc);
  if (CompileHooked(text)) {
    if (const int code = ShowDiagnostics(); code != 0) return code;
    if (!remark_.empty()) return Report("it has none " + remark_);
    return left_out_.empty() ? 0 : Report(std::to_string(left_out_.size()) + " of its functions cannot have hooks");
  }
  return reason_.empty() ? Plain() : CompileWithReason(text);
}

int SourceCompilation::Plain() const {
  std::vector<std::string> command;
  if (IsWholeCommand()) {
    command.insert(command.end(), command_.arguments.begin(), command_.arguments.end());
  } else {
    for (std::string& word : OneSource(PlainArguments(command_, source_))) command.push_back(std::move(word));
    for (std::string& word : ObjectArguments()) command.push_back(std::move(word));
  }
  return Spawn(compiler_.With(command));
}

int SourceCompilation::PlainWithReason(const std::string& reason) {
  if (const int code = Plain(); code != 0) return code;
  // Once more, because the header with the record must not stand in the dependency file. If the compiler does not take
  // it, the first object is put back.
  const fs::path record = scratch_ / "reason.h";
  const fs::path first = scratch_ / "first.o";
  std::ofstream(record) << WithReason("", name_, reason);
  std::vector<std::string> command = OneSource(CheckArguments(command_));
  command.insert(command.end(), {"-w", "-include", record.string()});
  for (std::string& word : ObjectArguments()) command.push_back(std::move(word));
  std::error_code error;
  if (fs::copy_file(object_, first, fs::copy_options::overwrite_existing, error) &&
      Spawn(compiler_.With(command), "/dev/null") != 0 &&
      !fs::copy_file(first, object_, fs::copy_options::overwrite_existing, error))
    return Plain();
  return Report(reason);
}

std::vector<std::string> SourceCompilation::OneSource(std::vector<std::string> arguments) const {
  static constexpr const char* kNames[] = {"c", "c++", "cpp-output", "c++-cpp-output"};
  if (dialect_.IsClang()) arguments.emplace_back("-Qunused-arguments");
  arguments.insert(arguments.end(), {"-x", kNames[static_cast<size_t>(source_.language)], path_});
  return arguments;
}

// Files beside the object (.dwo, .gcno) are named after the program when the command links it at once.
std::vector<std::string> SourceCompilation::ObjectArguments() const {
  std::vector<std::string> arguments = {"-c", "-o", object_};
  const bool gcc = dialect_.family == Family::kGcc && dialect_.version >= 11;
  if (command_.compile_only || !(gcc || (dialect_.IsClang() && dialect_.version >= 17))) return arguments;
  arguments.insert(arguments.end(), {"-dumpdir", (command_.output.empty() ? "a" : command_.output) + "-"});
  if (gcc) arguments.insert(arguments.end(), {"-dumpbase", Stem(path_)});
  return arguments;
}

std::optional<std::string> SourceCompilation::Preprocess() {
  if (IsPreprocessed(source_.language)) {
    const std::string text = ReadFile(path_);
    return ReadMarker(text.substr(0, text.find('\n')))
               ? text
               : "# 1 \"" + path_ + "\"\n" + text;  // The file, not our copy of it.
  }
  const fs::path text = scratch_ / "preprocessed";
  const fs::path errors = scratch_ / "errors";
  std::vector<std::string> command =
      OneSource(WithHeaderText(PreprocessArguments(command_, source_), scratch_, OriginOf));
  if (dialect_.family == Family::kGcc) command = WithoutClangForms(std::move(command));
  command.insert(command.end(), {"-E", "-o", text.string()});
  if (Spawn(compiler_.With(command), errors.string()) != 0) return std::nullopt;
  has_messages_ = fs::file_size(errors) > 0;
  return ReadFile(text);
}

std::string SourceCompilation::Repaired(const std::string& preprocessed) const {
  if (dialect_.family != Family::kGcc) return RepairLines(preprocessed);
  const bool forced = Any(command_.arguments, "-include");
  return JoinLines(preprocessed, [&](const std::string& file) { return forced && project_.Included(file); });
}

std::string SourceCompilation::Finished(const std::string& text, const Edits& edits, bool has_hooks,
                                        bool with_bodies) const {
  Edits bodies = with_bodies ? TestBodyEdits(text) : Edits();
  if (!bodies.empty() && !has_hooks)
    AddInFront(std::string(dialect_.family == Family::kGcc ? kGccHooksCxx : kHooksCxx) + "\n", text, bodies);
  Columns columns = columns_;
  columns.Follow(edits);
  columns.Follow(bodies);
  return columns.Restore(bodies.Apply(text));
}

UnitRequest SourceCompilation::RequestFor(const std::string& text, const LibraryTable& library) const {
  UnitRequest request;
  request.library = &library;
  request.name = IsCxx(source_.language) ? "unit.ii" : "unit.i";
  request.file = name_;
  request.text = text;
  request.family = dialect_.family;
  request.arguments = dialect_.family == Family::kOurClang ? ParseArguments(command_) : dialect_.reading;
  // GCC's names are given to Clang as macros, and Clang expands none in a text that it is told is preprocessed.
  const char* const as_source = IsCxx(source_.language) ? "c++" : "c";
  const char* const as_preprocessed = IsCxx(source_.language) ? "c++-cpp-output" : "cpp-output";
  request.arguments.insert(request.arguments.end(),
                           {"-x", dialect_.family == Family::kGcc ? as_source : as_preprocessed});
  request.included = [this](const std::string& file) { return project_.Included(file); };
  request.named = [this](const std::string& file) { return project_.Named(file); };
  request.catalogue_path = [this](const std::string& file) { return project_.Relative(file).value_or(file); };
  request.excludes = [this](const std::string& function) { return project_.ExcludesFunction(function); };
  request.sleep = project_.sleep();
  request.error_types = project_.error_types();
  return request;
}

bool SourceCompilation::CompileHooked(const std::string& text) {
  if (!project_.Included(deciding_)) {
    if (!GetsBodyHooks(text)) return false;
    if (CompileText(Finished(text, {}, false, true), "hooked")) return true;
    reason_ = "its test bodies do not compile with hooks";
    return false;
  }
  const auto library = LibraryTable::Make(project_.library());
  if (!library) {
    reason_ = library.error().message;
    return false;
  }
  UnitRequest request = RequestFor(text, *library);
  if (CompileShared(request)) return true;
  for (int round = 0; round < kRoundsMax; ++round) {
    request.left_out = left_out_;
    request.remark = remark_;
    auto unit = RewriteUnit(request);
    if (!unit) {
      reason_ = unit.error().message;
      return false;
    }
    if (round == 0 && BlameUnread(*unit)) continue;
    const bool with_bodies = GetsBodyHooks(text);
    if (unit->text == text && !with_bodies) return false;
    if (CompileText(Finished(unit->text, unit->edits, unit->hooked, with_bodies), "hooked")) {
      NoteOpenMp(unit->catalogue);
      return true;
    }
    if (!BlameFunctions(unit->functions, messages_)) break;
  }
  const auto errors = ParseErrors(messages_);
  reason_ = "the rewritten unit does not compile" + (errors.empty() ? "" : ": " + errors.front().message);
  left_out_.clear();
  return false;
}

bool SourceCompilation::BlameFunctions(const std::vector<FunctionPlace>& functions, const std::string& messages) {
  const auto errors = ParseErrors(messages);
  for (const CompilerError& error : errors) {
    bool blamed = false;
    for (size_t at = 0; at < error.places.size() && !blamed; ++at) {
      for (const size_t number : FunctionsAt(functions, error.places[at])) {
        left_out_.emplace(number, std::string(model::kDoesNotCompile) + error.message);
        blamed = true;
      }
    }
    if (!blamed) return false;
  }
  return !errors.empty();
}

bool SourceCompilation::BlameUnread(const UnitResult& unit) {
  const std::string cannot = "Clang 22 " + std::string(model::kCannotBeRead);
  for (const CompilerError& error : unit.unread) {
    if (error.places.empty() || !project_.Included(error.places[0].file)) continue;
    const CompilerError::Place& place = error.places[0];
    const std::vector<size_t> numbers = FunctionsAt(unit.functions, place);
    for (const size_t number : numbers) left_out_.emplace(number, cannot + error.message);
    if (numbers.empty() && remark_.empty())
      remark_ = "in the code at " + project_.Relative(place.file).value_or(place.file) + ":" +
                std::to_string(place.line) + ", which Clang 22 cannot read: " + error.message;
  }
  for (size_t number = 0; number < unit.functions.size(); ++number)
    if (!unit.functions[number].whole)
      left_out_.emplace(number, cannot + "it uses a declaration with an error" +
                                    (unit.unread.empty() ? "" : ", such as: " + unit.unread.back().message));
  return !left_out_.empty() || !remark_.empty();
}

fs::path SourceCompilation::TextFile(const std::string& folder) const {
  fs::create_directory(scratch_ / folder);
  return scratch_ / folder / (Stem(path_) + (IsCxx(source_.language) ? ".ii" : ".i"));
}

std::vector<std::string> SourceCompilation::TextArguments(const fs::path& file) const {
  std::vector<std::string> arguments = CompileArguments(command_);
  for (std::string& word : TextOptions(dialect_)) arguments.push_back(std::move(word));
  arguments.insert(arguments.end(), {"-x", IsCxx(source_.language) ? "c++-cpp-output" : "cpp-output", file.string()});
  for (std::string& word : ObjectArguments()) arguments.push_back(std::move(word));
  return arguments;
}

bool SourceCompilation::CompileText(const std::string& text, const std::string& folder) {
  const fs::path file = TextFile(folder);
  const fs::path errors = scratch_ / "errors";
  std::ofstream(file, std::ios::binary) << text;
  Keep(file, name_);
  const bool good = SpawnInEnglish(compiler_.With(TextArguments(file)), errors.string()) == 0;
  messages_ = ReadFile(errors);
  has_messages_ |= !messages_.empty();
  if (!good && !Environment("CSNAKE_DEBUG").empty()) std::fputs(messages_.c_str(), stderr);
  return good;
}

bool SourceCompilation::CompileShared(const UnitRequest& request) {
  if (dialect_.family != Family::kOurClang || compiler_.words.size() > 1 || !columns_.empty()) return false;
  if (MayHaveOpenMp(command_.arguments, request.text)) return false;  // Its note needs the catalogue.
  if (HasTestBodies(request.text) || Environment("CSNAKE_ONE_PARSE") == "0") return false;
  const fs::path file = TextFile("hooked");
  const OneParseResult result = CompileInOneParse(request, compiler_.name(), TextArguments(file), file.string(),
                                                  !Environment("CSNAKE_KEEP").empty());
  if (!result.done) return false;
  has_messages_ |= result.has_messages;
  if (!result.text.empty()) {
    std::ofstream(file, std::ios::binary) << result.text;
    Keep(file, name_);
  }
  return true;
}

int SourceCompilation::CompileWithReason(const std::string& text) {
  const std::string plain = WithReason(text, name_, reason_);
  const bool done = (GetsBodyHooks(plain) && CompileText(Finished(plain, {}, false, true), "bodies")) ||
                    CompileText(Finished(plain, {}, false, false), "plain");
  left_out_.clear();
  if (!done) return PlainWithReason(reason_);
  if (const int code = ShowDiagnostics(); code != 0) return code;
  return Report(reason_);
}

int SourceCompilation::ShowDiagnostics() const {
  if (!has_messages_) return 0;
  std::vector<std::string> command = OneSource(CheckArguments(command_));
  // GCC makes the files beside an object (.gcno, .su) even so, and they would replace the real ones.
  command.insert(command.end(), {"-fsyntax-only", "-c", "-o", (scratch_ / "second-look.o").string()});
  const int code = Spawn(compiler_.With(command));
  std::error_code ignored;
  if (code != 0) fs::remove(object_, ignored);
  return code;
}

int SourceCompilation::Report(const std::string& what) const {
  Say("note: " + path_ + " has fewer sites than it could: " + what);
  for (const auto& [number, reason] : left_out_) Say("note:   " + reason);
  if (Environment("CSNAKE_STRICT") != "1") return 0;
  Say("CSNAKE_STRICT=1 makes that an error; exclude the file in csnake.yml or unset it");
  std::error_code ignored;
  fs::remove(object_, ignored);
  return 1;
}

}  // namespace csnake::instrument
