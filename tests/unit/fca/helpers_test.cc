#include "fca/helpers.h"

#include <gtest/gtest.h>

namespace csnake::fca {
namespace {

constexpr model::SiteId kLoop{7};

WorkloadTests Loop(double seconds, uint64_t callers) {
  WorkloadTests tests;
  tests.seconds.push_back({kLoop, {0, seconds, seconds}});
  for (uint64_t caller = 1; caller <= callers; ++caller)
    tests.tables.units.push_back({{kLoop, model::Kind::kDelay, 0}, {model::FunctionId{caller}}});
  return tests;
}

TEST(Helpers, AHelperIsShortAndHasManyCallersAndNoInnerWork) {
  EXPECT_TRUE(HelpersIn(Loop(1e-6, 20)).contains(kLoop));
  EXPECT_TRUE(HelpersIn(Loop(1e-3, 20)).empty());
  EXPECT_TRUE(HelpersIn(Loop(0, 20)).empty()) << "it was not timed";
  EXPECT_TRUE(HelpersIn(Loop(1e-6, 2)).empty());
  WorkloadTests sends = Loop(1e-6, 20);
  sends.nests.push_back({{{8}, kLoop}, 0, {}});
  EXPECT_TRUE(HelpersIn(sends).empty());
}

}  // namespace
}  // namespace csnake::fca
