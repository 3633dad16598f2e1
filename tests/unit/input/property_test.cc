// Random trees, saved in every way that editors have, and then damaged.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <random>
#include <string>
#include <string_view>

#include "config/input/read.h"
#include "config/input/text.h"
#include "shown.h"

namespace csnake::input {
namespace {

// One tree in three notations.
struct Sample {
  std::string block;  // What follows "key:" or "-" in YAML.
  std::string json;
  std::string shown;
};

template <typename T, size_t N>
const T& Pick(const std::array<T, N>& choices, std::mt19937& random) {
  return choices[random() % N];
}

Sample RandomTree(std::mt19937& random, size_t depth) {
  constexpr std::array<std::string_view, 8> kWords = {"x", "a: b", "# c", "caf\u00E9", "\U0001F40D", "---", "<<", "*"};
  if (depth == 4 || (depth > 0 && random() % 2 == 0)) {
    const std::string word(Pick(kWords, random));
    return {" \"" + word + "\"\n", "\"" + word + "\"", word};
  }
  const bool map = depth == 0 || random() % 2 == 0;
  Sample tree{depth == 0 ? "" : "\n", map ? "{" : "[", map ? "{" : "["};
  for (size_t i = 0, size = 2 + random() % 3; i < size; ++i) {
    const Sample child = RandomTree(random, depth + 1);
    const std::string key = "k" + std::to_string(i);
    tree.block += std::string(2 * depth, ' ') + (map ? key + ":" : "-") + child.block;
    tree.json += std::string(i == 0 ? "" : ",\n") + (map ? "\"" + key + "\": " : "") + child.json;
    tree.shown += std::string(i == 0 ? "" : ",") + (map ? key + "=" : "") + child.shown;
  }
  tree.json += map ? "}" : "]";
  tree.shown += map ? "}" : "]";
  return tree;
}

std::string Saved(const std::string& text, std::mt19937& random) {
  constexpr std::array<std::string_view, 3> kLineEnds = {"\n", "\r\n", "\r"};
  return Encode({text, {random() % 2 == 0, Pick(kLineEnds, random)}});
}

template <typename Check>
void ForManyTrees(const Check& check) {
  for (uint32_t seed = 1; seed <= 200; ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    std::mt19937 random(seed);
    const Sample tree = RandomTree(random, 0);
    check(tree, random);
  }
}

TEST(AnyTree, ReadsTheSameHoweverItIsSaved) {
  ForManyTrees([](const Sample& tree, std::mt19937& random) {
    EXPECT_EQ(Shown(ReadYaml(Saved(tree.block, random), "f")), tree.shown);
    EXPECT_EQ(Shown(ReadYaml(Saved(tree.json, random), "f")), tree.shown);
    EXPECT_EQ(Shown(ReadJson(Saved(tree.json, random), "f")), tree.shown);
    const std::string bytes = Saved(tree.block, random);
    EXPECT_EQ(Encode(Decode(bytes, "f", bytes.size()).value()), bytes);
  });
}

TEST(AnyTree, WithAStrayLineIsRefusedAtThatLine) {
  constexpr std::array<std::string_view, 7> kLines = {"---\n",     "...\n",         "k0: again\n", "=======\n",
                                                      "\tk9: x\n", "\u00A0k9: x\n", "<<<<<<< a\n"};
  ForManyTrees([&](const Sample& tree, std::mt19937& random) {
    const size_t at = tree.block.find("\nk1:") + 1;
    const auto line = std::count(tree.block.begin(), tree.block.begin() + static_cast<std::ptrdiff_t>(at), '\n') + 1;
    const std::string text = std::string(tree.block).insert(at, Pick(kLines, random));
    const std::string said = Shown(ReadYaml(Saved(text, random), "f"));
    EXPECT_TRUE(said.starts_with("f:" + std::to_string(line) + ":1: ")) << said << "\n" << text;
  });
}

TEST(AnyTree, WithDamagedBytesGivesUtf8OrAMessage) {
  constexpr std::string_view kBytes = "\"'[]{},:-&*!|>#%? \t\n\r\\\xE9\xC2\xFF";
  ForManyTrees([&](const Sample& tree, std::mt19937& random) {
    for (int round = 0; round < 10; ++round) {
      std::string text = round % 2 == 0 ? tree.block : tree.json;
      for (int i = 0; i <= round / 2; ++i) text[random() % text.size()] = kBytes[random() % kBytes.size()];
      for (const auto& read : {ReadYaml(text, "f"), ReadJson(text, "f")}) {
        EXPECT_TRUE(read || read.error().message.starts_with("f:")) << Shown(read);
        EXPECT_EQ(FindBadByte(Shown(read)), std::string::npos) << Shown(read);
      }
    }
  });
}

}  // namespace
}  // namespace csnake::input
