// The triage file, the baseline and guards as people write and merge them.
#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "gate/rules/guard.h"
#include "store/committed/baseline.h"
#include "store/committed/triage.h"
#include "tests/unit/gate/names.h"

namespace csnake::gate {
namespace {

using Cases = std::vector<std::pair<std::string, std::string>>;

template <typename Read>
void ExpectRefusals(const Read& read, const Cases& cases) {
  for (const auto& [text, beginning] : cases) {
    const auto result = read(text, "f");
    ASSERT_FALSE(result) << text;
    EXPECT_TRUE(result.error().message.starts_with(beginning)) << result.error().message << "\n" << text;
  }
}

std::string Line(const std::string& id) { return "- {id: " + id + ", state: accepted, reason: \"r\"}"; }

model::Result<std::string> Add(const std::string& text, const std::string& name) {
  return SetDecision(text, {.id = "c-5", .reason = "r"}, name);
}

TEST(TriageFile, NoSlipHidesADecision) {
  const std::string head = "version: 1\nfindings:\n";
  const std::vector<std::string> baseline = {"c-12ab", "c-34cd"};
  const auto read = [&](const std::string& text, const std::string& name) {
    return DecisionsFromText(text, name, baseline);
  };
  ExpectRefusals(read,
                 {{"version: 1\nfinding:\n" + Line("c-9"), "f:2:1: unknown key `finding`"},
                  {head + "findings:\n" + Line("c-9"), "f:3:1: \"findings\" is given twice"},
                  {head + "---\n" + head + Line("c-9"), "f:3:1: the line --- begins a second document"},
                  {head + "- {id: a, id: b}", "f:3:11: findings: \"id\" is given twice"},
                  {head + "- id: a\n  state: accepted\n  reason: \"r\n  expires: 2020-01-01\n",
                   "f:7:1: not YAML: a quote is never closed"},
                  {head + "- {id: a, state: accepted, reason: r, expires: 2027-+1-31}", "f:3:48: `expires` is a day"},
                  {head + Line("c-12"), "f:3:8: `c-12` is not the exact id of a finding; write c-12ab"},
                  {head + Line("34CD"), "f:3:8: `34CD` is not the exact id of a finding; write c-34cd"},
                  {head + Line("c-34cd."), "f:3:8: `c-34cd.` is not the exact id"}});
  EXPECT_EQ(read("# Ours.\rversion: 1\rfindings:\r" + Line("c-12ab") + "\r" + Line("c-9"), "f").value().size(), 2U);
  EXPECT_EQ(read(head + "- {id: a, state: accepted, reason: caf\xE9}", "f").value()[0].reason, "caf\u00E9");
}

TEST(TriageFile, AnEditKeepsTheLayout) {
  const std::string head = "version: 1\nfindings:\n", added = Line("c-5") + "\n";
  const std::string block = "- id: c-1\n  state: expected\n  reason: >\n    r\n";
  const std::string apart = "-\n  {id: c-9, state: expected, reason: 'it''s }'}\n";
  const Cases cases = {
      {"# Ours.\n", "# Ours.\n" + head + "  " + added},
      {"version: 1", head + "  " + added},
      {"version: 1\nfindings: ~ # none\n...\n", "version: 1\nfindings: # none\n  " + added + "...\n"},
      {head + block + "# End.\n", head + block + added + "# End.\n"},
      {"findings:\n" + block + "version: 1\n", "findings:\n" + block + added + "version: 1\n"},
      {head + apart, head + added + apart},
      {"\uFEFFversion: 1\r\nfindings: []\r\n", "\uFEFFversion: 1\r\nfindings:\r\n  " + Line("c-5") + "\r\n"}};
  for (const auto& [before, after] : cases) {
    const auto edited = Add(before, "f");
    EXPECT_EQ(edited ? *edited : edited.error().message, after);
  }
  EXPECT_EQ(RemoveDecision(head + added + apart, "c-9", "f").value(), head + added);
}

TEST(TriageFile, AnEditThatWouldBreakItIsRefused) {
  ExpectRefusals(Add, {{"version: 1\nfindings: [{id: c-f, state: expected, reason: x}]\n", "f:2:11: csnake changes"},
                       {"{version: 1, findings: []}\n", "f:1:1: csnake changes"},
                       {"version: 1\nfindings:\n- {id: c-5, state: expected, reason: &why x}\n"
                        "- {id: c-6, state: expected, reason: *why}\n",
                        "f is left as it is"}});
}

TEST(TriageFile, TheLineThatARefusalAdvisesCanBeEdited) {
  const std::string head = "version: 1\nfindings:\n";
  const std::string advice = Add(head + "- id: c-5\n  state: expected\n  reason: a, b\n", "f").error().message;
  EXPECT_EQ(Add(head + advice.substr(advice.find("- {")), "f").value(), head + Line("c-5") + "\n");
}

TEST(TriageFile, ManyChangesAreOnePass) {
  std::vector<Change> changes;
  for (int i = 0; i < 3000; ++i) {
    const std::string id = "c-" + std::to_string(i);
    changes.push_back({id, Decision{.id = id, .reason = "r"}});
  }
  const std::string text = ChangeDecisions("", changes, "f").value();
  for (Change& change : changes) change.decision.reset();
  changes.pop_back();
  EXPECT_EQ(DecisionsFromText(ChangeDecisions(text, changes, "f").value(), "f").value(),
            (std::vector<Decision>{{.id = "c-2999", .reason = "r"}}));
}

TEST(BaselineFile, SaysWhatIsWrongAndWhere) {
  const std::string head = "{\"schema\": 1, \"findings\": [\n", one = R"({"id": "c-1", "verdict": "plausible")";
  ExpectRefusals(BaselineFromText,
                 {{head + one + ", \"loop\": []}]}", "f:2:39: unknown key `loop`"},
                  {head + "], \"findings\": []}", "f:2:4: \"findings\" is given twice"},
                  {head + R"({"id": "c-1", "verdict": "Confirmed"}]})", "f:2:26: verdict: expected confirmed,"},
                  {head + R"({"id": "c-1"}]})", "f:2:1: `verdict` is missing"},
                  {head + one + "},\n" + one + ", \"story\": \"s\"}]}", "f:3:1: c-1 stands twice"},
                  {R"({"schema": 3, "more": []})", "f:1:12: the file has a newer format"},
                  {R"({"schema": 2, "findings": [], "times": [{"soak": "s", "length_ms": 1}]})",
                   "f:1:41: expected either `event` or `at`"},
                  {R"({"schema": "one", "findings": []})", "f:1:12: schema: expected 2, not `one`"}});
  EXPECT_EQ(BaselineFromText(head + one + "},\n" + one + "}]}", "f").value().stories.size(), 1U);
  EXPECT_TRUE(BaselineFromText(R"({"schema": "1", "findings": []})", "f"));
}

TEST(GuardFile, SaysWhatIsWrongAndWhere) {
  const std::string head = "version: 1\nfinding: c-1\nstory: s\nsoak: w\n",
                    fault = "fault: delay\nat: \"f (a.c): x\"\n";
  ExpectRefusals(GuardFromText, {{head + "Health: 3\n", "f:5:1: unknown key `Health`"},
                                 {head + "length_ms: 1\nlength_ms: 2\n", "f:6:1: \"length_ms\" is given twice"},
                                 {head + "event: \"\"\nlength_ms: 5\n", "f:5:8: event: expected a value"},
                                 {head + "event: e\nlength_ms: 5\n" + fault, "f:5:8: the trigger is either"},
                                 {head + "health: -1\nlength_ms: 5\n" + fault, "f:5:9: health: expected a number"}});
  for (const char* length : {"0", "-461", "461ms", "1,200", "0.5", "1e30"})
    ExpectRefusals(GuardFromText, {{head + fault + "length_ms: " + length, "f:7:12: length_ms: expected a whole"}});
}

TEST(GuardFile, KeepsSourceTextOfAnotherEncoding) {
  const Guard guard{.id = "c-1",
                    .story = "s",
                    .setup = {"w", {}},
                    .place = Place{"f", "a.c", "while (caf\xE9) {"},
                    .trigger = {.fault = model::Fault{{}, model::Kind::kDelay, 0}, .length_ns = 5'000'000}};
  const std::string text =
      "version: 1\nfinding: c-1\nstory: s\nsoak: w\nfault: delay\nat: \"f (a.c): while (caf\xE9) {\"\nlength_ms: 5\n";
  EXPECT_EQ(GuardFromText(text, "f").value(), guard);
}

}  // namespace
}  // namespace csnake::gate
