// A file is read whole and as it was meant, or the message names its line and the cause.
#include "config/input/read.h"

#include <gtest/gtest.h>

#include <array>
#include <fstream>
#include <string>
#include <utility>
#include <vector>

#include "config/input/limits.h"
#include "config/input/text.h"
#include "shown.h"
#include "tests/support/scratch.h"

namespace csnake::input {
namespace {

using namespace std::string_literals;
using Cases = std::vector<std::pair<std::string, std::string>>;

std::string Yaml(const std::string& text) { return Shown(ReadYaml(text, "f")); }
std::string Json(const std::string& text) { return Shown(ReadJson(text, "f")); }

void ExpectBeginnings(std::string (*read)(const std::string&), const Cases& cases) {
  for (const auto& [text, beginning] : cases) {
    const std::string said = read(text);
    EXPECT_TRUE(said.starts_with(beginning))
        << text.substr(0, 200) << "\nexpected: " << beginning << "\nsaid: " << said;
  }
}

TEST(Yaml, ReadsWhatLosesNothing) {
  for (const std::string& text :
       {"a: 1\nb: [2]"s, "# c\ra: 1\rb: [2]\r"s, "\uFEFFa: 1\r\nb: [2]\r\n"s, "---\na: 1\nb: [2]\n...\n"s,
        "%YAML 1.2\n---\na: 1\nb: [2]\n---\n# end\n"s, "---\n---\na: 1\nb: [2]\n"s, "  a: 1\n  b: [2]\n  "s,
        "a:\t1\nb: [\n\t2\n]\n"s, "# caf\xE9 \u00A0\na: !!str 1\nb: [2]\n"s})
    EXPECT_EQ(Yaml(text), "{a=1,b=[2]}") << text;
  EXPECT_EQ(Yaml("- a long\n  line\n- a - b\n- \"x\n  y\"\n"), "[a long line,a - b,x y]");
  EXPECT_EQ(Yaml(""), "~");
  EXPECT_EQ(Yaml("# only a comment\n"), "~");
  EXPECT_EQ(Yaml("a: |\n  x\n  ======= y\n"), "{a=x\n======= y\n}");
  EXPECT_EQ(Yaml("a: \"\u00A0x\"\nb: 5\u00A0km\n"), "{a=\u00A0x,b=5\u00A0km}");
}

TEST(Yaml, ResolvesMergeKeys) {
  EXPECT_EQ(Yaml("[&a {x: 1, y: 1}, {<<: *a, y: 2}]"), "[{x=1,y=1},{y=2,x=1}]");
  EXPECT_EQ(Yaml("[&a {x: 1}, &b {<<: *a, y: 2}, {<<: [{y: 3}, *b]}]"), "[{x=1},{y=2,x=1},{y=3,x=1}]");
  EXPECT_EQ(Yaml("\"<<\": 1"), "{<<=1}");
  ExpectBeginnings(Yaml, {{"a:\n  <<: 5\n", "f:2:3: the merge key << takes a map"},
                          {"<<: {a: 1}\n<<: {b: 1}\n", "f:2:1: \"<<\" is given twice"}});
}

TEST(Yaml, NamesTheCause) {
  ExpectBeginnings(
      Yaml, {{"a:\n  b: 1\n  b: 2\n", "f:3:3: a: \"b\" is given twice"},
             {"a: 1\n---\nb: 2\n", "f:2:1: the line --- begins a second document"},
             {"---\na: 1\n...\nb: 2\n", "f:3:1: the line ... begins a second document"},
             {" a: 1\nb: 2\n", "f:2:1: this line is indented less than line 1"},
             {"{a: 1}\n{b: 2}\n", "f:2:1: this does not continue the document"},
             {",", "f:1:1: not YAML"},
             {"a: [\n<<<<<<< ours\nx\n=======\ny\n>>>>>>> theirs\n]\n", "f:2:1: this line is the marker of a merge"},
             {"a:\n\tb: 1\n", "f:2:1: this line is indented with a tab"},
             {"a:\n  b: 1\n\tc: 2\n", "f:3:1: this line is indented with a tab"},
             {"a:\n\t- 1\n", "f:2:1: this line is indented with a tab"},
             {"a:\n\u00A0\u00A0b: 1\n", "f:2:1: a no-break space"},
             {"a:\u00A01\nb: 2\n", "f:1:3: a no-break space"},
             {"a: [x,\u00A0y]\n", "f:1:7: a no-break space"},
             {"a: x\u200B\n", "f:1:4: an invisible zero-width space"},
             {"a: \u201Cx\u201D\n", "f:1:4: a typographic quote"},
             {"a: 1\nb: caf\xE9\n", "f:2:4: the byte 0xE9 is not UTF-8"},
             {"a: 1\n\0b: 2\n"s, "f:2:1: the byte 0x00 is no text"},
             {"a: 1\nb: \"x\nc: 2\n", "f:4:1: not YAML: a quote is never closed"},
             {"a: 'x\nc: 2\n  ", "f:3:2: not YAML: a quote is never closed"},
             {"a: [!gen]\n", "f:1:5: YAML takes !gen for a tag"},
             {"a: &a [*a]\n", "f:1:8: this alias stands within the value that it names"},
             {"a:\n- x y\n  - z\n", "f:2:3: this item runs on into the next line, as \"x y - z\""},
             {"a: [x\n  y]\n", "f:1:5: this item runs on into the next line"},
             {"```yaml\na: 1\n```\n", "f:1:1: this line is the fence of a Markdown code block"},
             {"a: 1\nb:2\nc: 3\n", "f:3:2: not YAML: illegal map value"},
             {"a: 1\n// why\nc: 3\n", "f:3:2: not YAML: illegal map value"},
             {"a: x\u00A0# why\n", "f:1:4: a no-break space"},
             {"a: 1\nb:\u00A02\nc: 3\n", "f:2:3: a no-break space"},
             {"# it\u2019s\na: 1 # \u201Cx\u201D\nb: ops: 5\n", "f:3:7: not YAML: illegal map value"},
             {"a: **/x.cc\n", "f:1:4: not YAML: the referenced anchor is not defined"},
             {"a: \"\\d+\"\n", "f:1:7: not YAML: unknown escape character: d"},
             {"a: [1,\n  [2]\nb: 3\n", "f:3:1: not YAML: end of sequence flow not found"},
             {"? [a]\n: b\n", "f:1:3: a key must be one word"}});
}

TEST(Text, InUtf16IsRefusedByName) {
  for (const auto read : {Yaml, Json})
    for (const std::string& text : {"\xFF\xFE[\0]\0"s, "\xFE\xFF\0[\0]"s, "[\0]\0"s})
      EXPECT_TRUE(read(text).ends_with("the file is UTF-16, binary or damaged; save it as UTF-8")) << read(text);
}

TEST(Yaml, TakesFreeTextAsItStands) {
  constexpr std::array<std::string_view, 1> kFree = {"why"};
  EXPECT_EQ(Shown(ReadYaml("why: \u201Ccaf\xE9\u201D\n", "f", kFree)), "{why=\u201Ccaf\xE9\u201D}");
  EXPECT_FALSE(ReadYaml("why: x\nwho: caf\xE9\n", "f", kFree));
  EXPECT_EQ(AsUtf8("caf\xE9 caf\u00E9 \xED\xA0\x80"), "caf\u00E9 caf\u00E9 \u00ED\u00A0\xC2\x80");
}

TEST(Json, ReadsValuesAsTextWithTheirPlaces) {
  const auto root = ReadJson("\uFEFF{\"a\": [1, -2.50],\r\n\r\n  \"b\": {\"c\": true, \"d\": null}}", "f");
  ASSERT_EQ(Shown(root), "{a=[1,-2.50],b={c=true,d=~}}");
  EXPECT_EQ((*root)["a"].Items()[1].Mark().column, 11U);
  EXPECT_EQ((*root)["b"]["c"].Mark().line, 3U);
  EXPECT_EQ((*root)["b"]["c"].Mark().column, 14U);
}

TEST(Json, NamesTheCause) {
  ExpectBeginnings(Json, {{"{\"a\": 1,\n\"a\": 2}", "f:2:1: \"a\" is given twice"},
                          {"[1,\n]", "f:2:1: not JSON: unexpected ']'"},
                          {"[{}\n{}]", "f:2:1: not JSON: unexpected '{'; expected ']'"},
                          {"[\n// why\n1]", "f:2:1: not JSON: invalid literal"},
                          {"{}\n{}", "f:2:1: not JSON: unexpected '{'; expected end of input"},
                          {"[\n=======\n]", "f:2:1: this line is the marker of a merge"},
                          {"[\u00A01]", "f:1:2: a no-break space"},
                          {"[\n\"caf\xE9\"]", "f:2:5: the byte 0xE9 is not UTF-8"},
                          {"[1,\n2", "f:2:2: not JSON: unexpected end of input"},
                          {"[\nnul]", "f:2:4: not JSON: invalid literal"},
                          {" \n", "f: the file is empty"}});
}

TEST(Limits, Depth) {
  const auto nested = [](size_t depth) { return std::string(depth, '[') + std::string(depth, ']'); };
  for (const auto read : {Yaml, Json}) {
    EXPECT_EQ(read(nested(kDepthMax)), nested(kDepthMax));
    ExpectBeginnings(read, {{nested(kDepthMax + 1), "f:1:65: lists and maps are nested too deeply"},
                            {nested(100'000), "f:1:65: lists and maps are nested too deeply"}});
  }
  ExpectBeginnings(Yaml, {{"- &a " + nested(kDepthMax - 1) + "\n- [*a]\n", "f:2:4: lists and maps are nested too"}});
}

TEST(Limits, AliasesCountAsWhatTheyStandFor) {
  std::string doubling = "- &a0 x\n", long_text = "- &a " + std::string(kMebibyte, 'x') + "\n";
  for (int i = 0; i < 40; ++i) {
    doubling += "- &a" + std::to_string(i + 1) + " [*a" + std::to_string(i) + ", *a" + std::to_string(i) + "]\n";
    long_text += "- *a\n";
  }
  for (const std::string& text : {doubling, long_text}) {
    const auto read = ReadYaml(text, "f");
    ASSERT_FALSE(read);
    EXPECT_TRUE(read.error().message.contains("the aliases make the file too large")) << read.error().message;
  }
}

TEST(Limits, Size) {
  EXPECT_EQ(Yaml(std::string(kYamlBytesMax + 1, '#')), "f: the file is too large; the limit is 2 MiB");
  const support::Scratch scratch;
  const std::string path = scratch.Path("f");
  EXPECT_EQ(ReadFile(path, kMebibyte).error().code, model::Code::kNotFound);
  std::ofstream(path) << std::string(kMebibyte, '#');
  EXPECT_EQ(ReadFile(path, kMebibyte)->size(), kMebibyte);
  std::ofstream(path, std::ios::app) << '#';
  EXPECT_EQ(ReadFile(path, kMebibyte).error().message, path + ": the file is too large; the limit is 1 MiB");
  EXPECT_TRUE(ReadFile(scratch.Path(""), kMebibyte).error().message.ends_with("Is a directory"));
}

}  // namespace
}  // namespace csnake::input
