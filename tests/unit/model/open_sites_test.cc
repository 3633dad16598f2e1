#include "model/code/open_sites.h"

#include <gtest/gtest.h>

#include "model/code/answers.h"
#include "model/code/knock_out.h"

namespace csnake::model {
namespace {

Site SiteOf(uint64_t id, Kind kind) {
  Site site;
  site.id = SiteId{id};
  site.kind = kind;
  return site;
}

// A unit that compares `values` at one place, in which it would be no fault point.
Across Comparing(std::set<std::string> values) {
  Across unit;
  unit.open[SiteId{1}] = {std::move(values), "looks at time", "only a number", ""};
  return unit;
}

// What becomes of that place.
Site Decided(const Across& across) {
  Catalogue catalogue;
  catalogue.sites[SiteId{1}] = SiteOf(1, Kind::kDetector);
  Decide(across, catalogue);
  return catalogue.sites.at(SiteId{1});
}

TEST(OpenSites, ATimeGoesThroughReturnsFieldsAndParameters) {
  Across all = Comparing({"Check(0)", "server::timeout"});
  EXPECT_EQ(Decided(all).excluded, "only a number");
  Across clock;
  clock.flows = {{"Now()", {kClock}}, {"server::now", {"Now()"}}};
  all.Merge(std::move(clock));
  Across caller;
  caller.flows = {{"Check(0)", {"server::now", "server::start"}}};
  all.Merge(std::move(caller));
  EXPECT_EQ(Decided(all).excluded, "");
  EXPECT_EQ(Decided(all).basis, "looks at time");
}

TEST(OpenSites, AGuardChecksWhatItsFunctionChecksInAnotherUnit) {
  const auto decided = [](Flows of_function) {
    Across across;
    across.flows = std::move(of_function);
    across.flows[ComparedBy(SiteId{1})] = {ComparedBy("ask")};
    across.flows[AwaitedBy(SiteId{1})] = {AwaitedBy("ask")};
    Catalogue catalogue;
    Site& site = catalogue.sites[SiteId{1}] = SiteOf(1, Kind::kErrorReturn);
    site.guard = 0;
    site.role.checks = Checks::kResult;
    Decide(*DecodeAcross(Encode(across)), catalogue);
    return std::pair(site.role.checks, CanBeKnockedOut(site));
  };
  EXPECT_EQ(decided({}), std::pair(Checks::kResult, false));
  EXPECT_EQ(decided({{ComparedBy("ask"), {kAnyState}}}), std::pair(Checks::kState, true));
  EXPECT_EQ(decided({{ComparedBy("ask"), {kBound}}}), std::pair(Checks::kLimit, true));
  EXPECT_EQ(decided({{ComparedBy("ask"), {kBound, "now"}}, {"now", {kClock}}}), std::pair(Checks::kTime, true));
  EXPECT_EQ(decided({{AwaitedBy("ask"), {AwaitedBy("read")}}, {AwaitedBy("read"), {kTimedWait}}}),
            std::pair(Checks::kWait, true));
}

TEST(OpenSites, WhatAClockIsMadeOfIsNoTime) {
  Across across;
  across.flows = {{"now", {kClock, "offset"}}, {"rate", {"offset"}}, {"a", {"b"}}, {"b", {"a", "now"}}};
  EXPECT_EQ(ValuesOfClocks(across), (std::set<std::string>{kClock, "now", "a", "b"}));
}

TEST(OpenSites, ANamedClockIsOne) {
  Across all = Comparing({"last"});
  all.flows = {{"last", {"time_msec()"}}};
  EXPECT_NE(Decided(all).excluded, "");
  all.clocks = {"time_msec"};
  EXPECT_EQ(Decided(all).excluded, "");
}

TEST(OpenSites, OneUnitThatBringsATimeIsEnough) {
  Across all = Comparing({"bytes"});
  all.Merge(Comparing({kClock}));
  EXPECT_EQ(Decided(all).excluded, "");
}

TEST(OpenSites, AFunctionLooksIfAllItCallsLook) {
  const std::map<std::string, Look> looks = {
      {"IsFull", {true, {"Size"}}},   {"Size", {false, {}}},         {"IsIdle", {true, {"IsFull", "Flush"}}},
      {"IsDone", {true, {"IsIdle"}}}, {"IsOdd", {true, {"IsEven"}}}, {"IsEven", {true, {"IsOdd"}}}};
  EXPECT_EQ(Predicates(looks), (std::set<std::string>{"IsFull", "IsOdd", "IsEven"}));
}

TEST(OpenSites, ACallIsANegationWhenItsFunctionIsAPredicate) {
  Catalogue all;
  all.sites[SiteId{1}] = SiteOf(1, Kind::kNegation);
  all.sites[SiteId{2}] = SiteOf(2, Kind::kNegation);
  Across across;
  across.open = {{SiteId{1}, {{"IsFull"}, "", "acts", ""}},
                 {SiteId{2}, {{"Size"}, "", "acts", ""}},
                 {SiteId{3}, {{"IsFull"}, "", "acts", ""}}};
  across.looks = {{"IsFull", {true, {}}}, {"Size", {false, {}}}};
  Decide(across, all);
  EXPECT_EQ(all.Find(SiteId{1})->excluded, "");
  EXPECT_EQ(all.Find(SiteId{2})->excluded, "acts");
}

TEST(OpenSites, TheTextFormKeepsEverything) {
  Across across = Comparing({"a\tb", "c\n"});
  across.flows = {{"last", {"time_msec()", kClock}}};
  across.looks = {{"IsFull", {true, {"Size"}}}, {"Size", {false, {}}}};
  across.clocks = {"time_msec"};
  const std::string text = Encode(across);
  EXPECT_TRUE(IsAcross(text));
  EXPECT_FALSE(IsAcross(Encode(Catalogue())));
  const auto decoded = DecodeAcross(text);
  ASSERT_TRUE(decoded) << decoded.error().message;
  EXPECT_EQ(*decoded, across);
  EXPECT_EQ(Encode(Across()), "");
}

TEST(OpenSites, RecordsThatAreWrongAreNamedByNumber) {
  for (const char* record : {"X\t1", "O\t1\tbasis", "O\tzz\ta\tb\tc", "V", "L\tf\t2", "C", "csnake-across\t3"}) {
    const auto decoded = DecodeAcross("csnake-across\t2\n" + std::string(record) + "\n");
    ASSERT_FALSE(decoded) << record;
    EXPECT_NE(decoded.error().message.find("record 2"), std::string::npos) << decoded.error().message;
  }
}

}  // namespace
}  // namespace csnake::model
