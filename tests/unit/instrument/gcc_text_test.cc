#include "instrument/rewrite/gcc_text.h"

#include <gtest/gtest.h>

#include "instrument/rewrite/line_repair.h"

namespace csnake::instrument {
namespace {

std::string Joined(std::string_view text, bool own = false) {
  return JoinLines(text, [own](const std::string&) { return own; });
}

TEST(GccText, ALineWithSystemMacrosIsWholeAgain) {
  EXPECT_EQ(Joined("# 3 \"a.c\"\n  f(\n# 3 \"a.c\" 3 4\n   ((void*)0) \n# 3 \"a.c\"\n        + 1);\nnext;\n"),
            "# 3 \"a.c\"\n  f(((void*)0) + 1);\nnext;\n");
}

TEST(GccText, ASystemMacroAtTheStartOfALineMakesNoSystemHeader) {
  EXPECT_EQ(Joined("# 3 \"a.c\"\n\n# 3 \"a.c\" 3 4\n_Bool \n# 3 \"a.c\"\n    b;\n# 20 \"a.c\" 3 4\nint c;\n"),
            "# 3 \"a.c\"\n_Bool b;\n# 20 \"a.c\"\nint c;\n");
}

TEST(GccText, APragmaKeepsItsLine) {
  const std::string text = "# 3 \"a.c\"\nint a;\n# 3 \"a.c\"\n#pragma pack()\n# 3 \"a.c\"\n int b;\n";
  EXPECT_EQ(Joined(text), text);
}

TEST(GccText, APragmaMakesASystemHeaderUnlessItIsTheTargets) {
  const std::string text = "# 1 \"p.h\" 1\n       \n# 2 \"p.h\" 3\n# 1 \"q.h\" 1 3\nint q;\n";
  EXPECT_EQ(Joined(text), text);
  EXPECT_EQ(Joined(text, true), "# 1 \"p.h\" 1\n       \n# 2 \"p.h\"\n# 1 \"q.h\" 1\nint q;\n");
}

TEST(GccText, RawStringsStayAsTheyAre) {
  const std::string text = "# 1 \"a.cc\"\nauto s = R\"(\n# 1 \"a.cc\" 3\n#define X )\";\n#define Y 1\n";
  EXPECT_EQ(Joined(text), text);
  EXPECT_EQ(ForClang(text), text.substr(0, text.size() - 12) + std::string(11, ' ') + "\n");
}

TEST(GccText, AMarkerNamesItsFile) {
  const auto marker = ReadMarker(R"(# 12 "a \"1\" \303\244\\.h" 2 3)");
  ASSERT_TRUE(marker);
  EXPECT_EQ(marker->line, 12);
  EXPECT_EQ(marker->Path(), "a \"1\" \xC3\xA4\\.h");
  EXPECT_TRUE(marker->returns && marker->system && !marker->enters && !marker->extern_c);
  for (const char* other : {"", "# ", "# 1", "# 1 \"", "#pragma \"a\"", "# x \"a\""}) EXPECT_FALSE(ReadMarker(other));
}

}  // namespace
}  // namespace csnake::instrument
