// The line that repeats the work is named beside the check, and only where the rates show a retry.
#include "report/text/retry.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <nlohmann/json.hpp>
#include <string>

#include "report/formats/formats.h"
#include "report/text/brief.h"
#include "report/text/sustaining_loop.h"
#include "tests/reports/samples.h"

namespace csnake::report {
namespace {

// A timeout fires 48 times a second below `Finish`, which is called in a loop of `Collect`.
class RetryTest : public testing::Test {
 protected:
  RetryTest() {
    const model::Fault handler = AddLine(0x71, model::Kind::kDetector, "Client::Finish", "attempt < attempts_");
    const model::Fault loop = AddLine(0x72, model::Kind::kDelay, "Client::Collect", "for (Call& call : calls)");
    sample_.catalogue.sites.at(handler.site).role.reaction = model::Reaction::kHandles;
    outage().failures.front().callers = {{0x71}, {0x72}};
    outage().failures.push_back({.fault = handler, .per_second = 40});
    outage().work.push_back({.fault = loop, .per_second = 48, .usual = 8});
  }

  model::Confirmation& outage() { return sample_.findings.confirmations.back(); }
  const Sample& sample() const { return sample_; }
  const model::Rate* Found() { return RetryOf(sample_.catalogue, outage()); }

 private:
  model::Fault AddLine(uint64_t id, model::Kind kind, const std::string& function, const std::string& text) {
    model::Site& site = sample_.catalogue.sites[{id}];
    site.id = {id}, site.kind = kind, site.function = {id}, site.text = text;
    site.file = "src/client.cc", site.line = static_cast<int>(id);
    sample_.catalogue.functions[site.function] = {site.function, function, site.file, site.line, {}, 0};
    return {site.id, kind, static_cast<uint8_t>(model::HasOutcomes(kind))};
  }

  Sample sample_ = Cascade(false);
};

TEST_F(RetryTest, AHandlerThatFeedsTheLoopAroundTheCheckIsTheRetry) {
  EXPECT_EQ(Found(), &outage().failures.back());
  EXPECT_THAT(BriefOf(sample().catalogue, outage()).fix,
              testing::StartsWith("Fix the retry at src/client.cc:113 (`attempt < attempts_` in `Client::Finish`), "
                                  "which repeats the work after the timeout at src/name_node_monitor.cc:13."));
  const SustainingLoop loop = SustainingLoopOf(sample().catalogue, outage());
  ASSERT_GE(loop.nodes.size(), 3U);
  EXPECT_EQ(loop.nodes.at(loop.nodes.size() - 2).label, "timeout");
  EXPECT_EQ(loop.nodes.back().label, "retry");
  EXPECT_EQ(loop.arrows.back().to, 1U);
  const auto result = nlohmann::json::parse(ToSarif(sample().subject())).at("/runs/0/results/0"_json_pointer);
  EXPECT_EQ(result.at("/locations/0/physicalLocation/region/startLine"_json_pointer), 13);
  EXPECT_EQ(result.at("/relatedLocations/0/physicalLocation/region/startLine"_json_pointer), 113);
}

TEST_F(RetryTest, WithoutSuchAHandlerItIsTheLoop) {
  outage().failures.back().per_second = 1;
  EXPECT_EQ(Found(), &outage().work.back());
}

TEST_F(RetryTest, ALoopThatGainsNoTurnForEachFailureIsNone) {
  outage().work.back().usual = 46;
  EXPECT_EQ(Found(), nullptr);
}

TEST_F(RetryTest, TheStalledWorkIsNone) {
  outage().trigger.fault = outage().work.back().fault;
  EXPECT_EQ(Found(), nullptr);
}

}  // namespace
}  // namespace csnake::report
