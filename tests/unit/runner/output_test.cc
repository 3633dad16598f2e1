#include "runner/process/output.h"

#include <gtest/gtest.h>
#include <sys/stat.h>

#include <algorithm>
#include <fstream>

#include "runner/process/process.h"
#include "tests/support/scratch.h"

namespace csnake::runner {
namespace {

class Output : public testing::Test {
 protected:
  void Print(const std::string& text) const { std::ofstream(path_, std::ios::app) << text; }
  bool Read(int64_t& read_to, int64_t most = INT64_MAX) {
    text_.clear();
    gap_ = 0;
    const auto take = [&](const NewLines& lines) {
      EXPECT_LE(lines.text.size(), 1U << 20);
      text_ += lines.text;
      gap_ += lines.gap;
    };
    return ReadNewLines(path_, read_to, "\n", take, most);
  }

  support::Scratch scratch_;
  std::string path_ = scratch_.Path("output");
  std::string text_;
  int64_t gap_ = 0;
};

TEST_F(Output, EveryByteComesOnceHoweverLongItsLine) {
  const std::string all = "first\n" + std::string(3 << 20, 'x') + "\nlast\n";
  Print(all + "unfini");
  int64_t read_to = 0;
  EXPECT_TRUE(Read(read_to) && text_ == all);
  Print("shed\n");
  EXPECT_TRUE(Read(read_to));
  EXPECT_EQ(text_, "unfinished\n");
}

TEST_F(Output, AReaderIsToldWhatItMissesAndGetsNoPartOfALine) {
  Print("1234567 ops\n8 ops\n");
  int64_t read_to = 0;
  EXPECT_FALSE(Read(read_to, 12));
  EXPECT_EQ(text_, "8 ops\n");
  EXPECT_EQ(gap_, 12);
  std::ofstream(path_) << "anew\n";
  EXPECT_FALSE(Read(read_to));
  EXPECT_EQ(text_, "anew\n");
}

TEST_F(Output, WhatWasReadIsFreedAndOnlyALateReaderMissesIt) {
  for (int i = 0; i < 80; ++i) Print(std::string(100'000, 'x') + "\n");
  int64_t read_to = 0, late = 0;
  ASSERT_TRUE(Read(read_to));
  Print("next\n");
  FreeOutput(path_, read_to);
  struct stat file{};
  ASSERT_EQ(stat(path_.c_str(), &file), 0);
  EXPECT_LT(file.st_blocks * S_BLKSIZE, 3 << 20);
  EXPECT_TRUE(Read(read_to) && text_ == "next\n");
  EXPECT_FALSE(TailOf(path_, 1 << 20).contains('\0'));
  EXPECT_FALSE(Read(late) || text_.contains('\0'));
  EXPECT_EQ(gap_ + std::ssize(text_), file.st_size);
}

}  // namespace
}  // namespace csnake::runner
