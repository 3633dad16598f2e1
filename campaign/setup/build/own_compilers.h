// campaign/setup/build/own_compilers.h — for `csnake build`: puts the wrappers in front of the compilers that a build names itself.
//
//   CC=gcc csnake build -- make   => CC names the link gcc; for a compiler without one, CC="csnake-cc /opt/gcc"
//   CXX = c++ in a makefile       => the first c++ on the PATH is a link to the wrapper, which starts the next one
#pragma once

#include <string>

#include "config/config.h"
#include "model/status.h"

namespace csnake::setup {

// Sets CC, CXX and PATH of this process. `cc`, `cxx`: the paths of the wrappers. The links are kept in
// .csnake/compilers, because CMake and Meson remember where they have found a compiler.
// Errors: kUnavailable  the links cannot be made; CC and CXX are set all the same.
model::Result<void> PutWrappersInFront(const config::Config& config, const std::string& cc, const std::string& cxx);

}  // namespace csnake::setup
