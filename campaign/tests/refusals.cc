#include "campaign/tests/refusals.h"

#include <set>
#include <utility>

namespace csnake::campaign {
namespace {

// The edges that show each hop of the cycle, in any test.
std::vector<std::vector<size_t>> Hops(const model::Findings& findings, const model::Cycle& cycle) {
  std::vector<std::vector<size_t>> hops(cycle.edges.size());
  for (size_t edge = 0; edge < findings.edges.size(); ++edge)
    for (size_t hop = 0; hop < hops.size(); ++hop) {
      const model::Edge &known = findings.edges[cycle.edges[hop]], &other = findings.edges[edge];
      if (!model::IsStructural(other.type) && known.cause == other.cause && known.effect == other.effect)
        hops[hop].push_back(edge);
    }
  return hops;
}

}  // namespace

std::vector<RefusedLink> RefusedLinks(const model::Findings& findings, const model::Cycle& cycle,
                                      solver::Compatibility& compatible) {
  const auto hops = Hops(findings, cycle);
  std::vector<RefusedLink> refused;
  int tried = 0;
  for (size_t hop = 0; hop < hops.size(); ++hop) {
    std::set<std::pair<std::string, std::string>> tests;
    for (const size_t into : hops[hop])
      for (const size_t out : hops[(hop + 1) % hops.size()]) {
        const model::Edge &a = findings.edges[into], &b = findings.edges[out];
        if (refused.size() >= kRefusals || tried >= kTried || !tests.insert({a.workload, b.workload}).second) continue;
        ++tried;
        if (auto verdict = compatible.Link(a, b); !verdict.compatible)
          refused.push_back({into, out, std::move(verdict.core)});
      }
  }
  return refused;
}

}  // namespace csnake::campaign
