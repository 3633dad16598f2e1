// From the distances and counts of a record to margins and trigger lengths, and from those of all trials to a summary.
#include "soak/judge/headroom.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <functional>
#include <random>
#include <vector>

#include "soak/headroom_summary.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Checks;
using model::Fault;
using model::Kind;
using model::Margin;
using testing::ElementsAre;
using testing::IsEmpty;

constexpr Fault kFails{{1}, Kind::kDetector, 1}, kPasses{{1}, Kind::kDetector, 0}, kStall{{900}, Kind::kDelay};
constexpr double kStallS = 6, kNotAsked = -1;
constexpr size_t kRestLooks = 15, kStallLooks = 30, kLooks = 60;

// Of the seconds since the stall began, at the end of a look.
using Course = std::function<double(double)>;

double SecondsAt(size_t look) { return (static_cast<double>(look + 1) - kRestLooks) * kLookNs / kSecond; }
double Stalled(double at_s) { return at_s > 0 && at_s <= kStallS ? at_s : 0; }
double Seconds(int64_t length_ns) { return static_cast<double>(length_ns) / kSecond; }

// 3 s at rest, a stall of 6 s and 3 s of watch.
class Trial {
 public:
  explicit Trial(Checks checks = Checks::kTime) : role_{checks, model::Reaction::kGivesUp} {
    record_.plan.trigger = {.fault = kStall, .length_ns = static_cast<int64_t>(kStallS) * kSecond};
    record_.looks.assign(kLooks, {.length_ns = kLookNs});
    record_.trigger_begin = kRestLooks;
    record_.trigger_end = kRestLooks + kStallLooks;
    record_.healthy_ns = kRestLooks * kLookNs;
    Counts(kPasses, [](double) { return 10; });
  }

  Trial& Counts(const Fault& fault, const Course& count) {
    model::Series& series = record_.series.emplace_back(fault, role_);
    for (size_t look = 0; look < kLooks; ++look) series.counts.push_back(static_cast<uint64_t>(count(SecondsAt(look))));
    series.in_health = static_cast<uint64_t>(Measures::Count(series, {0, kRestLooks}));
    return *this;
  }

  Trial& Distance(const Course& least, double most, const Fault& fault = kFails) {
    model::HeadroomSeries& series = record_.margins.emplace_back(fault);
    series.is_wait = role_.checks == Checks::kWait;
    for (size_t look = 0; look < kLooks; ++look) {
      series.least.push_back(static_cast<float>(least(SecondsAt(look))));
      series.most.push_back(series.least.back() < 0 ? -1 : std::max(series.least.back(), static_cast<float>(most)));
    }
    return *this;
  }

  model::TrialRecord& record() { return record_; }
  std::vector<Margin> Margins() const { return MeasuredHeadroom(Measures(record_)); }
  Margin Only() const {
    const std::vector<Margin> margins = Margins();
    EXPECT_EQ(margins.size(), 1U);
    return margins.empty() ? Margin{} : margins.front();
  }

 private:
  model::Role role_;
  model::TrialRecord record_;
};

