// New, known, fixed, not checked: what changes of the code, and what chance, may do to that.
#include "gate/match/compare.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>

#include "gate/match/update.h"
#include "store/committed/baseline.h"
#include "tests/unit/gate/build.h"
#include "tests/unit/gate/names.h"

namespace csnake::gate {
namespace {

std::vector<Status> StatusesOf(const std::vector<Compared>& compared) {
  std::vector<Status> statuses;
  std::ranges::transform(compared, std::back_inserter(statuses), &Compared::status);
  return statuses;
}

std::vector<Status> After(const std::vector<Story>& before, const std::vector<Story>& now) {
  return StatusesOf(Compare(before, now, AllTried(now)));
}

Story Renamed(Story story, const std::string& suffix) {
  for (auto* places : {&story.loops, &story.keeps})
    for (Place& place : *places) place.function += suffix;
  story.id = IdOf(story.loops);
  return story;
}

// Calls `check` with many projects; a failure names the seed.
void ForManyProjects(const std::function<void(const std::vector<Story>&, std::mt19937&)>& check) {
  for (uint32_t seed = 1; seed <= 300 && !testing::Test::HasFailure(); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    std::mt19937 random(seed);
    check(SomeStories(random), random);
  }
}

TEST(Compare, TheSameCampaignIsKnown) {
  ForManyProjects([](const auto& stories, auto&) {
    for (const Status status : After(stories, stories)) EXPECT_EQ(status, Status::kKnown);
    EXPECT_EQ(After(stories, stories).size(), stories.size());
  });
}

TEST(Compare, RenamedFunctionsKeepTheirFindings) {
  ForManyProjects([](const auto& stories, auto&) {
    std::vector<Story> renamed;
    for (const Story& story : stories) renamed.push_back(Renamed(story, "Now"));
    for (const Status status : After(stories, renamed)) EXPECT_EQ(status, Status::kKnown);
  });
}

TEST(Compare, WhatIsAddedIsNewAndWhatIsTakenAwayIsFixed) {
  ForManyProjects([](std::vector<Story> stories, std::mt19937& random) {
    std::ranges::shuffle(stories, random);
    const size_t half = stories.size() / 2;
    const std::vector<Story> before(stories.begin() + static_cast<std::ptrdiff_t>(half), stories.end());
    const auto tried = AllTried(stories);
    EXPECT_EQ(std::ranges::count(StatusesOf(Compare(before, stories, tried)), Status::kNew),
              static_cast<std::ptrdiff_t>(half));
    EXPECT_EQ(std::ranges::count(StatusesOf(Compare(stories, before, tried)), Status::kFixed),
              static_cast<std::ptrdiff_t>(half));
  });
}

TEST(Compare, TheCommittedFormSaysTheSame) {
  ForManyProjects([](const auto& stories, auto&) {
    const auto read = BaselineFromText(ToText(Baseline{.stories = stories}), "b.json");
    ASSERT_TRUE(read) << read.error().message;
    for (const Status status : After(read->stories, stories)) EXPECT_EQ(status, Status::kKnown);
  });
}

TEST(Compare, ASecondCascadeIsNewEvenWhereRequestsFailInTheSameWay) {
  const std::vector<Place> timeouts = {Loop("Call", "return kTimeout;"), Loop("Send", "return kLost;"),
                                       Loop("Get", "return kNone;")};
  const Story known = Confirmed({Loop("Resend")}, timeouts, "writers");
  const Story other = Confirmed({Loop("Rebalance", "for (auto& r : regions)")}, timeouts, "restarts");
  EXPECT_EQ(After({known}, {known, other}), (std::vector{Status::kKnown, Status::kNew}));
}

TEST(Compare, OneOutageThatAnotherCycleExplainsIsKnown) {
  const std::vector<Place> timeouts = {Loop("Call", "return kTimeout;"), Loop("Send", "return kLost;"),
                                       Loop("Get", "return kNone;")};
  Story unexplained = Confirmed({Loop("Resend")}, timeouts);
  unexplained.loops.clear();
  unexplained.id = "c-000000000001";
  EXPECT_EQ(After({Confirmed({Loop("Resend")}, timeouts)}, {unexplained}), std::vector{Status::kKnown});
}

TEST(Compare, AnEditedConditionAndAMovedFileAreKnown) {
  const Story before = Plausible({Loop("Resend", "while (!queue.empty()) {")});
  Story edited = Plausible({Loop("Resend", "while (!queue.empty() && open) {")});
  EXPECT_EQ(After({before}, {edited}), std::vector{Status::kKnown});
  Story moved = before;
  moved.loops[0].file = "src/queue/resend.cc";
  moved.id = "c-000000000001";
  EXPECT_EQ(After({before}, {moved}), std::vector{Status::kKnown});
}

TEST(Compare, AnotherLoopWithTheSameTextIsNewWhileTheFirstIsThere) {
  const Story first = Plausible({Loop("Resend")}), second = Plausible({Loop("Rebalance")});
  EXPECT_EQ(StatusesOf(Compare(std::vector{first}, std::vector{second}, AllTried({first, second}))),
            (std::vector{Status::kNew, Status::kFixed}));
}

TEST(Compare, WhatWasNotLookedForIsNotFixed) {
  const Story plausible = Plausible({Loop("Resend")}),
              confirmed = Confirmed({Loop("Rebalance", "for (;;)")}, {Loop("E")});
  Tried tried = AllTried({plausible, confirmed});
  tried.made[Loop("Resend")] = {"Kv.Other"};  // Not in the test that showed it.
  tried.survived.front().trigger_ms = 100;    // Too short to say anything.
  const auto compared = Compare(std::vector{plausible, confirmed}, std::vector<Story>{}, tried);
  EXPECT_EQ(StatusesOf(compared), (std::vector{Status::kNotChecked, Status::kNotChecked}));
  EXPECT_NE(compared[0].why.find("kv::Resend"), std::string::npos) << compared[0].why;
  EXPECT_NE(compared[1].why.find("100 ms only"), std::string::npos) << compared[1].why;
  tried.survived.front().trigger_ms = 60'000;
  EXPECT_TRUE(WhyNotChecked(confirmed, tried).contains("a longer one is not always worse"));
  tried.tests.erase("Kv.Slow");  // Renamed or deleted: any test will do.
  tried.survived.front().trigger_ms = 600;
  EXPECT_EQ(StatusesOf(Compare(std::vector{plausible, confirmed}, std::vector<Story>{}, tried)),
            (std::vector{Status::kFixed, Status::kFixed}));
}

// As after a change of its trigger's function, when the budget ends before fresh systems confirmed it again.
TEST(Compare, AnOutageThatStayedDownAgainIsNotFixedWithoutConfirmation) {
  const Story outage = Confirmed({Loop("Resend")}, {Loop("Call", "return kTimeout;")});
  Story stayed = outage;
  stayed.id.clear(), stayed.loops.clear();
  Tried tried = AllTried({outage});  // A longer trigger was survived, too: near the tipping point chance decides.
  tried.stayed = {stayed};
  const auto compared = Compare(std::vector{outage}, std::vector<Story>{}, tried);
  EXPECT_EQ(StatusesOf(compared), std::vector{Status::kNotChecked});
  EXPECT_NE(compared.front().why.find("stayed down again"), std::string::npos) << compared.front().why;
  tried.stayed.front().margin->trigger = {"restart"};  // Another trigger, the same errors.
  EXPECT_EQ(StatusesOf(Compare(std::vector{outage}, std::vector<Story>{}, tried)), std::vector{Status::kNotChecked});
  tried.stayed.front().keeps = {Loop("Other")};
  EXPECT_EQ(StatusesOf(Compare(std::vector{outage}, std::vector<Story>{}, tried)), std::vector{Status::kFixed});
}

TEST(Compare, ATriggerInAnotherProcessSaysNothing) {
  Story outage = Confirmed({Loop("Resend")}, {Loop("Call", "return kTimeout;")});
  const Tried tried = AllTried({outage});
  outage.margin->process = {"server", 2};
  EXPECT_EQ(StatusesOf(Compare(std::vector{outage}, std::vector<Story>{}, tried)), std::vector{Status::kNotChecked});
}

TEST(Compare, WhatIsDoubtfulIsNeitherNewNorFixed) {
  ForManyProjects([](const auto& stories, auto&) {
    auto doubtful = stories;
    for (Story& story : doubtful)
      if (story.verdict == model::Verdict::kPlausible) story.doubtful = true;
    for (const Status status : After(stories, doubtful)) EXPECT_EQ(status, Status::kKnown);
    for (const Compared& one : Compare({}, doubtful, AllTried(doubtful))) EXPECT_FALSE(doubtful[*one.now].doubtful);
  });
}

TEST(Compare, WhatNowDiesOutIsFixed) {
  const Story before = Plausible({Loop("Resend")});
  Story now = before;
  now.verdict = model::Verdict::kDamped;
  EXPECT_EQ(StatusesOf(Compare(std::vector{before}, std::vector{now}, Tried{.code = {Loop("Resend")}})),
            std::vector{Status::kFixed});
}

TEST(Baseline, AfterAnUpdateEverythingIsKnown) {
  ForManyProjects([](const auto& stories, std::mt19937& random) {
    const Baseline before{.stories = SomeStories(random)};
    const Tried tried = AllTried(stories);
    for (const Compared& one : Compare(Update(before, stories, tried).stories, stories, tried))
      EXPECT_TRUE(one.status == Status::kKnown || one.status == Status::kNotChecked) << ToName(one.status);
  });
}

TEST(Baseline, OneOutageUnderTwoLoadsStandsThereOnce) {
  const Story best = Confirmed({Loop("Resend")}, {Loop("E")}, "a"),
              other = Confirmed({Loop("Resend")}, {Loop("E")}, "b");
  EXPECT_EQ(Update({}, std::vector{best, other}, AllTried({best, other})).stories, std::vector{best});
}

TEST(Baseline, AnUpdateWithoutSoakTrialsKeepsWhatTheyConfirmed) {
  const Story outage = Confirmed({Loop("Resend")}, {Loop("Call", "return kTimeout;")});
  const Story now = Plausible({Loop("Resend")});
  const Baseline before{.stories = {outage}};
  EXPECT_EQ(Update(before, std::vector{now}, AllTried({now})).stories, std::vector{outage});
}

TEST(Baseline, APruneOnlyRemovesWhatIsFixed) {
  const Story fixed = Plausible({Loop("Resend")}), unseen = Plausible({Loop("Rebalance")}),
              added = Plausible({Loop("Scan")});
  Tried tried = AllTried({fixed, unseen, added});
  tried.made.erase(Loop("Rebalance"));
  EXPECT_EQ(Prune({.stories = {fixed, unseen}}, std::vector{added}, tried).stories, std::vector{unseen});
}

TEST(Places, TextAndBack) {
  for (const Place& place :
       {Loop("Apply"), Place{"kv::(anonymous namespace)::Retry", "src/a.cc", "for (int i = 0; (i): 3) {"},
        Place{"kv::Pool::operator()", "lib/p (copy).h", ""}}) {
    EXPECT_EQ(PlaceFromText(ToText(place)), place) << ToText(place);
  }
  for (const char* text : {"", "Apply", "Apply (a.cc)", "(a.cc): while", "Apply ): while"})
    EXPECT_FALSE(PlaceFromText(text)) << text;
}

}  // namespace
}  // namespace csnake::gate
