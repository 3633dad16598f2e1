// report/text/fold.h — long lines for a terminal.
#pragma once

#include <string>
#include <string_view>

namespace csnake::report {

// Breaks lines that take more than `width` columns at blanks. What follows stands below the last column of its line:
// behind the last two blanks in the first half of the width. A word that is too long stays whole. Linear in the text.
std::string Fold(std::string_view text, size_t width);

}  // namespace csnake::report
