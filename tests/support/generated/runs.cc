#include "tests/support/generated/runs.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

namespace csnake::generated {
namespace {

using model::Kind;
using Origin = Point::Origin;

constexpr int kProfileRuns = 5, kRepeats = 3;
constexpr int64_t kMs = 1'000'000, kWindowNs = 10 * kMs;
constexpr int64_t kBodyNs = model::Timeline::kWindows * kWindowNs;

class RunMaker {
 public:
  // `experiment` is null for a run without a fault.
  RunMaker(const System& system, size_t test, const Experiment* experiment, int repeat)
      : system_(system),
        test_(test),
        experiment_(experiment),
        draw_(Draw({system.seed, test, experiment ? experiment->cause + 1 : 0, static_cast<uint64_t>(repeat)})) {
    run_.workload = system.tests[test].name;
    run_.repeat = repeat;
    run_.processes = 1;
  }

  model::Run Make() {
    if (experiment_) Inject(experiment_->cause);
    run_.body_ns = longer_ * kBodyNs;
    for (const size_t point : system_.tests[test_].reach) {
      const bool caused = experiment_ && std::ranges::binary_search(experiment_->effects, point);
      if (system_.points[point].fault.kind == Kind::kDelay)
        AddLoop(point, caused);
      else
        AddError(point, caused);
    }
    return std::move(run_);
  }

 private:
  // `variant` is the outcome of the function's limit.
  model::LocalState StateOf(size_t number, uint64_t variant, bool injected) const {
    const Point& point = system_.points[number];
    const bool other_caller = point.origin == Origin::kOrdinary && Draw({test_, number}) % 16 == 0;
    const size_t caller = (point.function + 1 + Draw({point.function, other_caller}) % 30) % system_.functions.size();
    const size_t outer = (caller + 31) % system_.functions.size();
    const bool option = point.origin == Origin::kOppositeOptions
                            ? injected && model::IsError(point.fault.kind)
                            : Share({test_, point.function / 40, point.function % 3}) < 0.85;
    const uint64_t seen = point.origin == Origin::kPlanted || point.origin == Origin::kRace ? 0b110 : 0b111;
    return {{{{system_.functions[point.function], seen, ((option ? 0b101 : 0b100) | variant << 1) & seen},
              {system_.functions[caller], 0b010, 0b010},
              {system_.functions[outer], 0b100, 0}}}};
  }

  void Inject(size_t number) {
    const model::Fault& fault = system_.points[number].fault;
    run_.fault = fault;
    run_.injection = {
        .hits = 4, .fired = 1, .first_ns = kMs, .last_ns = kMs, .slept_ns = 0, .states = {StateOf(number, 0, true)}};
    if (fault.kind != Kind::kDelay) return;
    longer_ = 2 + static_cast<int64_t>(Draw({test_, number}) % 2);
    run_.dose = {.delay_ns = kBodyNs / 4, .total_ns = 2 * kBodyNs};
    run_.injection.slept_ns = (longer_ - 1) * kBodyNs;
  }

  model::Observation& Observe(size_t number, uint8_t value, uint64_t count) {
    const Point& point = system_.points[number];
    const model::LocalState state = StateOf(number, 0, false);
    model::Observation& seen =
        run_.observations[{point.fault.site,
                           value,
                           point.parent ? system_.points[*point.parent].fault.site : model::SiteId{},
                           {state.frames[1].function, state.frames[2].function}}];
    seen.count = count;
    if (count == 0) return seen;
    seen.states = {state};
    if (Draw({number, test_, 1}) % 2 == 0) seen.states.push_back(StateOf(number, 1, false));
    const auto window = static_cast<size_t>(1 + point.level * (model::Timeline::kWindows - 2));
    seen.timeline.window_ns = longer_ * kWindowNs;
    seen.timeline.counts[window] = static_cast<uint32_t>(count);
    seen.first_ns =
        static_cast<int64_t>(window) * seen.timeline.window_ns + static_cast<int64_t>(Draw({draw_, number}) % kMs);
    seen.last_ns = seen.first_ns + static_cast<int64_t>(Draw({draw_, number, 1}) % kMs);
    return seen;
  }

  void AddLoop(size_t number, bool caused) {
    const Point& point = system_.points[number];
    double count = point.periodic ? 32 * static_cast<double>(longer_) : 2 + 3 / Share({test_, number, 2});
    if (point.noisy) count *= 0.9 + 0.2 * Share({draw_, number, 2});
    model::Observation& seen = Observe(number, 0, static_cast<uint64_t>(caused ? 4 * count : count));
    seen.entries = 1;
    seen.timed = seen.count - 1;
    seen.least_ns = 20'000;
    seen.timed_ns = static_cast<int64_t>(seen.timed * (50'000 + Draw({draw_, number, 3}) % 10'000));
    for (size_t before = number; point.parent && --before > *point.parent;)
      if (system_.points[before].parent == point.parent) seen.after.Add(system_.points[before].fault.site);
    if (!point.periodic) return;
    seen.timeline.counts.fill(static_cast<uint32_t>(seen.count / model::Timeline::kWindows));
    seen.first_ns = kMs;
    seen.last_ns = run_.body_ns - kMs;
  }

  void AddError(size_t number, bool caused) {
    const Point& point = system_.points[number];
    const bool occurs = caused || (point.noisy && Share({draw_, number, 2}) < 0.1);
    if (point.fault.kind == Kind::kDetector) Observe(number, 0, 40);
    if (occurs || point.fault.kind != Kind::kDetector) Observe(number, point.fault.value, occurs ? 2 : 0);
  }

  const System& system_;
  size_t test_;
  const Experiment* experiment_;
  uint64_t draw_;
  int64_t longer_ = 1;  // Than without a fault.
  model::Run run_;
};

model::Result<Written> WriteRuns(const System& system, store::Campaign& campaign, bool later) {
  Written written;
  for (size_t test = 0; test < system.tests.size(); ++test) {
    std::vector<std::pair<const Experiment*, int>> series;
    if (!later) series.emplace_back(nullptr, kProfileRuns);
    for (const Experiment& experiment : system.tests[test].experiments)
      if (experiment.later == later) series.emplace_back(&experiment, experiment.effects.empty() ? 1 : kRepeats);
    for (const auto& [experiment, runs] : series)
      for (int repeat = 0; repeat < runs; ++repeat) {
        const model::Run run = RunMaker(system, test, experiment, repeat).Make();
        if (const auto good = campaign.WriteRun(run); !good) return std::unexpected(good.error());
        ++written.runs;
        written.observations += run.observations.size();
      }
  }
  return written;
}

}  // namespace

model::Result<Written> WriteCampaign(const System& system, store::Campaign& campaign) {
  std::vector<store::Workload> workloads;
  workloads.reserve(system.tests.size());
  for (const Test& test : system.tests) workloads.push_back({test.name, "gtest", "tests", ""});
  auto good = campaign.WriteMeta({.project = "generated", .seed = system.seed});
  if (good) good = campaign.WriteCatalogue(system.catalogue);
  if (good) good = campaign.WriteWorkloads(std::move(workloads));
  return good ? WriteRuns(system, campaign, false) : std::unexpected(good.error());
}

model::Result<Written> WriteLater(const System& system, store::Campaign& campaign) {
  return WriteRuns(system, campaign, true);
}

}  // namespace csnake::generated
