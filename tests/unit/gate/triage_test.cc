// Decisions of people: reading, and editing that leaves everything else alone.
#include "store/committed/triage.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <sstream>

#include "tests/unit/gate/names.h"

namespace csnake::gate {
namespace {

constexpr const char* kFile =
    "# Ours.\n"
    "version: 1\n"
    "findings:\n"
    "  # Ann looks into it.\n"
    "  - {id: c-bbb, state: accepted, reason: \"a {brace}, a \\\"quote\\\"\", owner: ann, expires: 2027-01-31}"
    "  # see 412\n"
    "  - {id: c-ddd, state: expected, reason: it's meant}\n"
    "# The end.\n";

Decision About(const std::string& id, const std::string& reason = "known") {
  return {.id = id, .state = State::kAccepted, .reason = reason};
}

std::vector<std::string> Lines(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream in(text);
  for (std::string line; std::getline(in, line);) lines.push_back(line);
  return lines;
}

TEST(Triage, Reads) {
  const auto decisions = DecisionsFromText(kFile, "t.yml");
  ASSERT_TRUE(decisions) << decisions.error().message;
  ASSERT_EQ(decisions->size(), 2U);
  EXPECT_EQ(decisions->front(), (Decision{"c-bbb", State::kAccepted, "a {brace}, a \"quote\"", "ann", "2027-01-31"}));
  EXPECT_TRUE(DecisionsFromText("", "t.yml")->empty());
  EXPECT_TRUE(DecisionsFromText("version: 1\nfindings:\n", "t.yml")->empty());
}

TEST(Triage, HoldsThroughItsLastDay) {
  const Decision decision{.id = "c-a", .reason = "r", .expires = "2027-01-31"};
  EXPECT_FALSE(IsExpired(decision, "2027-01-31"));
  EXPECT_TRUE(IsExpired(decision, "2027-02-01"));
  EXPECT_FALSE(IsExpired(About("c-a"), "2999-01-01"));
}

TEST(Triage, SaysWhatIsWrongAndWhere) {
  const std::string head = "version: 1\nfindings:\n";
  const std::vector<std::pair<std::string, std::string>> wrong = {
      {head + "  - {id: c-a, state: accepted}\n", "t.yml:3:5: needs a `reason`"},
      {head + "  - {id: c-a, state: fine, reason: r}\n", "not `fine`"},
      {head + "  - {id: c-a, state: accepted, reason: r, expires: soon}\n", "not `soon`"},
      {head + "  - {id: c-a, state: accepted, reason: r, expires: 2027-02-30}\n", "not `2027-02-30`"},
      {head + "  - {id: c-a, state: accepted, reason: r, until: 2027}\n", "unknown key `until`"},
      {head + "  - {id: c-a, state: accepted, reason: r}\n  - {id: c-a, state: accepted, reason: r}\n",
       "decided twice"},
      {"findings: [\n", "t.yml:"},
      {"[]\n", "version: 1"}};
  for (const auto& [text, expected] : wrong) {
    const auto decisions = DecisionsFromText(text, "t.yml");
    ASSERT_FALSE(decisions) << text;
    EXPECT_NE(decisions.error().message.find(expected), std::string::npos) << decisions.error().message;
  }
}

TEST(Triage, AnEditChangesItsLineAlone) {
  Decision decision = About("c-bbb", "still \"so\" \\ }");
  const auto changed = SetDecision(kFile, decision, "t.yml");
  ASSERT_TRUE(changed) << changed.error().message;
  auto before = Lines(kFile), after = Lines(*changed);
  ASSERT_EQ(before.size(), after.size());
  for (size_t i = 0; i < before.size(); ++i) EXPECT_EQ(before[i] == after[i], i != 4) << after[i];
  EXPECT_TRUE(after[4].ends_with("}  # see 412")) << after[4];
  EXPECT_EQ(DecisionsFromText(*changed, "t.yml")->front(), decision);
}

TEST(Triage, ANewDecisionGoesToItsPlaceAboveTheNextOnesComment) {
  const auto lines = Lines(*SetDecision(kFile, About("c-aaa"), "t.yml"));
  EXPECT_TRUE(lines[3].starts_with("  - {id: c-aaa")) << lines[3];
  EXPECT_EQ(lines[4], "  # Ann looks into it.");
  EXPECT_TRUE(Lines(*SetDecision(kFile, About("c-eee"), "t.yml"))[6].starts_with("  - {id: c-eee"));
}

TEST(Triage, AnEntryOverSeveralLinesIsLeftToItsAuthor) {
  const std::string text = "version: 1\nfindings:\n  - id: c-a\n    state: accepted\n    reason: r  # important\n";
  EXPECT_EQ(DecisionsFromText(text, "t.yml")->size(), 1U);
  EXPECT_FALSE(SetDecision(text, About("c-a"), "t.yml"));
  EXPECT_FALSE(RemoveDecision(text, "c-a", "t.yml"));
}

TEST(Triage, ADecisionFollowsItsFinding) {
  using Ids = std::vector<std::pair<std::string, std::string>>;
  const std::string text = *RenameDecisions(kFile, Ids{{"c-bbb", "c-ccc"}}, "t.yml");
  EXPECT_EQ(DecisionsFromText(text, "t.yml")->front(),
            (Decision{"c-ccc", State::kAccepted, "a {brace}, a \"quote\"", "ann", "2027-01-31"}));
  EXPECT_NE(text.find("# see 412"), std::string::npos);
  EXPECT_EQ(*RenameDecisions(kFile, Ids{{"c-zzz", "c-ccc"}}, "t.yml"), kFile);
  EXPECT_EQ(*RenameDecisions(kFile, Ids{{"c-bbb", "c-ddd"}}, "t.yml"), kFile) << "c-ddd has a decision of its own";
}

// Whatever is set and removed in whatever order: the file holds that and no comment is lost.
TEST(Triage, ManyEdits) {
  for (uint32_t seed = 1; seed <= 100; ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    std::mt19937 random(seed);
    std::string text = seed % 3 == 0 ? "" : seed % 3 == 1 ? kFile : "version: 1\nfindings: []  # none yet\n";
    const auto comments = std::ranges::count(text, '#');
    std::vector<Decision> expected = *DecisionsFromText(text, "t.yml");
    for (int step = 0; step < 12; ++step) {
      const std::string id = "c-" + std::string(3, static_cast<char>('a' + random() % 6));
      const auto known = std::ranges::find(expected, id, &Decision::id);
      if (known != expected.end() && random() % 3 == 0 && comments < 4) {
        text = *RemoveDecision(text, id, "t.yml");
        expected.erase(known);
        continue;
      }
      const Decision decision =
          About(id, std::string("it's \"") + static_cast<char>('!' + random() % 90) + "\" # }, {");
      const auto changed = SetDecision(text, decision, "t.yml");
      ASSERT_TRUE(changed) << changed.error().message << "\n" << text;
      text = *changed;
      if (known != expected.end())
        *known = decision;
      else
        expected.push_back(decision);
    }
    std::ranges::sort(expected, {}, &Decision::id);
    const auto read = DecisionsFromText(text, "t.yml");
    ASSERT_TRUE(read) << read.error().message << "\n" << text;
    EXPECT_EQ(*read, expected) << text;
    for (const char* comment : {"# Ours.", "# Ann looks into it.", "# see 412", "# The end."})
      EXPECT_TRUE(seed % 3 != 1 || text.find(comment) != std::string::npos) << comment << "\n" << text;
  }
}

}  // namespace
}  // namespace csnake::gate
