// Every count, length and time of a report is that of its trials.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "report/formats/json_parts.h"
#include "report/text/account.h"
#include "report/text/brief.h"
#include "report/text/timeline.h"
#include "soak/findings/conclusions.h"
#include "tests/unit/soak/simulated_system.h"

namespace csnake::soak {
namespace {

using model::Outcome;
using model::Trial;
using testing::HasSubstr;

class TrialsBehind {
 public:
  TrialsBehind(const model::Confirmation& outage, const std::vector<Trial>& all) : outage_(outage), all_(all) {}

  std::vector<Trial> With(int64_t length_ns, const std::vector<model::Fault>& disabled = {}) const {
    model::Trigger trigger = outage_.trigger;
    trigger.length_ns = length_ns;
    return Only([&](const Trial& one) { return one.trigger == trigger && one.knocked_out == disabled; });
  }
  std::vector<Trial> Controls() const {
    return Only([](const Trial& one) { return one.role == model::TrialRole::kControl; });
  }

 private:
  std::vector<Trial> Only(const auto& is_wanted) const {
    std::vector<Trial> found = all_;
    std::erase_if(found, [&](const Trial& one) {
      return one.setup != outage_.setup || one.outcome == Outcome::kNotMade || !is_wanted(one);
    });
    return found;
  }

  const model::Confirmation& outage_;
  const std::vector<Trial>& all_;
};

std::string ShareOf(const std::vector<Trial>& trials, std::string_view between = "/") {
  return fmt::format("{}{}{}", std::ranges::count_if(trials, model::Persists, &Trial::outcome), between, trials.size());
}

void ExpectReportOfItsTrials(const model::Confirmation& outage, const std::vector<Trial>& trials) {
  const TrialsBehind behind(outage, trials);
  const auto json = report::SoakJson(SimulatedCatalogue(), outage);
  const report::Account account = report::AccountOf(SimulatedCatalogue(), outage);
  const auto ns = [&](const char* key) { return std::llround(1e6 * json.at(key).get<double>()); };
  EXPECT_EQ(json["with"], ShareOf(behind.With(ns("with_ms"))));
  EXPECT_EQ(json["with_shortest"], ShareOf(behind.With(ns("stayed_ms"))));
  EXPECT_EQ(json["without"], ShareOf(behind.Controls()));
  if (ns("recovered_ms") > 0) EXPECT_THAT(ShareOf(behind.With(ns("recovered_ms"))), testing::StartsWith("0/"));
  EXPECT_EQ(ns("watched_ms"),
            std::ranges::max(behind.With(outage.watched_after_ns), {}, &Trial::watched_ns).watched_ns);
  for (const model::Prevention& line : outage.prevented_by)
    EXPECT_EQ(fmt::format("{}/{}", line.with, line.with_of), ShareOf(behind.With(outage.ablated_ns, {line.fault})));

  const auto named = [&](int64_t length_ns) {
    return length_ns == outage.trigger.length_ns ? "" : "a trigger of " + report::FormatSpan(length_ns);
  };
  EXPECT_THAT(account.systems, HasSubstr(ShareOf(behind.With(outage.repeated_ns), " of ") +
                                         " instances stayed down with " + named(outage.repeated_ns)));
  EXPECT_THAT(account.cause, HasSubstr(named(outage.ablated_ns)));
  EXPECT_THAT(
      report::BriefOf(SimulatedCatalogue(), outage).happened,
      testing::AllOf(HasSubstr(report::FormatSpan(outage.watched_ns)), HasSubstr(named(outage.watched_after_ns))));
}

TEST(Reported, EachCountLengthAndTimeIsThatOfItsTrials) {
  int of_longer_trigger = 0;
  for (uint64_t seed = 1; seed <= 3; ++seed)
    for (const double timeout_s : {0.2, 0.5, 1.0}) {
      const std::vector<Trial> trials = Simulation({.timeout_s = timeout_s, .attempts = 4}, seed).Search();
      const Conclusions found = Conclude(SimulatedCatalogue(), trials);
      ASSERT_FALSE(found.confirmed.empty());
      for (const model::Confirmation& outage : found.confirmed) {
        SCOPED_TRACE(fmt::format("seed {}, timeout {} s", seed, timeout_s));
        ExpectReportOfItsTrials(outage, trials);
        of_longer_trigger += outage.repeated_ns > outage.trigger.length_ns ? 1 : 0;
      }
    }
  EXPECT_GT(of_longer_trigger, 0);
}

TEST(Reported, DifferentPermanentFailuresAreCountedApart) {
  Trial lost{.setup = Simulation::Setup(), .trigger = {.event = "crash a"}, .fresh = true, .outcome = Outcome::kDown};
  Trial died = lost;
  lost.note = "`verify` ended with exit 1: writes are lost";
  lost.verified.failed = true;
  died.note = "server b ended with signal 11";
  died.role = model::TrialRole::kConfirm;
  const Conclusions found = Conclude(SimulatedCatalogue(), std::vector{lost, died});
  ASSERT_EQ(found.damage.size(), 1U);
  EXPECT_THAT(report::WordsOf(SimulatedCatalogue(), found.damage[0]),
              testing::ContainsRegex("in 1 of 2 trials.*writes are lost.*In 1 of the others: server b .* signal 11"));
}

}  // namespace
}  // namespace csnake::soak
