#include "runner/system/starts.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <optional>
#include <system_error>
#include <vector>

#include "instrument/hooks/spool.h"
#include "runner/process/process_tree.h"
#include "runner/programs.h"

namespace csnake::runner {
namespace {

namespace fs = std::filesystem;
using model::Code;
using model::Fail;

// Absent when there is none, or when the process has become another program since.
std::optional<Command> ReadNote(const std::string& path, const std::string& program) {
  std::ifstream in(path, std::ios::binary);
  Command command;
  std::string text;
  if (!std::getline(in, text, '\0') || text != program || !std::getline(in, command.directory, '\0'))
    return std::nullopt;
  while (std::getline(in, text, '\0') && !text.empty()) command.environment.push_back(text);
  while (std::getline(in, text, '\0')) command.arguments.push_back(text);
  if (command.arguments.empty()) return std::nullopt;
  return command;
}

// A title is padded with zeros, reaches into the environment, or has words where the program's path stood.
bool ShowsTitle(const Command& command, const std::string& program) {
  const std::vector<std::string>& words = command.arguments;
  if (words.empty() || (words.size() > 2 && words.back().empty() && words[words.size() - 2].empty())) return true;
  if (!std::ranges::all_of(command.environment, [](const std::string& entry) { return entry.contains('='); }))
    return true;
  return words[0].find_first_of(" :[") != std::string::npos &&
         fs::path(words[0]).filename() != fs::path(program).filename() && !FindProgram(words[0], command.directory);
}

}  // namespace

Starts::Starts(const std::string& spools) : folder_(spools + "/" CSNAKE_STARTS_FOLDER) {}

model::Result<void> Starts::AskForNotes() const {
  std::error_code error;
  fs::create_directory(folder_, error);
  if (!error) fs::permissions(folder_, fs::perms::all, error);  // As the folder above, which keeps strangers out.
  if (error) return Fail(Code::kUnavailable, "cannot make " + folder_ + ": " + error.message());
  return {};
}

model::Result<Command> Starts::Of(pid_t pid) const {
  const std::string program = ProgramOf(pid);
  std::optional<Command> command = ReadNote(folder_ + "/" + std::to_string(pid), program);
  if (!command) command = Command{ArgumentsOf(pid), EnvironmentOf(pid), DirectoryOf(pid), ""};
  // A note is checked too: a program without hooks may have loaded a library with hooks after it set its title.
  if (ShowsTitle(*command, program))
    return Fail(Code::kUnavailable, "cannot restart " + program +
                                        ": it has written a title over the arguments that it was started with; make "
                                        "it one of the soak's servers, or write an event whose run restarts it");
  command->arguments[0] = program;
  return *command;
}

void Starts::Tidy() const {
  constexpr size_t kMany = 1000;
  std::vector<fs::path> notes;
  std::error_code error;
  for (fs::directory_iterator it(folder_, error), end; !error && it != end; it.increment(error))
    notes.push_back(it->path());
  if (notes.size() < kMany) return;
  for (const fs::path& note : notes)
    if (!fs::exists("/proc" / note.filename(), error)) fs::remove(note, error);
}

}  // namespace csnake::runner
