#include "model/code/role.h"

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "model/code/open_sites.h"
#include "model/code/site.h"
#include "model/code/timeouts.h"
#include "model/code/work.h"
#include "store/upgrade/catalogue.h"

namespace csnake::model {
namespace {

using store::UpgradeCatalogue;

// A record of a site up to its last field of version 4.
std::string Record(const std::string& kind, const std::string& basis) {
  return "S\ta1\t" + kind + "\ta.cc\t2\t1\tf1\ttext\t-1\t1\t-1\t0\t0\t\t" + basis + "\t0";
}

Site Decoded(const std::string& text) { return DecodeCatalogue(UpgradeCatalogue(text)).value().sites.at(SiteId{0xa1}); }

Site OfVersion4(const std::string& kind, const std::string& basis) {
  return Decoded("csnake-catalogue\t4\n" + Record(kind, basis) + "\n");
}

TEST(Role, EachSentenceOfADetectorInVersion4HasItsRole) {
  const std::vector<std::pair<std::string, Checks>> beginnings = {
      {"looks at a state", Checks::kState},  {"looks at a count", Checks::kCount},
      {"looks at a limit", Checks::kLimit},  {"looks at a size", Checks::kSize},
      {"looks at time", Checks::kTime},      {"looks at how a timed wait ended", Checks::kWait},
      {"looks at a result", Checks::kResult}};
  const std::vector<std::pair<std::string, Reaction>> endings = {
      {", and a loop waits for it", Reaction::kWaits},
      {", and what it guards leaves early", Reaction::kOnlyLeaves},
      {", and what it guards leaves early after handling it", Reaction::kGivesUp},
      {", and what it guards changes a state", Reaction::kHandles},
      {", and what it guards changes an object", Reaction::kHandles},
      {", and what it guards calls what handles it", Reaction::kHandles},
      {", and the case of its failure leaves early", Reaction::kGivesUp},
      {", and the case of its failure changes a state", Reaction::kHandles}};
  for (const auto& [beginning, checks] : beginnings) {
    for (const auto& [ending, reaction] : endings) {
      const Site site = OfVersion4("detector", beginning + ending);
      EXPECT_EQ(site.role, (Role{checks, reaction})) << site.basis;
      EXPECT_EQ(site.basis, beginning + ending);
    }
  }
}

TEST(Role, EachSentenceOfADelayInVersion4HasItsRole) {
  const std::vector<std::pair<std::string, Work>> sentences = {
      {"", Work::kLoop},
      {"may have to wait for a disk, a network or another system", Work::kSlowCall},
      {"is called by a table, a dispatcher or an event loop", Work::kHandler},
      {"is in a coroutine: a delay stalls its thread, with all that runs there", Work::kStallingCoroutine},
      {"is in a coroutine: a delay awaits faults.sleep, and its thread goes on", Work::kAwaitingCoroutine}};
  for (const auto& [basis, work] : sentences) EXPECT_EQ(OfVersion4("delay", basis).role, Role{.work = work}) << basis;
}

TEST(Role, AMigratedCatalogueKeepsItsRolesWhenItIsStoredAgain) {
  const auto old = DecodeCatalogue(
      UpgradeCatalogue("csnake-catalogue\t4\n" + Record("detector", "looks at time, and a loop waits for it")));
  ASSERT_TRUE(old);
  EXPECT_EQ(DecodeCatalogue(Encode(*old)).value(), *old);
}

TEST(Role, TheSentenceOfVersion5DecidesNothing) {
  const std::string head = "csnake-catalogue\t5\n";
  const Site reworded = Decoded(head + Record("detector", "is a deadline") + "\ttime gives_up loop");
  EXPECT_EQ(TellingRank(reworded), 0);
  EXPECT_TRUE(IsHandledCase(reworded, true));
  const Site alike = Decoded(head + Record("detector", "looks at time, and leaves early after handling it") + "\t");
  EXPECT_EQ(TellingRank(alike), 2);
  EXPECT_FALSE(IsHandledCase(alike, true));
  EXPECT_TRUE(IsSlowCall(Decoded(head + Record("delay", "may block") + "\tnone none slow_call")));
}

TEST(Role, AFieldThatIsWrongOrMissingMakesTheCatalogueCorrupt) {
  for (const char* field : {"", "\ttime", "\ttime gives_up", "\tluck gives_up loop", "\ttime gives_up loop more"})
    EXPECT_FALSE(DecodeCatalogue("csnake-catalogue\t5\n" + Record("detector", "b") + field)) << field;
  EXPECT_FALSE(
      DecodeCatalogue(UpgradeCatalogue("csnake-catalogue\t4\n" + Record("detector", "b") + "\ttime gives_up loop")));
  EXPECT_FALSE(DecodeAcross("csnake-across\t2\nO\ta1\tb\tr\to\tnow\tlast\n"));
}

TEST(Role, AnOpenSiteOfVersion1GetsTheRoleOfTheSentenceThatHolds) {
  auto across =
      DecodeAcross(UpgradeCatalogue("csnake-across\t1\nO\ta1\tlooks at time, and what it guards changes a state\t\t"
                                    "looks at a count, and what it guards leaves early\tnow()\n"));
  ASSERT_TRUE(across);
  EXPECT_EQ(DecodeAcross(Encode(*across)).value(), *across);
  Catalogue catalogue;
  Site& site = catalogue.sites[SiteId{0xa1}];
  site.kind = Kind::kDetector;
  Decide(*across, catalogue);
  EXPECT_EQ(site.role, (Role{Checks::kCount, Reaction::kOnlyLeaves}));
  across->clocks = {"now"};
  Decide(*across, catalogue);
  EXPECT_EQ(site.role, (Role{Checks::kTime, Reaction::kHandles}));
}

}  // namespace
}  // namespace csnake::model
