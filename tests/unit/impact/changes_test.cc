// From a diff to what has to be tried again.
#include "campaign/impact/changes.h"

#include <gtest/gtest.h>

#include <map>

#include "campaign/impact/affected.h"
#include "campaign/impact/follow_up.h"

namespace csnake::impact {
namespace {

constexpr const char* kText =
    "const int kAttempts = 3;\n"             // 1
    "int Drain(int n) {\n"                   // 2
    "  while (n > 0) { --n; }\n"             // 3
    "  return '}' + n;  // }\n"              // 4
    "}\n"                                    // 5
    "\n"                                     // 6
    "void Resend() {\n"                      // 7
    "  for (int i = 0; i < 1'000; ++i) {\n"  // 8
    "  }\n"                                  // 9
    "}\n";                                   // 10

// Two tests that ran without a fault: one enters Drain, one Serve.
class Stored final : public store::Reader {
 public:
  model::Result<model::Catalogue> ReadCatalogue() const override;
  model::Result<std::vector<store::Workload>> ReadWorkloads() const override {
    return std::vector<store::Workload>{
        {.name = "T.Drains", .adapter = "", .binary = "", .excluded = ""},
        {.name = "T.Serves", .adapter = "", .binary = "", .excluded = "", .arguments = {"./serves.sh"}}};
  }
  model::Result<void> ForEachRun(std::string_view workload,
                                 const std::function<void(const model::Run&)>& visit) const override {
    model::Run run;
    run.workload = workload;
    run.observations[{.site = {workload == "T.Drains" ? 1ULL : 3ULL}, .parent_loop = {}}].count = 1;
    visit(run);
    if (workload != "T.Serves" || !resends_after_fault) return {};
    run.fault = model::Fault{{3}, model::Kind::kDelay, 0};
    run.observations[{.site = {2}, .parent_loop = {}}].count = 1;
    run.observations[{.site = {7}, .parent_loop = {}, .callers = {model::FunctionId{102}, {}}}].count = 1;
    visit(run);
    return {};
  }

