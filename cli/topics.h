// cli/topics.h — texts of `csnake help TOPIC`: the files in topics/, embedded.
//
// To add one: 1. a file there, 2. its name in CMakeLists.txt, 3. a line here and in cmd_help.cc.
#pragma once

#include <string_view>

namespace csnake::cli {

std::string_view CiTopic();
std::string_view FaultsTopic();
std::string_view SoakTopic();

}  // namespace csnake::cli
