// campaign/strikes/conditions.h — the condition of a branch as its source has it. The catalogue has only a formula.
#pragma once

#include <string>
#include <string_view>

namespace csnake::campaign {

// `source` begins with the branch's line. Without an `if`, `while` or `for` there, as in a macro, it is that line.
std::string ConditionIn(std::string_view source);
// Empty: the file cannot be read.
std::string ConditionAt(const std::string& root, const std::string& file, int line);

}  // namespace csnake::campaign
