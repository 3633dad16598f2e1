// Which answer of a timer is the suspect, where a healthy system never asks it.
#include "soak/follow/suspects.h"

#include <gtest/gtest.h>

#include "simulated_system.h"

namespace csnake::soak {
namespace {

TEST(Suspects, TheCommonAnswerOfANewTimerMeansNotYet) {
  model::Catalogue catalogue = SimulatedCatalogue();
  model::Site& timer = catalogue.sites.at(kSyncTimeout);
  timer.kind = model::Kind::kNegation;
  const model::Fault yes{timer.id, timer.kind, 1}, no{timer.id, timer.kind, 0};
  const auto time_outs = [&](double of_yes, double of_no) {
    model::Trial trial{.setup = {}, .trigger = {}, .persists = {no, yes}};
    trial.failures = trial.persists;
    trial.rates = {{yes, of_yes}, {no, of_no}};
    std::vector<model::Fault> faults;
    for (const Suspect& one : SuspectsOf(catalogue, {.stayed = {&trial}}))
      if (one.rank == Rank::kInNewCode) faults.push_back(one.fault);
    return faults;
  };
  EXPECT_EQ(time_outs(1, 100), std::vector{yes});
  EXPECT_EQ(time_outs(100, 1), std::vector{no});
  EXPECT_EQ(time_outs(1, 2).size(), 2U);
}

TEST(Suspects, AnotherCheckOfTheSameTimerIsASuspectBeforeItFires) {
  model::Catalogue catalogue = SimulatedCatalogue();
  model::Site& first = catalogue.sites.at(kSyncTimeout);
  first.kind = model::Kind::kNegation;
  first.text = "timer.Expired()";
  model::Site second = first;
  second.id = {first.id.value + 1000};
  catalogue.sites[second.id] = second;
  const model::Fault fires{first.id, first.kind, 1}, asked{second.id, first.kind, 0}, copy{second.id, first.kind, 1};
  model::Trial trial{.setup = {}, .trigger = {}, .persists = {fires, asked}};
  trial.failures = trial.persists;
  trial.rates = {{fires, 1}, {asked, 2}};
  const auto has_copy = [&] {
    return std::ranges::count(SuspectsOf(catalogue, {.stayed = {&trial}}), copy, &Suspect::fault) == 1;
  };
  EXPECT_TRUE(has_copy());
  catalogue.sites[second.id].text = "other.Expired()";
  EXPECT_FALSE(has_copy());
}

}  // namespace
}  // namespace csnake::soak
