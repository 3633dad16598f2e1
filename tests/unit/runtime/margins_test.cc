// The table of margins: what processes write there, and what csnake takes from it.
#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmath>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "instrument/hooks/hooks.h"
#include "instrument/hooks/margin_hooks.h"
#include "instrument/hooks/margin_table.h"
#include "scenario.h"
#include "store/spool/live_margins.h"
#include "tests/support/scratch.h"

namespace csnake::runtime {
namespace {

using store::Distances;

// `amount > limit`, as the instrumenter hooks it.
void Compare(double amount, double limit) {
  static csnake_quota quota;
  if (csnake_wanted(&quota) == 0) return;
  csnake_spend(&quota);
  csnake_compared(kThrow, 0x1234567800000000, amount > limit ? 1 : 0, amount, limit);
}

class Margins : public testing::Test {
 protected:
  // How far the comparison stayed from being true, in a process that runs `body`.
  Distances After(const std::function<void()>& body) {
    const auto program = [&] {
      Begin();
      body();
    };
    EXPECT_EQ(Record(program, {}, folder_).status, 0);
    const std::vector<store::LiveMargin> taken = table().Take();
    return taken.size() == 1 ? taken.front().From(true).value_or(kNone) : kNone;
  }
  store::LiveMargins& table() { return table_; }

  static constexpr Distances kNone{-1, -1};

 private:
  support::Scratch scratch_;
  std::string folder_ = scratch_.NewFolder("spool");
  store::LiveMargins table_ = store::LiveMargins::Make(folder_).value();
};

TEST_F(Margins, AllProcessesShareOneRangeWhichEachLookEmpties) {
  const auto two_processes = [] {
    const pid_t child = fork();
    Compare(child == 0 ? 90 : 30, 100);
    if (child == 0) _exit(0);
    waitpid(child, nullptr, 0);
  };
  EXPECT_EQ(After(two_processes), (Distances{10, 70}));
  EXPECT_EQ(After([] { Compare(50, 100), Compare(150, 100); }), (Distances{0, 50}));
  EXPECT_TRUE(table().Take().empty());
}

TEST_F(Margins, AnOperandThatStandsForNeverIsIgnored) {
  const auto nevers = [] {
    for (const double never : std::vector<double>{INT32_MAX, UINT32_MAX, 9.2e18, INFINITY, NAN}) Compare(1, never);
  };
  EXPECT_EQ(After(nevers), kNone);
}

TEST_F(Margins, AHotComparisonRestsUntilTheNextLook) {
  const auto hot = [&] {
    for (unsigned i = 0; i < CSNAKE_MARGIN_QUOTA; ++i) Compare(1, 100);
    Compare(99, 100);
  };
  EXPECT_EQ(After(hot), (Distances{99, 99}));
  const auto with_a_look = [&] {
    hot();
    table().Take();
    Compare(98, 100);
  };
  EXPECT_EQ(After(with_a_look), (Distances{2, 2}));
}

}  // namespace
}  // namespace csnake::runtime
