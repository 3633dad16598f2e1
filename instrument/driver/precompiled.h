// instrument/driver/precompiled.h — a unit that uses a precompiled header is hooked through that header's text.
#pragma once

#include <filesystem>
#include <functional>
#include <string>
#include <vector>

namespace csnake::instrument {

using OriginFinder = std::function<std::string(const std::string& precompiled)>;

// Arguments of a preprocessing step with each use of a precompiled header turned into an inclusion of its text:
// `-include-pch x.h.pch`, the same behind -Xclang, and `-include x.h` for which there is an x.h.pch or x.h.gch.
// `origin_of` names the header that a precompiled one was made from. It is asked when none lies beside that.
//
// CMake's header makes itself a system header, and so all that it includes, the target's own headers too. They are
// none: `scratch`, a directory, gets a copy without that pragma, and the compiler sees it in the header's place.
std::vector<std::string> WithHeaderText(const std::vector<std::string>& arguments, const std::filesystem::path& scratch,
                                        const OriginFinder& origin_of = {});

}  // namespace csnake::instrument
