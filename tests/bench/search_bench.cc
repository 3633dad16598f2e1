// How long does the search take to learn of one trial and to choose the next, among many?
//
// The trials are made up: 20 kinds of thread run 1,000 loops, a third of the stalls give ten loops more work, and one
// cost in ten keeps the system down by one of five time-outs. Forcing one of those gives 50 loops more work.
#include <benchmark/benchmark.h>

#include <random>
#include <string>
#include <vector>

#include "soak/search/agenda.h"

namespace csnake::soak {
namespace {

using model::Fault;
using model::Kind;
using model::Outcome;
using model::TrialRole;

constexpr uint64_t kLoops = 1000, kTimeOuts = 5;

Fault Loop(uint64_t number) { return {{1 + number % kLoops}, Kind::kDelay}; }
Fault TimeOut(uint64_t number) { return {{kLoops + 1 + number % kTimeOuts}, Kind::kDetector, 1}; }

model::Trial TrialOf(const model::TrialPlan& plan, int64_t number, std::mt19937_64& random) {
  model::Trial trial{.setup = plan.setup,
                     .trigger = plan.trigger,
                     .repeat = plan.repeat,
                     .outcome = Outcome::kRecovered,
                     .role = plan.role,
                     .knocked_out = plan.knocked_out,
                     .made_ns = number,
                     .clock = plan.clock};
  const Fault slowed = plan.setup.condition.slowed.value_or(Fault());
  const Fault timeout = TimeOut(slowed.site.value / 10);
  if (plan.role == TrialRole::kCapacity) trial.borne = {.cost_ns = 10 * kMillisecond};
  trial.margins = {{.fault = TimeOut(random()), .fires_after_ns = 10 * kSecond}};
  if (plan.role == TrialRole::kForce) {
    for (int i = 0; i < 50; ++i) trial.extra.push_back({Loop(random()), 500, 100});
    return trial;
  }
  if (plan.setup.condition.IsNone() && random() % 3 == 0)
    for (int i = 0; i < 10; ++i) trial.extra.push_back({Loop(random()), 500, 100});
  if (slowed.site.value % 10 == 1 && !plan.trigger.IsNothing() && plan.setup.condition.cost_ns > 3 * kMillisecond) {
    trial.outcome = Outcome::kStayed;
    trial.rose = trial.failures = {timeout};
    trial.persists = {timeout, slowed, Loop(timeout.site.value)};
    trial.health = {100, 0, false};
  }
  return trial;
}

void LearnAndChoose(benchmark::State& state) {
  const std::vector<std::string> conditions = {"cost", "rate"};
  const Subject subject{.setup = {}, .conditions = conditions, .rate = 1000};
  Survey survey{.clock = model::Clock::kSimulated};
  for (uint64_t loop = 0; loop < kLoops; ++loop)
    survey.reached.push_back({.trigger = {.fault = Loop(loop)}, .roles = {loop % 20}});
  std::mt19937_64 random(1);  // NOLINT(cert-msc51-cpp): each run has the same trials.
  model::Catalogue catalogue;
  for (uint64_t number = 0; number < kTimeOuts; ++number) {
    model::Site& site = catalogue.sites[TimeOut(number).site];
    site.kind = Kind::kDetector;
    site.role = {model::Checks::kTime, model::Reaction::kHandles};
  }

  // All wishes of a plan are granted at once, which fills the table sooner than one choice after the other.
  const SweepOptions options;
  SoakSearch search(subject, options);
  search.Surveyed(survey);
  std::deque<model::Trial> made;
  for (search.Plan(catalogue); std::ssize(made) < state.range() && !search.wanted().empty(); search.Plan(catalogue))
    for (const Wanted& one : search.wanted())
      if (std::ssize(made) < state.range()) search.Add(&made.emplace_back(TrialOf(one.plan, std::ssize(made), random)));

  Agenda agenda({subject}, std::vector(made.begin(), made.end()), options);
  agenda.Take(nullptr);
  agenda.Surveyed({}, survey, catalogue);
  int64_t number = std::ssize(made);
  state.counters["trials"] = static_cast<double>(number);
  for ([[maybe_unused]] auto round : state)
    if (const auto task = agenda.Take(nullptr)) agenda.Made(TrialOf(task->plan, number++, random), catalogue);
}

BENCHMARK(LearnAndChoose)->Arg(2'000)->Arg(20'000)->Iterations(100)->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace csnake::soak

BENCHMARK_MAIN();
