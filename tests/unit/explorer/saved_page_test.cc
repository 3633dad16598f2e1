#include "report/explorer/api/saved_page.h"

#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "store/campaign/campaign.h"
#include "tests/unit/explorer/world.h"

namespace csnake::explorer {
namespace {

TEST(SavedPage, HoldsEveryTrialAndSiteThatAFindingLinksTo) {
  constexpr std::string_view kBegin = R"(<script type="application/json" id="answers">)", kEnd = "</script>";
  constexpr size_t kRepeats = 14;
  const World world;
  {
    const auto campaign = store::Campaign::Open(world.root(), store::OpenMode::kWrite);
    ASSERT_TRUE(campaign);
    model::Trial trial{
        .setup = {"writers", {{"replicas", "3"}}},
        .trigger = {.fault = model::Fault{kLoop, model::Kind::kDelay, 0}, .length_ns = 300'000'000},
        .outcome = model::Outcome::kStayed,
        .persists = {{kLink, model::Kind::kThrow, 0}},
    };
    for (size_t i = 0; i < kRepeats; ++i, ++trial.repeat) ASSERT_TRUE((*campaign)->WriteTrial(trial));
  }
  const auto page = SavedPage(std::string(kBegin) + std::string(kEnd), *world.Read(), {}, world.conclusions());
  ASSERT_TRUE(page) << page.error().message;
  const Value answers = Value::parse(page->substr(kBegin.size(), page->size() - kBegin.size() - kEnd.size()));

  const Value& finding = answers.at("/api/findings/" + std::string(kFinding));
  EXPECT_GE(finding.at("trials").size(), kRepeats);
  for (const Value& id : finding.at("trials")) EXPECT_TRUE(answers.contains("/api/trials/" + id.get<std::string>()));
  for (const auto& site : finding.at("sites").items()) EXPECT_TRUE(answers.contains("/api/sites/" + site.key()));
  EXPECT_TRUE(answers.contains("/api/sites/" + model::ToHex(kLink.value))) << "only the trials name it";
}

}  // namespace
}  // namespace csnake::explorer
