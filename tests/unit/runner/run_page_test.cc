// The page that all processes of a run share, as csnake writes and reads it.
#include "runner/run_page.h"

#include <gtest/gtest.h>

#include <cstring>
#include <fstream>

#include "instrument/hooks/page.h"
#include "tests/support/scratch.h"

namespace csnake::runner {
namespace {

class RunPageTest : public testing::Test {
 protected:
  // The page as another process finds it in the file.
  csnake_page Read() {
    csnake_page page{};
    std::ifstream in(scratch_.path() / CSNAKE_PAGE_FILE, std::ios::binary);
    in.read(reinterpret_cast<char*>(&page), sizeof page);
    EXPECT_TRUE(in);
    return page;
  }
  static Armed Delay(uint64_t site) {
    return {.fault = {model::SiteId{site}, model::Kind::kDelay, 0}, .dose = {1, 1, 30, 600}};
  }

  support::Scratch scratch_{"run-page"};
};

TEST_F(RunPageTest, AFreshPageRecordsAndArmsNothing) {
  const auto page = RunPage::Make(scratch_.path().string(), true);
  ASSERT_TRUE(page);
  const csnake_page file = Read();
  EXPECT_EQ(file.magic, CSNAKE_PAGE_MAGIC);
  EXPECT_EQ(file.turn, 1u) << "0 would switch the hooks off";
  EXPECT_EQ(file.body_hooks, 1u);
  for (const csnake_page_fault& fault : file.fault) EXPECT_EQ(fault.site, 0u);
}

TEST_F(RunPageTest, ArmedFaultsStandInTheFileUntilTheyAreDisarmed) {
  auto page = RunPage::Make(scratch_.path().string(), false);
  ASSERT_TRUE(page);
  const auto first = page->Arm({{model::SiteId{7}, model::Kind::kNegation, 1}, {3, 4, 0, 0}, 2, 100, 200});
  const auto second = page->Arm(Delay(8));
  ASSERT_TRUE(first && second);
  csnake_page file = Read();
  const csnake_page_fault& fault = file.fault[*first];
  EXPECT_EQ(fault.site, 7u);
  EXPECT_EQ(fault.value, 1u);
  EXPECT_EQ(fault.process, 2u);
  EXPECT_EQ(std::pair(fault.first_hit, fault.hits), std::pair(uint64_t{3}, uint64_t{4}));
  EXPECT_EQ(std::pair(fault.begin_ns, fault.end_ns), std::pair(int64_t{100}, int64_t{200}));
  EXPECT_EQ(std::pair(file.fault[*second].delay_ns, file.fault[*second].total_ns),
            std::pair(int64_t{30}, int64_t{600}));
  const uint32_t turn = file.turn;
  page->Disarm(*first);
  file = Read();
  EXPECT_EQ(file.fault[*first].site, 0u);
  EXPECT_EQ(file.fault[*second].site, 8u);
  EXPECT_NE(file.turn, turn) << "hooks would not see the change";
}

TEST_F(RunPageTest, APlaceThatWasJustFreedIsTakenLast) {
  auto page = RunPage::Make(scratch_.path().string(), false);
  ASSERT_TRUE(page);
  const int first = page->Arm(Delay(1)).value();
  page->Disarm(first);
  for (unsigned i = 1; i < CSNAKE_PAGE_FAULTS; ++i) EXPECT_NE(page->Arm(Delay(1 + i)).value(), first);
  EXPECT_EQ(page->Arm(Delay(9)).value(), first);
  const auto more = page->Arm(Delay(10));
  ASSERT_FALSE(more);
  EXPECT_EQ(more.error().code, model::Code::kInvalidArgument);
}

TEST_F(RunPageTest, TellsWhatBecameOfAFault) {
  auto page = RunPage::Make(scratch_.path().string(), false);
  ASSERT_TRUE(page);
  const int number = page->Arm(Delay(1)).value();
  EXPECT_EQ(page->Look(number).process, 0u);
  csnake_page file = Read();
  csnake_page_fault& fault = file.fault[number];
  fault.owner = 3;
  fault.reached = 9;
  fault.fired = 5;
  fault.slept_ns = 700;  // Of several threads at once.
  fault.granted_ns = 150;
  std::strcpy(fault.program, "/bin/server");
  std::ofstream(scratch_.path() / CSNAKE_PAGE_FILE, std::ios::binary | std::ios::in)
      .write(reinterpret_cast<char*>(&file), sizeof file);
  const RunPage moved = std::move(*page);
  const Made made = moved.Look(number);
  EXPECT_EQ(made.process, 3u);
  EXPECT_EQ(made.program, "/bin/server");
  EXPECT_EQ(made.reached, 9u);
  EXPECT_EQ(made.fired, 5u);
  EXPECT_EQ(made.slept_ns, 150);
}

TEST_F(RunPageTest, SaysWhatCannotBeMade) {
  const auto page = RunPage::Make("/nowhere/at/all", false);
  ASSERT_FALSE(page);
  EXPECT_EQ(page.error().code, model::Code::kUnavailable);
  EXPECT_NE(page.error().message.find("/nowhere/at/all/page"), std::string::npos) << page.error().message;
}

}  // namespace
}  // namespace csnake::runner
