#include "instrument/driver/inclusions.h"

#include <gtest/gtest.h>

namespace csnake::instrument {
namespace {

using Words = std::vector<std::string>;

TEST(Inclusions, AListOfFilesHasNoCode) {
  const Inclusions found = SkimInclusions(
      "\xEF\xBB\xBF/* made\n#include \"not.c\"\n*/\r\n// #include \"nor.c\"\n#define ID 1\n"
      " # include \"a b.c\" // one\r\n#include<../b.cc>");
  EXPECT_EQ(found.names, (Words{"a b.c", "../b.cc"}));
  EXPECT_FALSE(found.has_code);
}

TEST(Inclusions, NamesThatAreNotSpelledOutAreLeftOut) {
  const Inclusions found = SkimInclusions("#include NAME\n#include \"open\nint x;\n#include <\n/*/");
  EXPECT_EQ(found.names, Words{});
  EXPECT_TRUE(found.has_code);
}

TEST(Inclusions, FoldersForQuotesComeFirst) {
  EXPECT_EQ(IncludeFolders({"-Ia", "-iquote", "b", "-I", "c", "-isystem", "d", "-I"}),
            (std::vector<std::filesystem::path>{"b", "a", "c"}));
}

}  // namespace
}  // namespace csnake::instrument
