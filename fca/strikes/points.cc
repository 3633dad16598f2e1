#include "fca/strikes/points.h"

#include <algorithm>
#include <initializer_list>
#include <map>
#include <optional>
#include <ranges>
#include <string>
#include <tuple>
#include <utility>

namespace csnake::fca {
namespace {

using model::BranchCount;
using model::HeldWatch;

constexpr int64_t kEndingNs = 100'000'000;  // What a process does so shortly before its end is its shutdown.

constexpr int64_t kNearNs = 2'000'000;  // A step begins so soon after its message has come.

// When each node has done something with a server, in ascending order.
using Links = std::map<std::string, std::vector<int64_t>>;

Links LinksIn(const model::Trace& trace, std::initializer_list<model::StepKind> kinds) {
  Links links;
  for (const model::Occurrence& one : trace.occurrences)
    if (const model::Action& action = trace.ActionOf(one);
        std::ranges::contains(kinds, action.kind) && !action.peer.empty()) {
      links[action.node].push_back(one.at_ns);
      if (action.kind == model::StepKind::kConnect) links[action.peer].push_back(one.at_ns);
    }
  return links;
}

struct FirstHit {
  const BranchCount* count = nullptr;
  int64_t at_ns = 0;
};

// The function with the most new outcomes tells a step from others, also in another test.
const FirstHit& FirstOfMainFunction(const std::vector<FirstHit>& hits) {
  std::map<model::FunctionId, int> outcomes;
  for (const FirstHit& hit : hits) ++outcomes[hit.count->at.function];
  return *std::ranges::max_element(hits, {}, [&](const FirstHit& hit) { return outcomes[hit.count->at.function]; });
}

// What a helper of the whole program does for the first time depends on chance, so only rare functions make a step.
// A test that simulates its network does not wait between messages, so the rare outcomes of each function are a step.
std::vector<RareStep> StepsAmong(const HeldWatch& watch, const std::vector<FirstHit>& hits) {
  std::map<std::pair<size_t, model::FunctionId>, uint64_t> most;
  for (const BranchCount& count : watch.counts) {
    uint64_t& of_function = most[{count.process, count.at.function}];
    of_function = std::max(of_function, count.before.count);
  }
  const Links links = LinksIn(watch.trace, {model::StepKind::kSend, model::StepKind::kReceive});
  std::map<std::tuple<size_t, uint32_t, model::FunctionId>, std::vector<FirstHit>> wakes;
  for (const FirstHit& hit : hits) {
    const BranchCount& count = *hit.count;
    const bool simulates = links.empty() && watch.processes[count.process].is_first;
    if ((simulates ? count.before.count : most[{count.process, count.at.function}]) <= kRareHits)
      wakes[{count.process, count.wake, simulates ? count.at.function : model::FunctionId{}}].push_back(hit);
  }
  std::vector<RareStep> steps;
  for (const std::vector<FirstHit>& own : wakes | std::views::values) {
    const model::TestProcess& process = watch.processes[own.front().count->process];
    const auto point = [&](const FirstHit& hit) {
      return model::StrikePoint{hit.count->at, process.program, hit.count->rank};
    };
    const FirstHit& main = FirstOfMainFunction(own);
    RareStep step{.begin = point(main),
                  .end = point(own.back()),
                  .hits = std::max<uint64_t>(1, main.count->before.count),
                  .at_ns = own.front().at_ns - watch.begin_ns,
                  .may_signal = !process.is_first && !process.is_fork};
    if (const auto times = links.find(process.node); times != links.end()) {
      const auto next = std::ranges::lower_bound(times->second, own.front().at_ns - kNearNs);
      step.talks_to_server = next != times->second.end() && *next <= own.back().at_ns + kNearNs;
    }
    for (const FirstHit& hit : own) step.outcomes.push_back(hit.count->at);
    std::ranges::sort(step.outcomes);
    steps.push_back(std::move(step));
  }
  std::ranges::stable_sort(steps, {}, &RareStep::at_ns);
  return steps;
}

// When the last but one of several servers ends. Nothing is left to recover after that.
int64_t LonelyFromNs(const HeldWatch& watch) {
  std::vector<int64_t> ends;
  for (const model::TestProcess& process : watch.processes)
    if (!process.is_fork) ends.push_back(process.end_ns == 0 ? INT64_MAX : process.end_ns);
  std::ranges::sort(ends, std::greater());
  return ends.size() < 2 ? INT64_MAX : ends[1];
}

}  // namespace

RareSteps StepsOfBaseline(const HeldWatch& baseline) {
  const Links linked = LinksIn(baseline.trace, {model::StepKind::kConnect});
  const int64_t lonely_ns = LonelyFromNs(baseline);
  std::vector<FirstHit> hits;
  std::set<model::FunctionId> functions;
  for (const BranchCount& count : baseline.counts) {
    functions.insert(count.at.function);
    const model::TestProcess& process = baseline.processes[count.process];
    const int64_t at_ns = count.before.first_ns;
    const auto link = linked.find(process.node);
    if (!linked.empty() && (link == linked.end() || at_ns < link->second.front())) continue;
    if (!process.is_first && !process.is_fork && process.end_ns != 0 && at_ns > process.end_ns - kEndingNs) continue;
    if (at_ns < lonely_ns) hits.push_back({&count, at_ns});
  }
  return {StepsAmong(baseline, hits), !linked.empty(), std::move(functions)};
}

std::vector<RareStep> StepsOfRecovery(const HeldWatch& recovered, const HealthyTest& healthy) {
  std::vector<FirstHit> hits;
  for (const BranchCount& count : recovered.counts)
    if (const auto first = std::ranges::find_if(count.windows, [](const model::Hits& one) { return one.count > 0; });
        first != count.windows.end() && count.before.count == 0 && !healthy.WasTaken(count.at))
      hits.push_back({&count, first->first_ns});
  return StepsAmong(recovered, hits);
}

}  // namespace csnake::fca
