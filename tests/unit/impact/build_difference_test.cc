#include "campaign/impact/build_difference.h"

#include <gtest/gtest.h>

namespace csnake::impact {
namespace {

// A program whose function Serve has a site, and uses a constant of a header.
struct Program {
  std::map<std::string, std::string> texts = {{"src/limits.h", "const int kTries = 1;\n"},
                                              {"src/serve.cc", "void Serve() {\n  Try(kTries);\n}\n"},
                                              {"test/load.cc", "TEST(Load, Runs) { Serve(); }\n"},
                                              {"/usr/include/stdio.h", "int puts();\n"}};
  model::BuildRecord record = {.units = {{"src/serve.cc", {.options = 1, .headers = 1}}}, .foreign = {{"libz.a", 1}}};

  Snapshot Built() const {
    model::BuildRecord whole = record;
    for (const auto& [name, text] : texts)
      whole.files[name] = {.content = store::ContentHash(text), .product = !name.starts_with("test/")};
    return {.builds = {{"server", whole}},
            .text_of = [all = texts](const std::string& name, uint64_t) { return std::optional(all.at(name)); }};
  }
};

Changes From(const Snapshot& now, const std::set<std::string>& in_soaks = {}) {
  model::Catalogue code;
  code.functions[{1}] = {.id = {1}, .name = "Serve", .file = "src/serve.cc", .line = 1, .branches = {}};
  code.sites[{2}].function = {1};
  return Explain({"server"}, in_soaks, {Program().Built(), code}, {now, code});
}

Program WithMoreTries() {
  Program program;
  program.texts["src/limits.h"] = "const int kTries = 6;\n";
  return program;
}

TEST(BuildDifference, AChangedSourceConcernsItsUsers) {
  const Changes changes = From(WithMoreTries().Built());
  EXPECT_EQ(changes.functions, std::set<std::string>{"Serve"});
  EXPECT_EQ(changes.everything, "");
}

TEST(BuildDifference, AChangedSourceHidesNoOtherDifference) {
  const std::map<std::string, std::function<void(Program&)>> others = {
      {"compiled with other options", [](Program& one) { one.record.units["src/serve.cc"].options = 2; }},
      {"linked with other options", [](Program& one) { one.record.link_options = 2; }},
      {"libz.a differs", [](Program& one) { one.record.foreign["libz.a"] = 2; }},
      {"liba.a differs", [](Program& one) { one.record.foreign["liba.a"] = 1; }},
      {"/usr/include/stdio.h changed", [](Program& one) { one.texts["/usr/include/stdio.h"] = ""; }}};
  for (const auto& [reason, change] : others) {
    Program program = WithMoreTries();
    change(program);
    EXPECT_TRUE(From(program.Built()).everything.contains(reason)) << reason;
  }
}

TEST(BuildDifference, WhatIsNotRecordedExplainsNothing) {
  EXPECT_TRUE(From(Program().Built()).everything.contains("none of its sources"));
  EXPECT_TRUE(From({}).everything.contains("no record"));
  Snapshot edited = WithMoreTries().Built();
  edited.text_of = [](const std::string&, uint64_t) { return std::optional<std::string>(); };
  EXPECT_TRUE(From(edited).everything.contains("src/limits.h"));
}

TEST(BuildDifference, AnotherCheckoutFolderExplainsAnotherBuildId) {
  Program moved;
  moved.record.place = 2;
  const Changes changes = From(moved.Built());
  EXPECT_TRUE(changes.everything.empty() && changes.functions.empty()) << changes.everything;
}

TEST(BuildDifference, TestCodeThatASoakRunsIsItsLoad) {
  Program program;
  program.texts["test/load.cc"] = "TEST(Load, Runs) { Serve(); Serve(); }\n";
  EXPECT_EQ(From(program.Built()).everything, "");
  EXPECT_TRUE(From(program.Built(), {"server"}).everything.contains("a soak runs it"));
}

TEST(BuildRecord, IsReadFromTheEndOfAFileAndOnlyWhole) {
  Program program;
  program.texts["src/a\tb\n.h"] = "";
  const model::BuildRecord record = program.Built().builds.at("server");
  const std::string bytes = model::Encode(record);
  EXPECT_EQ(model::DecodeBuildRecord("\177ELF and code" + bytes), record);
  for (size_t i = 0; i < bytes.size(); ++i) {
    std::string damaged = bytes;
    damaged[i] = static_cast<char>(damaged[i] ^ 1);
    EXPECT_FALSE(model::DecodeBuildRecord(damaged)) << i;
    EXPECT_FALSE(model::DecodeBuildRecord(bytes.substr(i + 1))) << i;
  }
}

}  // namespace
}  // namespace csnake::impact
