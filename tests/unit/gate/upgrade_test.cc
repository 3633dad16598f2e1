// Baseline files and guards of earlier releases, in forms that the stored projects of tests/promises lack.
#include <gtest/gtest.h>

#include "gate/rules/scenarios.h"
#include "tests/unit/gate/names.h"

namespace csnake::gate {
namespace {

Story EntryOf(const std::string& soak, const std::string& more) {
  const std::string text =
      R"({"schema": 1, "findings": [{"id": "c-1", )" + more + R"(, "margin": {"soak": ")" + soak +
      R"(", "trigger": "F (a.cc): fsync(fd);", "process": "2 of db", "survived_ms": 3, "stayed_ms": 7}}]})";
  const Baseline baseline = BaselineFromText(text, "b").value();
  EXPECT_EQ(BaselineFromText(ToText(baseline), "b"), baseline);
  return baseline.stories.at(0);
}

TEST(Schema1, DisplayTextBecomesAScenario) {
  const Story entry =
      EntryOf("soak w, quorum ANY 1 (a, b), size 3", R"("verdict": "confirmed", "triggers": ["event pause a"])");
  const SoakKey soak{"w", {{"quorum", "ANY 1 (a, b)"}, {"size", "3"}}};
  EXPECT_EQ(entry.margin, (Margin{soak, {.place = Place{"F", "a.cc", "fsync(fd);"}}, {"db", 2}, 3, 7}));
  EXPECT_EQ(entry.triggers, std::set{TriggerKey{"pause a"}});
}

TEST(Schema1, ACostWithoutAShareIsASlowedRecovery) {
  const auto recovery_ns = [](const std::string& more) {
    return EntryOf("soak w", R"("verdict": "conditional", "condition": {"slowed": "F (a.cc): x", )" + more + "}")
        .condition->recovery_ns;
  };
  EXPECT_EQ(recovery_ns(R"("share": 0.5)"), 0);
  EXPECT_EQ(recovery_ns(R"("clock": "simulated")"), 160'000'000'000);
}

TEST(Schema1, RecoveriesBecomeTimes) {
  const auto baseline = BaselineFromText(R"({"schema": 1, "findings": [],
      "times": [{"soak": "soak w", "event": "a", "length_ms": 1, "recovery_ms": 5}],
      "recoveries": [{"soak": "soak w", "trigger": "event a", "trigger_ms": 1, "recovered_ms": 9, "took_ms": 9},
                     {"soak": "soak w", "trigger": "event b", "trigger_ms": 1, "recovered_ms": -2, "took_ms": 7},
                     {"soak": "soak w", "trigger": "event c", "trigger_ms": 1, "recovered_ms": 8}]})",
                                         "b");
  const auto cell = [](const char* event, std::optional<int64_t> ms) {
    return CellTimes{{{"w"}, {event}, {}, 1}, {}, ms};
  };
  EXPECT_EQ(baseline.value().outcomes.times, (std::vector{cell("a", 5), cell("b", 7), cell("c", std::nullopt)}));
}

TEST(FasterClocks, AnEntryOpensAndAGuardIsAGapUntilItIsSavedAgain) {
  const std::string text = "version: 1\nfinding: c-2\nstory: s\nsoak: w\nevent: e\nlength_ms: 8000\nclock_factor: ";
  Committed committed{.stories = {EntryOf("soak w", R"("verdict": "conditional", "condition": {"clock_factor": 8})")},
                      .guards = {GuardFromText(text + "8", "g.yml").value()},
                      .soaks = {{.setup = {"w", {}}, .events = {"e"}}},
                      .conditional = true};
  EXPECT_EQ(ScenariosOf(committed, {}).impossible.size(), 2U);
  Judgement judgement;
  EXPECT_TRUE(DueGuards(committed, {}, {}, {}, {}, judgement).empty());
  EXPECT_EQ(Conclude(judgement), Ending::kInconclusive);
  EXPECT_TRUE(judgement.gaps.at(0).contains("save it again")) << judgement.gaps.at(0);
  committed.guards = {GuardFromText(text + "1", "g.yml").value()};
  EXPECT_EQ(DueGuards(committed, {}, {}, {}, {}, judgement).size(), 1U);
}

}  // namespace
}  // namespace csnake::gate
