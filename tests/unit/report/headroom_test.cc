// What `csnake soak` says about time-outs and limits.
#include "report/text/headroom.h"

#include <gtest/gtest.h>

#include <string>

namespace csnake::report {
namespace {

constexpr int64_t kSecond = 1'000'000'000;

model::Fault Error(uint64_t site) { return {{site}, model::Kind::kErrorReturn}; }

model::Catalogue Code() {
  model::Catalogue catalogue;
  catalogue.functions[{1}].name = "Serve";
  for (uint64_t id = 1; id <= 10; ++id) {
    model::Site& site = catalogue.sites[{id}];
    site.id = {id};
    site.kind = model::Kind::kErrorReturn;
    site.function = {1};
    site.file = "a.cc";
    site.line = static_cast<int>(id);
    site.text = "return kLate";
  }
  return catalogue;
}

model::HeadroomSummary Summary() {
  const model::SoakSetup setup{"shop", {}};
  const model::Trigger pause{.event = "pause", .length_ns = 6 * kSecond};
  return {.nearest = {{{Error(1), -1, 0.19, 32 * kSecond}, setup, pause}},
          .fired = {{{Error(2), 0, 1, kSecond, kSecond}, setup, pause}},
          .unmeasured = {Error(3)},
          .known = 10,
          .unreached = {{{4}, {5}, {6}, {7}, {8}, {9}, {10}}}};
}

TEST(HeadroomReport, TellsWhatFiredWhatIsNearestAndWhatWasNeverReached) {
  const std::string text = HeadroomText(Code(), Summary());
  for (const char* part :
       {"(a.cc:2), a wait of 1.0 s\n    within 1.0 s, under ", "not measured in the steady state, 19 % under ",
        "(soak shop); about 32 s of that would fire it\n", "was not measured:\n  error return in Serve (a.cc:3)\n",
        "no soak reached, 7 of 10:\n  `return kLate` in Serve (a.cc:4)\n", "  and 2 more\n"})
    EXPECT_TRUE(text.contains(part)) << "looked for \"" << part << "\" in:\n" << text;
  EXPECT_EQ(HeadroomText(Code(), {}), "");
}

TEST(HeadroomReport, TimeOutsDoNotHideTheFirstLimits) {
  model::Catalogue catalogue = Code();
  model::HeadroomSummary summary;
  for (auto& [id, site] : catalogue.sites) {
    site.role.checks = id.value <= 7 ? model::Checks::kTime : model::Checks::kLimit;
    summary.nearest.push_back({{Error(id.value), 0, 0.5}, {"shop", {}}, {.event = "pause"}});
  }
  const std::string text = HeadroomText(catalogue, summary);
  for (const int line : {1, 5, 8, 9}) EXPECT_TRUE(text.contains("(a.cc:" + std::to_string(line) + ")")) << text;
  EXPECT_TRUE(text.ends_with("  and 3 more\n")) << text;
}

TEST(HeadroomReport, WhatIsUnknownIsNullForPrograms) {
  const auto json = MarginsJson(Code(), Summary());
  EXPECT_TRUE(json["nearest"][0]["at_rest"].is_null());
  EXPECT_EQ(json["nearest"][0]["under_trigger"], 0.19);
  EXPECT_EQ(json["nearest"][0]["fires_after_ms"], 32'000);
  EXPECT_EQ(json["fired"][0]["wait_ms"], 1000);
  EXPECT_EQ(json["unreached"].size(), 7U);
  EXPECT_TRUE(MarginsJson(Code(), {})["unreached"].is_null());
}

}  // namespace
}  // namespace csnake::report
