// report/text/load_figures.h — the figures that csnake_load.py prints each second, read from the stored log of a load. Pure.
#pragma once

#include <array>
#include <string_view>
#include <vector>

namespace csnake::report {

// {seconds from the trigger, number} for each line like "  +1.9 sent/s: 9 failed/s: 2 p50: 1.1ms" that has the word
// `label`. Other loads may print the same labels in other units, so a number must be plain or in "ms", and its line must
// have "sent/s:".
std::vector<std::array<double, 2>> FiguresAfter(std::string_view label, std::string_view log);

}  // namespace csnake::report
