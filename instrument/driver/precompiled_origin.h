// instrument/driver/precompiled_origin.h — which header a precompiled one was made from, where its name does not tell.
//
// Meson puts x.h.pch into the build folder, far from x.h. Clang's file names its header. GCC's does not, so the wrapper
// that makes one leaves the path beside it, in x.h.gch.csnake.
#pragma once

#include <string>

#include "instrument/driver/command_line.h"

namespace csnake::instrument {

// Empty when it is not known.
std::string OriginOf(const std::string& precompiled);

// After a command that succeeded. It does nothing unless that has precompiled a header whose origin would be lost.
void KeepOrigin(const CommandLine& command);

}  // namespace csnake::instrument
