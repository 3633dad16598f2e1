// campaign/impact/named_inputs.h — the inputs of runs and trials that can be known before anything runs.
//
//   csnake.yml => the programs that its commands start, their libraries, hashes of the settings => stale.h, recording.h
//
// What these programs read or start in their turn is seen while they run (open_watch.h).
#pragma once

#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "config/config.h"
#include "store/campaign/inputs.h"

namespace csnake::impact {

// The name of a file in store::Inputs: relative to project.root where it lies below it.
std::string NameOf(const config::Config& config, const std::string& path);
// Empty when it cannot be read.
std::string TextOf(const std::string& path);
// The same, but empty, too, for a file that is too large for a script or is no text.
std::string ScriptOf(const std::string& path);

// As store::DigestOf(), but a folder with files that git tracks is known by these alone: runs write their logs into
// folders that others list.
std::optional<std::string> DigestOf(const std::string& path);

// The settings, and the files that exist now with their digests.
store::Inputs NamedInputs(const config::Config& config);

// Adds a file and, if it is a program, the libraries that the loader gives it. A digest that is there already stays.
void AddInput(const config::Config& config, const std::string& path, const store::Input& users, store::Inputs& inputs);

// Programs that csnake.yml names by a path and that are not there, by NameOf().
std::set<std::string> MissingPrograms(const config::Config& config);

// All words of the commands and environment of an entry, for each value of `vary`.
std::vector<std::string> WordsOf(const config::Test& test);
std::vector<std::string> WordsOf(const config::Soak& soak);

// The files that `text`, a script or a word of a command, names by a path from one of `folders`, and the programs of
// the PATH that it names. Absolute paths.
std::set<std::string> FilesNamedIn(std::string_view text, std::span<const std::string> folders);

}  // namespace csnake::impact
