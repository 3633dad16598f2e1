// cli/project_text.h — what the text of build files and sources says about a project's programs.
//
// These readers skim: they take every branch of a condition, and leave out what they cannot expand. That is enough for
// the guesses of `csnake init`, and they execute nothing. All functions are pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "store/programs/program_outline.h"

namespace csnake::cli {

// A program that a build file declares. Paths are relative to the folder of that file.
struct BuildTarget {
  std::string path;
  std::vector<std::string> sources = {};  // Files, objects or patterns with '*'; other words may be among them.
};

std::vector<BuildTarget> CmakeTargets(std::string_view text, const std::string& project);
std::vector<BuildTarget> MesonTargets(std::string_view text);
std::vector<BuildTarget> AutomakeTargets(std::string_view text);
std::vector<BuildTarget> MakefileTargets(std::string_view text);

// A cc_binary or cc_test of a BUILD file, or a call of a macro whose name ends so.
struct BazelTarget {
  BuildTarget program;
  bool test = false;
  std::vector<std::string> deps = {};
  std::vector<std::string> args = {};
};
std::vector<BazelTarget> BazelTargets(std::string_view text);
// The name that a WORKSPACE file gives its workspace; empty when there is none.
std::string BazelWorkspace(std::string_view text);

// The first argument of CMake's project(); empty when there is none.
std::string CmakeProject(std::string_view text);
// The folder below the build folder to which CMake is told to write all programs; empty when there is none.
std::string CmakeProgramFolder(std::string_view text);
// Whether a Makefile or Makefile.am gives this variable a value.
bool SetsVariable(std::string_view makefile, const std::string& name);

// Adds the calls and the string literals of a C or C++ source.
void AddSource(std::string_view text, store::Outline& outline);

}  // namespace csnake::cli
