// The diagnosis of a wait, in drawn chains of servers whose waiting node is known.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "blueprint.h"
#include "soak/diagnose/compare.h"
#include "soak/tuning.h"
#include "tests/support/seed.h"

namespace csnake::search_bench {
namespace {

using model::StepKind;

constexpr int kChains = 200;
constexpr int64_t kSilentFromNs = 20 * soak::kSecond, kChainEndNs = 400 * soak::kSecond;

// Each node connects to the next one and passes its requests on. The first is a client, which may log its timeouts.
struct Chain {
  std::vector<std::string> nodes = {"client", "bridge", "hub", "archive", "store"};
  int64_t request_ns = 0;
  int64_t timeout_ns = 0;  // 0: the client logs nothing.
  size_t waiter = 0;       // Its connection to the next node stays silent after the trigger.
  int64_t chore_ns = 0;    // The period of a line that the last node logs in any state. 0: none.
  std::string chore_line = "checkpoint starting";
};

Chain DrawChain(Dice& dice) {
  Chain chain;
  for (size_t place = chain.nodes.size(); place > 1; --place)  // No rule may depend on the order of the names.
    std::swap(chain.nodes[place - 1], chain.nodes[dice.Below(place)]);
  chain.nodes.resize(3 + dice.Below(3));
  chain.request_ns = static_cast<int64_t>(dice.Between(2e8, 5e9));
  chain.timeout_ns = dice.OneIn(3) ? 0 : static_cast<int64_t>(dice.Between(2e9, 3e10));
  chain.waiter = 1 + dice.Below(chain.nodes.size() - 2);
  return chain;
}

soak::Observed Observe(const Chain& chain, bool fails) {
  soak::Observed observed{
      .trigger_ns = kSilentFromNs, .watch = {kSilentFromNs, kChainEndNs}, .steady = {kSilentFromNs, kChainEndNs}};
  model::Trace& trace = observed.trace;
  const auto repeat = [&](const model::Action& action, int64_t from_ns, int64_t to_ns, int64_t period_ns) {
    for (int64_t at_ns = from_ns; at_ns < to_ns; at_ns += period_ns)
      trace.occurrences.push_back({.at_ns = at_ns,
                                   .action = trace.actions.size(),
                                   .sent = action.kind == StepKind::kSend ? 9U : 0U,
                                   .received = action.kind == StepKind::kReceive ? 9U : 0U});
    trace.actions.push_back(action);
  };
  observed.samples = {{.at_ns = kChainEndNs}};
  for (size_t link = 0; link + 1 < chain.nodes.size(); ++link) {
    const std::string &near = chain.nodes[link], &far = chain.nodes[link + 1];
    const int64_t answers_end_ns = fails ? kSilentFromNs : kChainEndNs;
    const int64_t requests_end_ns = link < chain.waiter ? kChainEndNs : answers_end_ns;
    repeat({StepKind::kConnect, near, far}, 0, 1, 1);
    repeat({StepKind::kSend, near, far}, 1, requests_end_ns, chain.request_ns);
    repeat({StepKind::kReceive, far, near}, 2, requests_end_ns, chain.request_ns);
    repeat({StepKind::kSend, far, near}, 3, answers_end_ns, chain.request_ns);
    repeat({StepKind::kReceive, near, far}, 4, answers_end_ns, chain.request_ns);
    observed.samples.back().links.emplace(near, far);
  }
  if (fails && chain.timeout_ns > 0)
    repeat({StepKind::kLog, chain.nodes.front(), "", "error: timed out"}, kSilentFromNs + chain.timeout_ns, kChainEndNs,
           chain.timeout_ns);
  if (chain.chore_ns > 0)
    repeat({StepKind::kLog, chain.nodes.back(), "", chain.chore_line}, kSilentFromNs + chain.chore_ns, kChainEndNs,
           chain.chore_ns);
  std::ranges::stable_sort(trace.occurrences, {}, &model::Occurrence::at_ns);
  return observed;
}

TEST(DrawnWaits, AHalfOpenConnectionIsBlamedOnTheNodeThatKeepsIt) {
  Dice dice(support::Seed());
  for (int draw = 0; draw < kChains; ++draw) {
    const Chain chain = DrawChain(dice);
    soak::Observed failed = Observe(chain, true);
    failed.samples.back().half_open.emplace(chain.nodes[chain.waiter], chain.nodes[chain.waiter + 1]);
    model::Diagnosis diagnosis;
    soak::CompareWithTwins(failed, Observe(chain, false), {}, {}, diagnosis);
    EXPECT_EQ(diagnosis.shape, model::Shape::kWaits) << draw;
    EXPECT_EQ(diagnosis.node, chain.nodes[chain.waiter]) << draw;
    EXPECT_EQ(diagnosis.waits_for, chain.nodes[chain.waiter + 1]) << draw;
  }
}

TEST(DrawnWaits, TheNodeWhoseRestartCuresIsBlamedAndNotTheClientThatComplains) {
  Dice dice(support::Seed());
  for (int draw = 0; draw < kChains; ++draw) {
    const Chain chain = DrawChain(dice);
    model::Diagnosis diagnosis{.remedies = {{model::RemedyKind::kRestart, chain.nodes[chain.waiter]}}, .cure = 0};
    soak::CompareWithTwins(Observe(chain, true), Observe(chain, false), {}, {}, diagnosis);
    EXPECT_EQ(diagnosis.shape, model::Shape::kWaits) << draw;
    EXPECT_EQ(diagnosis.node, chain.nodes[chain.waiter]) << draw;
  }
}

// The twin has ended before its first chore.
model::Diagnosis BesideAShortTwin(const Chain& chain) {
  soak::Observed twin = Observe(chain, false);
  twin.watch.end_ns = twin.steady.end_ns = kSilentFromNs + (chain.chore_ns / 2);
  std::erase_if(twin.trace.occurrences, [&](const model::Occurrence& one) { return one.at_ns >= twin.watch.end_ns; });
  model::Diagnosis diagnosis;
  soak::CompareWithTwins(Observe(chain, true), twin, {}, {}, diagnosis);
  return diagnosis;
}

TEST(DrawnWaits, WhatIsTooSlowToShowInTheTwinIsARoundOnlyIfItFails) {
  Dice dice(support::Seed());
  for (int draw = 0; draw < kChains; ++draw) {
    Chain chain = DrawChain(dice);
    chain.timeout_ns = 0;
    chain.chore_ns = static_cast<int64_t>(dice.Between(6e10, 1.8e11));
    EXPECT_EQ(BesideAShortTwin(chain).shape, model::Shape::kWaits) << draw;
    chain.chore_line = "error: the transfer failed";
    EXPECT_EQ(BesideAShortTwin(chain).shape, model::Shape::kRepeats) << draw;
  }
}

TEST(DrawnWaits, AChoreThatTheTwinCouldNotShowIsNoLastStep) {
  Dice dice(support::Seed());
  for (int draw = 0; draw < kChains; ++draw) {
    const Chain chain = DrawChain(dice);
    const auto late_ns = static_cast<int64_t>(dice.Between(1e11, 2e11));
    soak::Observed failed = Observe(chain, true), twin = Observe(chain, false);
    twin.watch.end_ns = twin.steady.end_ns = late_ns / 2;
    failed.trace.occurrences.push_back({.at_ns = late_ns, .action = failed.trace.actions.size()});
    failed.trace.actions.push_back({StepKind::kLog, chain.nodes[chain.waiter], "", chain.chore_line});
    std::ranges::stable_sort(failed.trace.occurrences, {}, &model::Occurrence::at_ns);
    model::Diagnosis diagnosis{.remedies = {{model::RemedyKind::kRestart, chain.nodes[chain.waiter]}}, .cure = 0};
    soak::CompareWithTwins(failed, twin, {}, {}, diagnosis);
    EXPECT_EQ(diagnosis.node, chain.nodes[chain.waiter]) << draw;
    EXPECT_FALSE(std::ranges::contains(diagnosis.failing, chain.chore_line, &model::Step::text)) << draw;
  }
}

}  // namespace
}  // namespace csnake::search_bench
