// csnake.yml as people write it, and its limits.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "config/config.h"
#include "config/input/limits.h"
#include "config_fixture.h"

namespace csnake::config {
namespace {

using Words = std::vector<std::string>;

class AsWritten : public ConfigTest {
 protected:
  static std::string WithCommand(const std::string& run) {
    return "version: 1\nsoaks:\n- name: s\n  run: " + run + "\n";
  }

  // The command after the advice about `run` is pasted in its place.
  Words Advised(const std::string& run) {
    const std::string said = ErrorOf(WithCommand(run));
    EXPECT_TRUE(said.starts_with("csnake.yml:4:") && said.contains("soaks: run: this is one string")) << said;
    const auto config = LoadText(WithCommand(said.substr(said.find("write [") + 6)));
    return config ? config->soaks[0].run : Words{config.error().message};
  }

  void Touch(const std::string& name, const std::string& text = "") { std::ofstream(directory_ / name) << text; }
};

TEST_F(AsWritten, MergeKeysShareSettings) {
  const auto config = LoadText(
      "version: 1\nx-base: &base {adapter: command, run: [a], cpus: 2}\n"
      "tests:\n- {<<: *base, name: one}\n- {<<: *base, name: two, cpus: 3}\n");
  ASSERT_TRUE(config) << config.error().message;
  EXPECT_EQ(config->tests[0], (config::Test{.adapter = "command", .name = "one", .run = {"a"}, .cpus = 2}));
  EXPECT_EQ(config->tests[1].cpus, 3);
  EXPECT_TRUE(ErrorOf("version: 1\nbase: &base {cpus: 2}\n").ends_with("must begin with x-"));
}

TEST_F(AsWritten, NothingIsDroppedOrGuessed) {
  EXPECT_TRUE(ErrorOf("version: 1\n---\nsoaks: []\n").starts_with("csnake.yml:2:1: the line --- begins a second"));
  EXPECT_TRUE(ErrorOf("version: 1\nproject: {name: caf\xE9}\n").starts_with("csnake.yml:2:17: the byte 0xE9"));
  for (const std::string patterns : {"src/**, lib/**", "src/** lib/**"})
    EXPECT_TRUE(ErrorOf("version: 1\nproject:\n  include: " + patterns)
                    .starts_with("csnake.yml:3:12: project.include: several values need brackets"));
  EXPECT_EQ(ErrorOf("version: 1\nfaults:\n  error_types: kv::Result<int, Rc>\n"), "no error");
  EXPECT_TRUE(ErrorOf(WithCommand("[a, {n}]")).ends_with("needs quotes, such as \"{n}\""));
}

TEST_F(AsWritten, ACommandInOneStringGetsAListToPaste) {
  Touch("relay");
  EXPECT_EQ(Advised("./relay one"), (Words{"./relay", "one"}));
  EXPECT_EQ(Advised("[\"./relay one\"]"), (Words{"./relay", "one"}));
  EXPECT_EQ(Advised("build/unbuilt --threads 4"), (Words{"build/unbuilt", "--threads", "4"}));
  EXPECT_EQ(Advised("./unbuilt, one"), (Words{"./unbuilt", "one"}));
  EXPECT_EQ(Advised("sh scripts/load.sh"), (Words{"sh", "scripts/load.sh"}));
  EXPECT_EQ(Advised("N=1 ./relay \"a b\""), (Words{"sh", "-c", "N=1 ./relay \"a b\""}));
}

TEST_F(AsWritten, AProgramsPathMayHoldSpaces) {
  Touch("relay");
  Touch("relay --two");
  for (const char* path : {"./relay --two", "my build/not yet built"})
    EXPECT_EQ(LoadText(WithCommand(path)).value().soaks[0].run, Words{path});
}

TEST_F(AsWritten, FilesMayEndInYaml) {
  Touch("csnake.yaml", "version: 1\nproject: {name: long}\n");
  Touch("csnake-triage.yaml");
  const Sources sources{.directory = directory_ / "deep", .file = {}, .flags = {}, .environment = {}};
  EXPECT_EQ(Load(sources).value().name, "long");
  EXPECT_EQ(Load(sources).value().gate.triage, "csnake-triage.yaml");
  Touch("csnake-triage.yml");
  EXPECT_TRUE(Load(sources).error().message.contains("csnake-triage.yml and csnake-triage.yaml both exist"));
  EXPECT_TRUE(ErrorOf("version: 1\n").starts_with("csnake.yml and csnake.yaml both exist"));
}

TEST_F(AsWritten, ABrokenLinkDoesNotGiveWayToTheFileAbove) {
  std::filesystem::create_symlink("nowhere", directory_ / "deep/csnake.yml");
  EXPECT_TRUE(LoadText("version: 1\n").error().message.ends_with("deep/csnake.yml: No such file or directory"));
}

TEST_F(AsWritten, VaryHasLimits) {
  const auto with = [](size_t names, const std::string& values) {
    std::string run = "[a", vary;
    for (size_t i = 0; i < names; ++i) {
      run += ", \"{n" + std::to_string(i) + "}\"";
      vary += "    n" + std::to_string(i) + ": " + values + "\n";
    }
    return WithCommand(run + "]") + "  vary:\n" + vary;
  };
  const std::string ten = "[0, 1, 2, 3, 4, 5, 6, 7, 8, 9]";
  EXPECT_EQ(ErrorOf(with(4, ten)), "no error");
  for (const std::string& text : {with(5, ten), with(64, "[0, 1]"), with(4, ten) + "- {name: t, run: a}\n"})
    EXPECT_TRUE(ErrorOf(text).ends_with("the limit is 10000 for all soaks together")) << ErrorOf(text);
  EXPECT_TRUE(ErrorOf(with(input::kVaryNamesMax + 1, "[0]")).ends_with("too many names; the limit is 64"));
}

TEST_F(AsWritten, ARegularExpressionHasALimit) {
  const auto with = [](size_t size) {
    return "version: 1\ntests: [{adapter: gtest, binary: a, match: '" + std::string(size, 'a') + "'}]\n";
  };
  EXPECT_EQ(ErrorOf(with(input::kPatternBytesMax)), "no error");
  EXPECT_TRUE(ErrorOf(with(input::kPatternBytesMax + 1)).contains("match: the regular expression is too long"));
}

}  // namespace
}  // namespace csnake::config
