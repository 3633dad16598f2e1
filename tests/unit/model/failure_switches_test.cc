#include "model/code/failure_switches.h"

#include <gtest/gtest.h>

namespace csnake::model {
namespace {

constexpr SiteId kSite{7};

// One error, which `name` decides.
struct Program {
  explicit Program(const std::string& name) {
    catalogue.sites[kSite].id = kSite;
    across.flows[SwitchedBy(kSite)] = {name};
  }
  bool LeavesOut() {
    Decide(across, catalogue);
    return catalogue.sites.at(kSite).excluded == kOwnSwitch;
  }

  Catalogue catalogue;
  Across across;
};

TEST(FailureSwitches, AVariableWithoutEvidenceIsASetting) { EXPECT_FALSE(Program("drop").LeavesOut()); }

TEST(FailureSwitches, ALaterUnitThatCallsTheSetterBringsTheSiteBack) {
  Program program("drop");
  program.across.flows[kMakesFaults] = {"drop"};
  program.across.flows[SetThrough("drop")] = {"SetDrop"};
  EXPECT_TRUE(program.LeavesOut());
  program.across.flows[kSetByProgram] = {"SetDrop"};
  EXPECT_FALSE(program.LeavesOut());
  EXPECT_EQ(program.catalogue.sites.at(kSite).excluded, "");
}

TEST(FailureSwitches, AResultNeedsAUnitThatShowsWhatItReads) {
  Program program("Armed()");
  program.across.flows[kMakesFaults] = {"Armed()"};
  EXPECT_FALSE(program.LeavesOut());
  program.across.flows[SetThrough("Armed()")] = {"Armed()", "table"};
  EXPECT_TRUE(program.LeavesOut()) << "also when it calls itself";
}

TEST(FailureSwitches, WeakEvidenceDoesNotCountForWhatATextSets) {
  Program program("credit");
  program.across.flows[kMayMakeFaults] = {"credit"};
  EXPECT_TRUE(program.LeavesOut());
  program.across.flows[kSetByText] = {"credit"};
  EXPECT_FALSE(program.LeavesOut());
}

}  // namespace
}  // namespace csnake::model