TEST(HeadroomInTrial, ALongTimeOutIsExtrapolatedFromTheStall) {
  const Margin margin = Trial().Distance([](double at_s) { return 59'900 - 1000 * Stalled(at_s); }, 60'000).Only();
  EXPECT_EQ(margin.fault, kFails);
  EXPECT_NEAR(Seconds(margin.fires_after_ns), 59.9, 0.1);
  EXPECT_NEAR(margin.at_rest, 0.002, 0.001);
  EXPECT_NEAR(margin.under_trigger, 0.102, 0.001);
}

TEST(HeadroomInTrial, ADeadlineThatIsAskedOnlyWhileARequestIsPendingIsExtrapolatedToo) {
  const auto pending = [](double at_s) { return Stalled(at_s) > 0 ? 30 - at_s : kNotAsked; };
  const Margin margin = Trial().Distance(pending, 30).Only();
  EXPECT_NEAR(Seconds(margin.fires_after_ns), 30, 0.1);
  EXPECT_EQ(margin.at_rest, kUnmeasured);
}

TEST(HeadroomInTrial, ATimedWaitTellsItsLength) {
  const auto left = [](double at_s) { return Stalled(at_s) == kStallS ? 4e9 : Stalled(at_s) > 0 ? kNotAsked : 9.99e9; };
  const Margin margin = Trial(Checks::kWait).Distance(left, 10e9).Only();
  EXPECT_NEAR(Seconds(margin.wait_ns), 10, 0.01);
  EXPECT_NEAR(Seconds(margin.fires_after_ns), 10, 0.1);
}

TEST(HeadroomInTrial, WhatFiredTellsWhenItDidWithoutAnyDistance) {
  const auto from = [](double first_s) {
    return Trial().Counts(kFails, [=](double at_s) { return at_s > first_s ? 5 : 0; }).Only();
  };
  EXPECT_EQ(from(1.5), (Margin{kFails, kUnmeasured, 1, 1600 * kMillisecond}));
  EXPECT_EQ(from(7).fires_after_ns, 6 * kSecond) << "a stalled thread notices its timeout after the stall";
}

TEST(HeadroomInTrial, ATimerThatFiresInHealthHasNoLength) {
  const auto each_second = [](double at_s) { return std::lround(at_s * 5) % 5 == 0 ? 1 : 0; };
  EXPECT_EQ(Trial().Counts(kFails, each_second).Only(), (Margin{kFails, 1, 1, 0}));
}

TEST(HeadroomInTrial, OfAPredicateOnlyTheAnswerThatCameSecondIsAFailure) {
  Trial trial;
  trial.record().series.clear();
  const Fault yes{{2}, Kind::kNegation, 1}, no{{2}, Kind::kNegation, 0};
  trial.Counts(no, [](double at_s) { return at_s > 1 ? 1 : 0; }).Counts(yes, [](double at_s) { return at_s > 3.1; });
  EXPECT_THAT(trial.Margins(),
              ElementsAre(Margin{yes, kUnmeasured, 1, 3200 * kMillisecond}, Margin{no, kUnmeasured, 1}));
}

TEST(HeadroomInTrial, WhatComesNearerWithoutTheTriggerIsNotExtrapolated) {
  EXPECT_EQ(Trial().Distance([](double at_s) { return 50 - at_s; }, 0).Only().fires_after_ns, 0) << "a long timer";
  const auto seldom = [](double at_s) { return std::lround(at_s * 5) % 15 == 1 ? 50 - at_s : kNotAsked; };
  EXPECT_EQ(Trial().Distance(seldom, 0).Only().fires_after_ns, 0) << "the same, asked every 3 s";
}

TEST(HeadroomInTrial, AQueueThatLevelsOffOrHardlyMovesIsNotExtrapolated) {
  const auto length = [](const Course& queue) {
    return Trial(Checks::kLimit).Distance([&](double at_s) { return 100 - queue(Stalled(at_s)); }, 100).Only();
  };
  EXPECT_EQ(length([](double stalled_s) { return stalled_s > 0 ? 16 : 0; }).fires_after_ns, 0);
  EXPECT_EQ(length([](double stalled_s) { return stalled_s > 5 ? 2 : 0; }).fires_after_ns, 0);
  EXPECT_EQ(length([](double stalled_s) { return 5 * stalled_s; }).fires_after_ns, 20 * kSecond);
}

TEST(HeadroomInTrial, ALateAnswerCountsOnlyWhenItTookAsLongAsTheStall) {
  const auto length = [](double late_s, double took_ms) {
    const auto left_ms = [=](double at_s) { return 20'000 - (std::abs(at_s - late_s) < 0.1 ? took_ms : 0); };
    return Trial().Distance(left_ms, 20'000).Only().fires_after_ns;
  };
  EXPECT_EQ(length(6.2, 6000), 20 * kSecond);
  EXPECT_EQ(length(6.2, 500), 0);
  EXPECT_EQ(length(4, 6000), 0);
}

TEST(HeadroomInTrial, NoiseGivesNoLength) {
  for (unsigned seed = 0; seed < 200; ++seed) {
    std::mt19937 random(seed);
    std::normal_distribution<double> distance(1000, 100);
    EXPECT_EQ(Trial().Distance([&](double) { return distance(random); }, 0).Only().fires_after_ns, 0)
        << "seed " << seed;
  }
}

TEST(HeadroomInTrial, ADeadlineThatStandsForNeverDoesNotMakeOthersNear) {
  EXPECT_NEAR(Trial().Distance([](double at_s) { return 1000 - 10 * Stalled(at_s); }, 3e10).Only().under_trigger, 0.06,
              0.001);
}

TEST(HeadroomInTrial, APartOfTheConditionThatIsMetInHealthSaysNothing) {
  Trial trial;
  EXPECT_EQ(trial.Distance([](double) { return 0; }, 10).Only(), (Margin{kFails, kUnmeasured, kUnmeasured}));
  EXPECT_EQ(trial.Distance([](double at_s) { return 12 - Stalled(at_s); }, 12).Only().fires_after_ns, 12 * kSecond);
}

TEST(HeadroomInTrial, WithoutADistanceItIsUnmeasuredAndOnlySweepsHaveAny) {
  Trial trial;
  EXPECT_EQ(trial.Only(), (Margin{kFails, kUnmeasured, kUnmeasured}));
  trial.record().plan.role = model::TrialRole::kConfirm;
  EXPECT_THAT(trial.Margins(), IsEmpty());
}

// Sites 1 to 100, of which the first is the nearest.
Trial Crowd(Checks checks) {
  Trial trial(checks);
  trial.record().series.clear();
  for (uint64_t site = 1; site <= 100; ++site) {
    const Fault error{{site}, Kind::kErrorReturn};
    trial.Counts(error, [](double) { return 0; });
    trial.Distance([=](double) { return static_cast<double>(site); }, 200, error);
  }
  return trial;
}

TEST(HeadroomInTrial, NearerLimitsCrowdOutNoTimeOutAndNoLimit) {
  Trial trial = Crowd(Checks::kLimit);
  trial.record().series.back().role.checks = Checks::kTime;
  const std::vector<Margin> margins = trial.Margins();
  ASSERT_EQ(margins.size(), 100U);
  EXPECT_EQ(margins.front().fault.site.value, 1U);
  EXPECT_EQ(margins.back().fault.site.value, 100U);
}

TEST(HeadroomInTrial, OfSizesTheNearestAreKept) {
  const std::vector<Margin> margins = Crowd(Checks::kSize).Margins();
  ASSERT_EQ(margins.size(), kHeadroomsKept);
  EXPECT_EQ(margins.front().fault.site.value, 1U);
}

TEST(HeadroomInTrial, AnUnmeasuredTimeOutIsKeptBeforeUnmeasuredLimits) {
  Trial trial = Crowd(Checks::kLimit);
  trial.record().margins.clear();
  trial.record().series.back().role.checks = Checks::kTime;
  const std::vector<Margin> margins = trial.Margins();
  ASSERT_EQ(margins.size(), kUnmeasuredKept);
  EXPECT_EQ(margins.front().fault.site.value, 100U);
}

Fault Error(uint64_t site) { return {{site}, Kind::kErrorReturn}; }

// Sites 1 to 6 are time-outs, in the reverse order of their lines. Site 7 checks a state.
model::Catalogue Code() {
  model::Catalogue catalogue;
  for (uint64_t id = 1; id <= 7; ++id) {
    model::Site& site = catalogue.sites[{id}];
    site.id = {id};
    site.kind = Kind::kErrorReturn;
    site.line = 100 - static_cast<int>(id);
    site.role.checks = id < 7 ? Checks::kTime : Checks::kState;
  }
  return catalogue;
}

model::Trial With(int64_t seconds, std::vector<Margin> margins) {
  return {.setup = {"shop", {}},
          .trigger = {.fault = kStall, .length_ns = seconds * kSecond},
          .margins = std::move(margins)};
}

TEST(HeadroomSummary, EachTimeOutIsToldByItsMostTellingTrialAsConfigured) {
  const Margin near{Error(1), 0.01, 0.6, 10 * kSecond}, soon{Error(2), 0, 1, kSecond}, far{Error(3), 0.1, 0.1};
  std::vector trials = {With(6, {near, {Error(2), 0, 1, 3 * kSecond}, far, {Error(4), kUnmeasured, kUnmeasured}}),
                        With(2, {{Error(1), 0.01, 0.2, 11 * kSecond}, soon, {Error(5), 1, 1}}),
                        With(1, {{Error(2), 0, 0.5, kSecond / 2}}), With(9, {{Error(1), 0, 1, 9 * kSecond}})};
  trials.back().setup.condition.rate = 10;
  const model::HeadroomSummary summary = SummariseHeadroom(Code(), trials, {});
  const auto seen = [&](const Margin& margin, size_t trial) {
    return model::SeenHeadroom{margin, trials[trial].setup, trials[trial].trigger};
  };
  EXPECT_THAT(summary.nearest, ElementsAre(seen(near, 0), seen(far, 0)));
  EXPECT_THAT(summary.fired, ElementsAre(seen(soon, 1)));
  EXPECT_THAT(summary.unmeasured, ElementsAre(Error(4)));
  EXPECT_FALSE(summary.unreached) << "no sweep tells what it reached";
}

TEST(HeadroomSummary, EveryListLeadsWithTimesAndSettingsHoweverNearTheOthersAre) {
  const std::vector<const char*> texts = {"*cp >= 'a'", "bits >= 8", "queued > max_queued", "now > deadline"};
  model::Catalogue catalogue;
  std::vector<Margin> near, fired, unmeasured;
  for (uint64_t id = 1; id <= texts.size(); ++id) {
    model::Site& site = catalogue.sites[{id}];
    site.id = {id};
    site.kind = Kind::kDetector;
    site.line = static_cast<int>(id);
    site.text = texts[id - 1];
    site.role = {id == texts.size() ? Checks::kTime : Checks::kLimit, model::Reaction::kGivesUp};
    const Fault fault{{id}, Kind::kDetector, 1};
    near.push_back({fault, 0, 0.9 / static_cast<double>(id)});
    fired.push_back({fault, 0, 1, static_cast<int64_t>(id) * kSecond});
    unmeasured.push_back({fault, kUnmeasured, kUnmeasured});
  }
  const std::vector<store::Sweep> sweeps = {{.setup = {"a", {}}, .reached = {{900}}}};
  const auto summary = [&](const std::vector<Margin>& margins) {
    return SummariseHeadroom(catalogue, std::vector{With(6, margins)}, sweeps);
  };
  const auto seen = [](const Margin& margin) { return testing::Field(&model::SeenHeadroom::margin, margin); };
  EXPECT_THAT(summary(near).nearest, ElementsAre(seen(near[3]), seen(near[2]), seen(near[1]), seen(near[0])));
  EXPECT_THAT(summary(fired).fired, ElementsAre(seen(fired[3]), seen(fired[2]), seen(fired[1]), seen(fired[0])));
  EXPECT_THAT(summary(unmeasured).unmeasured, ElementsAre(near[3].fault, near[2].fault, near[1].fault, near[0].fault));
  EXPECT_EQ(summary({}).unreached, (std::vector<model::SiteId>{{4}, {3}, {2}, {1}}));
}

TEST(HeadroomSummary, WhatNoSweepReachedIsListedByLine) {
  const std::vector<store::Sweep> sweeps = {{.setup = {"a", {}}, .reached = {{1}, {2}}},
                                            {.setup = {"b", {}}, .reached = {{2}, {4}, {5}}}};
  const model::HeadroomSummary summary = SummariseHeadroom(Code(), {}, sweeps);
  EXPECT_EQ(summary.known, 6U);
  EXPECT_EQ(summary.unreached, (std::vector<model::SiteId>{{6}, {3}}));
}

}  // namespace
}  // namespace csnake::soak