  bool resends_after_fault = false;  // A delay in Serve leads into Resend, which calls a function with site 7.
};

// Drain has site 1, Resend site 2, Serve (another file) site 3.
model::Catalogue Code() {
  model::Catalogue code;
  for (const auto& [id, name, file, line] :
       {std::tuple(1, "Drain", "src/a.cc", 2), {2, "Resend", "src/a.cc", 7}, {3, "Serve", "src/b.cc", 1}}) {
    const model::FunctionId function{static_cast<uint64_t>(id) + 100};
    const model::SiteId site{static_cast<uint64_t>(id)};
    code.functions[function] = {.id = function, .name = name, .file = file, .line = line, .branches = {}};
    model::Site& loop = code.sites[site];
    loop.id = site, loop.kind = model::Kind::kDelay, loop.file = file, loop.line = line + 1, loop.function = function;
  }
  return code;
}

model::Result<model::Catalogue> Stored::ReadCatalogue() const { return Code(); }

// Where a change is, in a project whose other files are `others`.
Changes At(const ChangedLines& lines, std::map<std::string, std::string> others = {},
           const model::Catalogue& code = Code()) {
  others.emplace("src/a.cc", kText);
  Sources sources{.text_of = [&](const std::string& file) { return std::optional(others.at(file)); }};
  for (const auto& [file, text] : others) {
    sources.files.push_back(file);
    if (!file.starts_with("src/")) sources.of_tests.insert(file);
  }
  return ChangesIn(lines, code, sources);
}

TEST(Changes, ALineBelongsToItsFunction) {
  for (const auto& [line, function] :
       {std::pair(2, "Drain"), {4, "Drain"}, {5, "Drain"}, {7, "Resend"}, {10, "Resend"}}) {
    EXPECT_EQ(At({{"src/a.cc", {line}}}).functions, std::set<std::string>{function}) << line;
    EXPECT_EQ(At({{"src/a.cc", {line}}}).everything, "");
  }
}

TEST(Changes, AConstantConcernsThoseWhoMentionIt) {
  EXPECT_NE(At({{"src/a.cc", {1}}}).everything, "") << "the program differs, and no user of it can be found";
  const Changes changes = At({{"src/a.cc", {1}}}, {{"src/b.cc", "void Serve() {\n  Try(kAttempts);\n}\n"}});
  EXPECT_EQ(changes.functions, std::set<std::string>{"Serve"});
  EXPECT_EQ(changes.everything, "");
}

TEST(Changes, AFunctionWithoutFaultPointsConcernsItsCallersAndThoseItCalls) {
  model::Catalogue code = Code();
  code.sites.erase({2});  // Of Resend.
  EXPECT_TRUE(At({{"src/a.cc", {8}}}, {}, code).functions.empty());
  EXPECT_EQ(At({{"src/a.cc", {8}}}, {{"src/b.cc", "void Serve() {\n  Resend();\n}\n"}}, code).functions,
            std::set<std::string>{"Serve"});
  const std::map<std::string, std::string> main = {
      {"src/main.cc", "#include \"a.h\"\nint main() {\n  return Drain(3);\n}\n"}};
  EXPECT_EQ(At({{"src/main.cc", {3}}}, main, code).functions, std::set<std::string>{"Drain"});
}

TEST(Changes, WhatCannotBeFollowedIsAReasonToTryEverything) {
  EXPECT_NE(At({{"src/t.h", {1}}}, {{"src/t.h", "bool operator<(T a, T b) { return a.n < b.n; }\n"}})
                .everything.find("src/t.h:1"),
            std::string::npos);
  EXPECT_NE(At({{"src/t.h", {1}}}, {{"src/t.h", "int F() {\n"}}).everything.find("src/t.h:1"), std::string::npos);
}

TEST(Changes, ThatReachMainNameTheirLine) {
  model::Catalogue code = Code();
  code.functions.at(model::FunctionId{103}).name = "main";
  const std::map<std::string, std::string> files = {{"src/b.cc", "int main() {\n  puts(VERSION);\n}\n"},
                                                    {"src/version.h", "\n#define VERSION \"7\"\n"}};
  EXPECT_EQ(At({{"src/a.cc", {3}}, {"src/version.h", {2}}}, files, code).everything,
            "src/version.h:2 changed, and main depends on it");
  EXPECT_EQ(At({{"src/b.cc", {2}}}, files, code).everything, "src/b.cc:2 changed, and main depends on it");
}

constexpr const char* kTestText =
    "struct KvTest : testing::Test {\n"                   // 1
    "  void SetUp() override { Drain(1); }\n"             // 2
    "};\n"                                                // 3
    "TEST_F(KvTest, Slow) { EXPECT_EQ(Drain(2), 0); }\n"  // 4
    "TEST_CASE(\"a fast disk\", \"[disk]\") {}\n";        // 5

TEST(Changes, OfTestCodeConcernTests) {
  const std::map<std::string, std::string> tests = {{"test/a_test.cc", kTestText}};
  const std::set<std::string> slow = {"KvTest", "Slow"}, fast = {"a", "fast", "disk"};
  for (const auto& [line, test] : {std::pair(4, slow), {5, fast}, {2, slow}}) {
    const Changes changes = At({{"test/a_test.cc", {line}}}, tests);
    EXPECT_EQ(changes.tests, std::set<std::set<std::string>>{test}) << line;
    EXPECT_TRUE(changes.functions.empty() && changes.everything.empty()) << line;
  }
}

TEST(Changes, AffectTheirFaultsNeighboursAndTests) {
  model::Findings findings;
  model::Edge edge;
  edge.cause = {{3}, model::Kind::kDelay, 0}, edge.effect = {{1}, model::Kind::kDelay, 0};
  findings.edges.push_back(edge);
  const auto affected = AffectedBy({.functions = {"Drain"}}, Stored(), findings, Code());
  ASSERT_TRUE(affected) << affected.error().message;
  EXPECT_EQ(affected->sites, (std::set<model::SiteId>{{1}, {3}}));
  EXPECT_EQ(affected->tests, std::set<std::string>{"T.Drains"});
}

TEST(Changes, OfWhatNoTestEntersCostNoRun) {
  const auto affected = AffectedBy({.functions = {"Resend"}}, Stored(), {}, Code());
  ASSERT_TRUE(affected) << affected.error().message;
  EXPECT_TRUE(affected->tests.empty());
}

TEST(Changes, OfATestMakeItsRunsWorthless) {
  // The second is a command that is named after no test of the sources, so it may run the changed one.
  for (const Changes& changes : {Changes{.tests = {{"T", "Serves"}}, .all_tests = {{"T", "Drains"}, {"T", "Serves"}}},
                                 Changes{.tests = {{"U", "New"}}, .all_tests = {{"T", "Drains"}, {"U", "New"}}}}) {
    const auto affected = AffectedBy(changes, Stored(), {}, Code());
    ASSERT_TRUE(affected) << affected.error().message;
    EXPECT_EQ(affected->changed_tests, std::set<std::string>{"T.Serves"});
    EXPECT_TRUE(affected->tests.empty() && affected->sites.empty());
  }
}

TEST(Changes, OfAnErrorHandlerConcernTheFaultsThatLeadIntoItAndWhatItCalls) {
  Stored stored;
  stored.resends_after_fault = true;
  const auto affected = AffectedBy({.functions = {"Resend"}}, stored, {}, Code());
  ASSERT_TRUE(affected) << affected.error().message;
  EXPECT_EQ(affected->tests, std::set<std::string>{"T.Serves"});
  EXPECT_EQ(affected->sites, (std::set<model::SiteId>{{2}, {3}, {7}}));
}

TEST(Changes, AMacroConcernsTheFilesWhoseConditionsMentionIt) {
  const Changes changes = At({{"src/on.h", {1}}}, {{"src/on.h", "#define FAST 1\n"},
                                                   {"src/b.cc", "void Serve() {\n#if FAST\n  Go();\n#endif\n}\n"}});
  EXPECT_EQ(changes.functions, std::set<std::string>{"Serve"});
}

TEST(Changes, AChangedConditionConcernsItsWholeFile) {
  const Changes changes = At({{"src/b.cc", {4}}}, {{"src/b.cc", "void Serve() {\n  Go();\n}\n#pragma pack(1)\n"}});
  EXPECT_EQ(changes.functions, std::set<std::string>{"Serve"});
  EXPECT_EQ(changes.everything, "");
}

TEST(Changes, APieceThatAnotherFileIncludesConcernsEverything) {
  for (const char* piece : {"6\n", "X(Serve, 6)\n"})
    EXPECT_NE(At({{"src/n.def", {1}}}, {{"src/n.def", piece}, {"src/b.cc", "void Serve() {\n  X();\n}\n"}}).everything,
              "")
        << piece;
}

TEST(Changes, AConstantOfTheProductConcernsTheTestsThatMentionIt) {
  const Changes changes = At({{"src/a.cc", {1}}}, {{"test/t.cc", "TEST(Kv, Slow) { Drain(kAttempts); }\n"}});
  EXPECT_EQ(changes.tests, (std::set<std::set<std::string>>{{"Kv", "Slow"}}));
}

TEST(Changes, AnAssignmentConcernsTheReadersOfItsVariable) {
  const auto readers_of = [](const std::string& line) {
    return At({{"src/b.cc", {2}}}, {{"src/b.cc", "void Serve() {\n" + line + "\n}\n"},
                                    {"src/n.h", "int n;\nvoid Set(int to) { n = to; }\n"}})
        .readers;
  };
  for (const char* line : {"n = 6;", "if (x) n += 6;", "limits->n = 6;", "++n;", "n[i] = 6;", "Set(6);"})
    EXPECT_TRUE(readers_of(line).contains("Drain")) << line;
  for (const char* line : {"int n = 6;", "if (n == 6 || n <= 2) Go();"}) EXPECT_TRUE(readers_of(line).empty()) << line;
}

TEST(Changes, OfAFunctionThatNoRunHasSeenConcernTheTestsOfItsCallers) {
  const Changes changes = At({{"src/a.cc", {8}}}, {{"src/b.cc", "void Serve() {\n  Resend();\n}\n"}});
  const auto affected = AffectedBy(changes, Stored(), {}, Code());
  ASSERT_TRUE(affected) << affected.error().message;
  EXPECT_EQ(affected->tests, std::set<std::string>{"T.Serves"});
  EXPECT_EQ(affected->sites, (std::set<model::SiteId>{{2}, {3}}));
}

TEST(Changes, OfAFixtureConcernItsTestsThoughAnotherCallsItsOwnSetUp) {
  for (const char* fixture :
       {"struct A : Test { void SetUp() override { Drain(1); } };\n", "void A::SetUp() { Drain(1); }\n"}) {
    const std::string text = std::string(fixture) + "TEST_F(A, Runs) {}\nTEST_F(B, Restarts) { SetUp(); }\n";
    EXPECT_TRUE(At({{"test/t.cc", {1}}}, {{"test/t.cc", text}}).tests.contains({"A", "Runs"})) << fixture;
  }
}

TEST(FollowUp, ANewEdgeBringsTheWayBackToItsCause) {
  const Links before = {{{2}, {3}}, {{3}, {1}}, {{3}, {4}}, {{5}, {6}}};
  EXPECT_EQ(FollowUp(before, {{{1}, {2}}}), (std::set<model::SiteId>{{1}, {2}, {3}}));
  EXPECT_EQ(FollowUp(before, {{{1}, {5}}}), (std::set<model::SiteId>{{5}}));
  EXPECT_TRUE(FollowUp(before, before).empty());
}

// A slow loop has always caused a timeout, and after the change that timeout brings the loop more work.
TEST(FollowUp, ANewEdgeBringsTheOtherEffectsOfItsCause) {
  const Links before = {{{1}, {2}}, {{3}, {4}}};
  EXPECT_EQ(FollowUp(before, {{{1}, {1}}}), (std::set<model::SiteId>{{1}, {2}}));
}

// Another option of the compiler may do that.
TEST(Changes, FaultPointsThatAreNewCountAsChanged) {
  model::Catalogue now = Code();
  model::Site& added = now.sites[{4}] = now.sites.at({3});
  added.id = {4};
  const auto affected = AffectedBy({}, Stored(), {}, now);
  ASSERT_TRUE(affected) << affected.error().message;
  EXPECT_EQ(affected->sites, (std::set<model::SiteId>{{3}, {4}}));
}

}  // namespace
}  // namespace csnake::impact
