#include "instrument/driver/compile_entry.h"

#include <filesystem>
#include <fstream>
#include <iomanip>
#include <sstream>

namespace csnake::instrument {

bool WriteCompileEntries(const CommandLine& command, const std::string& clang) {
  std::string file;
  std::ostringstream words;
  words << std::quoted(clang);
  for (size_t i = 0; i < command.arguments.size(); ++i) {
    if (command.arguments[i] == "-MJ" && i + 1 < command.arguments.size())
      file = command.arguments[++i];
    else
      words << ", " << std::quoted(command.arguments[i]);
  }
  if (file.empty()) return true;
  std::ofstream out(file);
  for (const Source& source : command.sources) {
    const std::string& path = command.arguments[source.index];
    out << "{ \"directory\": " << std::quoted(std::filesystem::current_path().string())
        << ", \"file\": " << std::quoted(path)
        << ", \"output\": " << std::quoted(command.output.empty() ? Stem(path) + ".o" : command.output)
        << ", \"arguments\": [" << words.str() << "]},\n";
  }
  return out.good();
}

}  // namespace csnake::instrument
