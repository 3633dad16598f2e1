#include "instrument/sites/written_text.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace csnake::instrument {
namespace {

using model::Kind;

class Written : public testing::Test {
 protected:
  Written() {
    std::ofstream(file_) << "  if (listLength(queue) >= LIMIT) {  // full\n"
                            "    log_warn(\"full\");\n"
                            "    if (!tries) return E_FULL; /* gives up */\n"
                            "  if (used > limit &&\n"
                            "      now > DEADLINE(c))\n"
                            "  FOR_EACH(i, n) {\n"
                            "  if (!IS_OPEN(c) || is_full(QUEUE(c), 1)) return;\n"
                            "    case C_ERR:\n"
                            "  NOTE_SLOW(\"fork\", took);\n"
                            "      if (again) break;\n";
  }
  ~Written() override { std::filesystem::remove(file_); }

  const std::string file_ =
      testing::TempDir() + "written_text_test_" + testing::UnitTest::GetInstance()->current_test_info()->name() + ".c";
  const WrittenText text_;
};

TEST_F(Written, MacrosAreNotExpanded) {
  EXPECT_EQ(text_.Of(Kind::kDetector, file_, 1, "((queue)->len) >= 100"), "listLength(queue) >= LIMIT");
  EXPECT_EQ(text_.Of(Kind::kErrorReturn, file_, 3, "return -28"), "return E_FULL");
  EXPECT_EQ(text_.Of(Kind::kDetector, file_, 4, "used > limit && now > ((c)->deadline)"),
            "used > limit && now > DEADLINE(c)");
  EXPECT_EQ(text_.Of(Kind::kNegation, file_, 7, "is_full((&(c)->queue), 1)"), "is_full(QUEUE(c), 1)");
  EXPECT_EQ(text_.Of(Kind::kDelay, file_, 6, "for (int i = 0; i < (n); ++i)"), "FOR_EACH(i, n) {");
  EXPECT_EQ(text_.Of(Kind::kDetector, file_, 8, "case -1"), "case C_ERR");
}

TEST_F(Written, AConditionThatAMacroBringsIsNotLookedForFurtherDown) {
  EXPECT_EQ(text_.Of(Kind::kDetector, file_, 9, "took >= server.slow"), "NOTE_SLOW(\"fork\", took);");
}

TEST_F(Written, AFunctionWhoseTypeHasItsOwnLineIsNotTakenForTheNext) {
  std::ofstream(file_) << "static int\nput(int a)\n{ return a; }\nstatic int\nget(void)\n{ return 0; }\n";
  EXPECT_EQ(text_.Of(Kind::kDelay, file_, 2, "static int put(int a)"), "put(int a)");
}

TEST_F(Written, WhatHasNoMacroStaysAsItIs) {
  EXPECT_EQ(text_.Of(Kind::kDetector, file_, 4, "used > limit"), "used > limit");
  EXPECT_EQ(text_.Of(Kind::kDetector, file_ + ".not", 1, "a > 1"), "a > 1");
  EXPECT_EQ(text_.Of(Kind::kDetector, file_, 99, "a > 1"), "a > 1");
}

TEST_F(Written, WhatStandsInALiteralIsNoCommentAndNoCode) {
  const auto shown = [&](Kind kind, const std::string& line, const std::string& expanded) {
    std::ofstream(file_) << line << "\n  return 0;\n";
    return WrittenText().Of(kind, file_, 1, expanded);
  };
  for (const std::string condition :
       {R"(Is(url, "ftp://"))", R"(Is(path, "/*"))", R"(Is(s, "\"//"))", R"(c == '"' && Is(s, "//"))",
        R"(n > 1'000 && Is(s, "'//"))", R"-(Is(s, R"x(")//)x"))-", R"(Is(s, "return 1;"))", "c == ')'"}) {
    const std::string line = "  if (" + condition + " && FULL) return E_FULL;  // it's \"full";
    EXPECT_EQ(shown(Kind::kErrorReturn, line, "return -28"), "return E_FULL") << line;
    EXPECT_EQ(shown(Kind::kDetector, line, condition + " && 1"), condition + " && FULL") << line;
  }
  EXPECT_EQ(shown(Kind::kThrow, R"(throw Error(CODE, "a;b");)", R"(throw Error(1, "a;b"))"),
            R"(throw Error(CODE, "a;b"))");
}

TEST_F(Written, AMacroBringsStatementsAlong) {
  EXPECT_FALSE(text_.Has(file_, 2, "if (level < verbosity) break"));
  EXPECT_FALSE(text_.Has(file_, 6, "for (int i = 0;"));
  EXPECT_TRUE(text_.Has(file_, 3, "if (!tries)"));
  EXPECT_TRUE(text_.Has(file_ + ".not", 3, "while (1)"));
}

}  // namespace
}  // namespace csnake::instrument
