// A guard is written once and read for years, while the code around it changes.
#include "gate/rules/guard.h"

#include <gtest/gtest.h>

#include "gate/rules/scenarios.h"
#include "tests/unit/gate/names.h"

namespace csnake::gate {
namespace {

model::Catalogue CodeWith(const std::string& function, const std::string& text,
                          model::Kind kind = model::Kind::kDelay) {
  model::Catalogue catalogue;
  const model::SiteId site{model::Hash(function + text)};
  model::Site& loop = catalogue.sites[site];
  loop.id = site, loop.kind = kind, loop.file = "src/kv.cc", loop.function = {7}, loop.text = text;
  catalogue.functions[{7}] = {.id = {7}, .name = function, .file = "src/kv.cc", .branches = {}};
  return catalogue;
}

model::Confirmation Outage(const model::Catalogue& code) {
  model::Confirmation outage;
  outage.setup = {"writers", {{"replicas", "3"}, {"mode", "yes"}}};
  outage.trigger = {.fault = model::Fault{code.sites.begin()->first, model::Kind::kDelay, 0},
                    .program = "build/server",
                    .instance = 2,
                    .length_ns = 600'000'000};
  return outage;
}

TEST(Guard, SaysTheSameWhenItIsRead) {
  const auto code = CodeWith("kv::Resend", "while (queue[\"a: #\"]) {");
  const Guard guard = GuardOf(code, Outage(code), "c-aa", "delay in kv::Resend -> \"timeout\": again");
  const auto read = GuardFromText(ToText(guard), "g.yml");
  ASSERT_TRUE(read) << read.error().message;
  EXPECT_EQ(*read, guard) << ToText(guard);
  EXPECT_EQ(read->trigger.length_ns, 600'000'000);
  EXPECT_EQ(TriggerIn(*read, code)->fault, Outage(code).trigger.fault);
}

TEST(Guard, SaysWhetherATrialHadTheLoadOfTheOutage) {
  const auto with_health = [](std::vector<double> per_second, int trigger) {
    return model::Course{.window_ns = 100,
                         .trigger_begin = trigger,
                         .trigger_end = trigger + 1,
                         .rates = {{.per_second = std::move(per_second)}}};
  };
  const auto code = CodeWith("kv::Resend", "while (more) {");
  model::Confirmation outage = Outage(code);
  outage.course = with_health({480, 0, 500, 490, 3, 0}, 4);  // One look that saw nothing, and what came of the trigger.
  const Guard guard = GuardOf(code, outage, "c-aa", "s");
  const auto had_its_load = [](const Guard& one, const model::Trial& trial) { return WhyTooMild(one, trial).empty(); };
  EXPECT_EQ(guard.health, 490);
  EXPECT_EQ(GuardFromText(ToText(guard), "g.yml")->health, 490);
  EXPECT_TRUE(had_its_load(guard, {.setup = {}, .trigger = {}, .course = with_health({430, 420, 0}, 2)}));
  EXPECT_FALSE(had_its_load(guard, {.setup = {}, .trigger = {}, .course = with_health({300, 310, 900}, 2)}));
  EXPECT_FALSE(had_its_load(guard, {.setup = {}, .trigger = {}, .course = {}}));
  EXPECT_TRUE(had_its_load(GuardOf(code, Outage(code), "c-aa", "s"),
                           {.setup = {}, .trigger = {}, .course = {}}));  // The soak has no sign of health.
  outage.course.rates.front().usual_high = 400;
  EXPECT_EQ(GuardOf(code, outage, "c-aa", "s").health, 400) << "more than that was a backlog, not its load";
}

TEST(Guard, KeepsACostUnderALightLoadAndInOneProcess) {
  const auto code = CodeWith("kv::Resend", "while (more) {");
  model::Confirmation outage = Outage(code);
  outage.setup.condition = {.rate = 13, .slowed = outage.trigger.fault, .slowed_in = "kv (a: main)", .cost_ns = 500};
  const auto read = GuardFromText(ToText(GuardOf(code, outage, "c-aa", "s")), "g.yml");
  ASSERT_TRUE(read) << read.error().message;
  EXPECT_EQ(SetupIn(*read, code), outage.setup);
}

TEST(Guard, AnImpossibleLevelIsAnErrorWithItsLine) {
  const std::string text =
      "version: 1\nfinding: c-aa\nstory: s\nsoak: s\nevent: e\nlength_ms: 0\n"
      "slowed: 'server * (csnake.yml): processor'\ncost_ns: 9000000";
  EXPECT_TRUE(GuardFromText(text, "g.yml"));
  const auto read = GuardFromText(text + "0", "g.yml");
  ASSERT_FALSE(read);
  EXPECT_TRUE(read.error().message.starts_with("g.yml:8")) << read.error().message;
}

TEST(Guard, OfAnEventNeedsNoPlace) {
  Guard guard{.id = "c-aa", .story = "s", .setup = {"writers", {}}, .place = {}, .trigger = {.event = "restart"}};
  const auto read = GuardFromText(ToText(guard), "g.yml");
  ASSERT_TRUE(read) << read.error().message;
  EXPECT_EQ(*read, guard);
  EXPECT_EQ(TriggerIn(*read, {})->event, "restart");
}

TEST(Guard, FindsItsTriggerInRenamedCodeAndSaysWhenItIsGone) {
  const auto before = CodeWith("kv::Resend", "while (more) {");
  const Guard guard = GuardOf(before, Outage(before), "c-aa", "s");
  const auto renamed = CodeWith("kv::SendAgain", "while (more) {");
  EXPECT_EQ(TriggerIn(guard, renamed)->fault->site, renamed.sites.begin()->first);
  EXPECT_FALSE(TriggerIn(guard, CodeWith("kv::SendAgain", "for (;;) {")));
  EXPECT_FALSE(TriggerIn(guard, CodeWith("kv::Resend", "while (more) {", model::Kind::kThrow)));
}

TEST(Guard, TriesNoOtherFaultInPlaceOfOneThatIsGone) {
  const auto before = CodeWith("kv::Resend", "return nullptr", model::Kind::kErrorReturn);
  model::Confirmation outage = Outage(before);
  outage.trigger.fault->kind = model::Kind::kErrorReturn;
  const auto trigger = TriggerIn(GuardOf(before, outage, "c-aa", "s"),
                                 CodeWith("kv::Resend", "return kFull", model::Kind::kErrorReturn));
  ASSERT_FALSE(trigger);
  EXPECT_EQ(trigger.error().code, model::Code::kUnavailable);
}

TEST(Guard, DoesNotChooseBetweenTwoLoopsThatMayBeItsOwn) {
  const auto before = CodeWith("kv::Resend", "while (more) {");
  auto now = CodeWith("kv::Resend", "while (more && open) {");
  now.Merge(CodeWith("kv::Resend", "for (auto& peer : peers) {"));
  const auto trigger = TriggerIn(GuardOf(before, Outage(before), "c-aa", "s"), now);
  ASSERT_FALSE(trigger);
  EXPECT_TRUE(trigger.error().message.contains("several may have replaced it")) << trigger.error().message;
}

TEST(Guard, SaysWhatIsWrongAndWhere) {
  for (const char* text : {"", "[]", "version: 1\n", "version: 2\nfinding: a\nstory: b\nsoak: c\nlength_ms: 3\n", "{",
                           "version: 1\nfinding: a\nstory: b\nsoak: c\nlength_ms: soon\nevent: x\n",
                           "version: 1\nfinding: a\nstory: b\nsoak: c\nlength_ms: 3\n",
                           "version: 1\nfinding: a\nstory: b\nsoak: c\nlength_ms: 3\nfault: delay\nat: somewhere\n"}) {
    const auto guard = GuardFromText(text, "g.yml");
    ASSERT_FALSE(guard) << text;
    EXPECT_TRUE(guard.error().message.starts_with("g.yml:")) << guard.error().message;
  }
}

TEST(Guard, ARecoveryWithHardlyAnyOfItsStressProvesNothing) {
  const Guard guard{.slowed = Place(), .stress = 0.8};
  const auto why = [&](double stress) {
    model::Trial trial{.setup = {}, .trigger = {}, .window = {.horizon_ns = 1}};
    trial.stress = stress;
    return WhyTooMild(guard, trial);
  };
  EXPECT_EQ(why(0.3), "");
  EXPECT_TRUE(why(0.01).contains("hardly applied")) << why(0.01);
}

TEST(Guard, WhoseEventWasRenamedIsAGap) {
  const Guard guard{.id = "c-aa", .setup = {"writers", {}}, .trigger = {.event = "restart"}};
  for (const std::string event : {"restart", "reboot"}) {
    Judgement judgement;
    const auto due = DueGuards({.guards = {guard}, .soaks = {{guard.setup, {event}}}}, {}, {}, {}, {}, judgement);
    EXPECT_EQ(due.size(), event == "restart" ? 1U : 0U);
    EXPECT_EQ(judgement.gaps.size(), 1 - due.size());
  }
}

TEST(Guard, WhoseSoakIsMisspeltIsNamedInAReportOnAnotherBuildToo) {
  const Guard guard{.id = "c-aa", .setup = {"writres", {}}, .trigger = {.event = "restart"}};
  for (const char* other_build : {"", "the server was rebuilt"}) {
    Judgement judgement{.other_build = other_build};
    DueGuards({.guards = {guard}, .soaks = {{{"writers", {}}, {"restart"}}}}, {}, {}, {}, {}, judgement);
    EXPECT_TRUE(
        VerdictOf(judgement).gaps.back().starts_with("the guard c-aa could not run: csnake.yml has no soak writres"));
  }
}

}  // namespace
}  // namespace csnake::gate
