#include "campaign/impact/line_diff.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>

namespace csnake::impact {
namespace {

using Numbers = std::set<int>;

TEST(LineDiff, CommentsAndIndentationAreNoChange) {
  EXPECT_TRUE(CompareCode("int a = 1;\nint b;\n", "// Why.\n\n  int a = 1;  /* one\n more */\nint b;\r\n").empty());
}

TEST(LineDiff, WhatLooksLikeACommentInALiteralIsCode) {
  for (const auto& [before, after] : {std::pair("f(\"http://a\");\n", "f(\"http://b\");\n"),
                                      {"f('\"', \"//a\");\n", "f('\"', \"//b\");\n"},
                                      {"f(1'000, \"'//a\");\n", "f(1'000, \"'//b\");\n"},
                                      {"R\"x(\n// a\n)x\";\n", "R\"x(\n// b\n)x\";\n"},
                                      {"R\"(\na\n)\";\n", "R\"(\n a\n)\";\n"},
                                      {"R\"(\na\n)\";\n", "R\"(\n\na\n)\";\n"}})
    EXPECT_FALSE(CompareCode(before, after).empty()) << before;
}

TEST(LineDiff, NamesTheLinesOfBothTexts) {
  const LineDiff diff = CompareCode("a;\nb;\nc;\nd;\ne;\n", "// new\na;\nB;\nc;\ne;\n");
  EXPECT_EQ(diff.removed, (Numbers{2, 4}));
  EXPECT_EQ(diff.added, Numbers{3});
  EXPECT_EQ(diff.gaps, (Numbers{4, 5}));
}

TEST(LineDiff, AnotherOrderIsAChange) { EXPECT_FALSE(CompareCode("int a;\nint b;\n", "int b;\nint a;\n").empty()); }

std::vector<std::string> Without(const std::string& text, const Numbers& numbers) {
  std::vector<std::string> rest;
  int number = 0;
  for (const std::string& line : CodeLines(text))
    if (!numbers.contains(++number) && !line.empty()) rest.push_back(line);
  return rest;
}

TEST(LineDiff, WhatIsNotReportedIsTheSameInBothTexts) {
  const std::vector<std::string> pieces = {"a;", "b;", "c;", "d;", "}",  "\n", "\n",   "\n",  "\n",
                                           "\n", "//", "/*", "*/", "\"", "\\", "R\"(", ")\"", "'"};
  for (unsigned seed = 0; seed < 2000; ++seed) {
    std::mt19937 random(seed);
    std::string before, after;
    for (int i = 0; i < 60; ++i) {
      const std::string& piece = pieces[random() % (seed % 2 == 0 ? 10 : pieces.size())];
      if (random() % 10 != 0) before += piece;
      if (random() % 10 != 0) after += piece;
    }
    const LineDiff diff = CompareCode(before, after);
    ASSERT_EQ(Without(before, diff.removed), Without(after, diff.added)) << "seed " << seed;
    ASSERT_EQ(std::ssize(CodeLines(before)), std::ranges::count(before, '\n') + 1) << "seed " << seed;
  }
}

}  // namespace
}  // namespace csnake::impact
