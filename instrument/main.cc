// csnake-cc and csnake-c++ are this one program; the name it is called by decides.
#include <filesystem>
#include <string>
#include <vector>

#include "instrument/compiler.h"
#include "instrument/journal.h"
#include "instrument/precompiled_origin.h"

int main(int argc, char** argv) {
  std::error_code error;
  const std::filesystem::path self = std::filesystem::read_symlink("/proc/self/exe", error);
  const std::string called = std::filesystem::path(argc > 0 ? argv[0] : "").filename().string();
  const bool cxx = called.find("++") != std::string::npos;
  using namespace csnake::instrument;
  const std::vector<std::string> arguments(argv + 1, argv + argc);
  const int code = RunCompiler(self.string(), cxx, arguments);
  const CommandLine command = Parse(ExpandResponseFiles(arguments), cxx);
  if (code == 0) KeepOrigin(command);
  TellOutcome(command, code);
  return code;
}
