// csnake-cc and csnake-c++ are this one program; the name it is called by decides.
#include <filesystem>
#include <string>
#include <vector>

#include "instrument/driver/compiler.h"
#include "instrument/driver/journal.h"
#include "instrument/driver/precompiled_origin.h"
#include "instrument/driver/process.h"

int main(int argc, char** argv) {
  std::error_code error;
  const std::filesystem::path self = std::filesystem::read_symlink("/proc/self/exe", error);
  using namespace csnake::instrument;
  std::vector<std::string> arguments(argv + (argc > 0 ? 1 : 0), argv + argc);
  const auto compiler = ChooseCompiler(self.string(), argc > 0 ? argv[0] : "", arguments);
  if (!compiler) Say(compiler.error().message);
  const int code = compiler ? RunCompiler(self.string(), *compiler, arguments) : 127;
  const CommandLine command = Parse(ExpandResponseFiles(arguments), compiler && compiler->cxx);
  if (code == 0) KeepOrigin(command);
  TellOutcome(command, code);
  return code;
}
