#include "report/text/load_figures.h"

#include <gtest/gtest.h>

#include <array>
#include <string_view>
#include <vector>

namespace csnake::report {
namespace {

TEST(LoadFigures, AreReadOnlyFromTheLinesOfTheLoadLibrary) {
  constexpr std::string_view kLog =
      "    -1.1 answered/s: 30 sent/s: 30 failed/s: 0 p50: 21.7ms p99: 31.8ms stalled: 0.8\n"
      "    +0.0 --- csnake: the trigger begins\n"
      "    +0.9 last error: failed/s: 7\n"
      "    +1.9 answered/s: 0 sent/s: 0 failed/s: 30\n"
      "    +2.9 sent/s: 5 failed/s: nan p99: 2.5s\n"
      "    +3.9 sent/s: 5 p99: ";
  using Figures = std::vector<std::array<double, 2>>;
  EXPECT_EQ(FiguresAfter("failed/s:", kLog), (Figures{{-1.1, 0}, {1.9, 30}}));
  EXPECT_EQ(FiguresAfter("p99:", kLog), (Figures{{-1.1, 31.8}}));
}

}  // namespace
}  // namespace csnake::report
