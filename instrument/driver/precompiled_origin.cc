#include "instrument/driver/precompiled_origin.h"

#include <clang/Basic/Diagnostic.h>
#include <clang/Basic/FileManager.h>
#include <clang/Serialization/ASTReader.h>
#include <clang/Serialization/PCHContainerOperations.h>

#include <filesystem>
#include <fstream>

#include "instrument/driver/process.h"

namespace csnake::instrument {
namespace {

namespace fs = std::filesystem;

std::string NoteBeside(const std::string& precompiled) { return precompiled + ".csnake"; }

std::string NamedInside(const std::string& precompiled) {
  clang::FileManager files({});
  clang::IgnoringDiagConsumer quiet;
  clang::DiagnosticOptions options;
  clang::DiagnosticsEngine diagnostics(clang::DiagnosticIDs::create(), options, &quiet, false);
  return clang::ASTReader::getOriginalSourceFile(precompiled, files, clang::RawPCHContainerReader(), diagnostics);
}

}  // namespace

std::string OriginOf(const std::string& precompiled) {
  std::error_code ignored;
  const std::string inside = NamedInside(precompiled);
  const std::string header = fs::is_regular_file(inside, ignored) ? inside : ReadFile(NoteBeside(precompiled));
  return fs::is_regular_file(header, ignored) ? header : "";
}

void KeepOrigin(const CommandLine& command) {
  const std::string& made = command.output;
  if (!made.ends_with(".gch") && !made.ends_with(".pch")) return;
  std::error_code ignored;
  if (fs::exists(fs::path(made).replace_extension(), ignored) || fs::equivalent(OriginOf(made), command.input, ignored))
    return;
  std::ofstream(NoteBeside(made)) << fs::absolute(command.input, ignored).string();
}

}  // namespace csnake::instrument
