// The parts of tests/bench/large_campaign.py that need C++. Each prints one JSON object.
//
//   large_campaign write ROOT EDGES    a generated campaign (tests/support/generated), and what is planted in it
//   large_campaign later ROOT EDGES    1 % more runs
//   large_campaign search ROOT PAIRS   times the search for cycles, and writes the pairs of faults that edges join
//   large_campaign boost PAIRS LENGTH  times Boost.Graph's search for all cycles up to that length
//   large_campaign round ROOT -        times what `csnake run` computes between two rounds
#include <boost/graph/directed_graph.hpp>
#include <boost/graph/tiernan_all_cycles.hpp>
#include <chrono>
#include <fstream>
#include <iostream>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <span>
#include <stdexcept>
#include <string>

#include "campaign/analysis.h"
#include "fca/edges.h"
#include "stitcher/cycles.h"
#include "stitcher/fingerprint.h"
#include "tests/support/generated/runs.h"

namespace csnake::generated {
namespace {

using Json = nlohmann::json;

constexpr uint64_t kSeed = 1;

template <typename T>
T Must(model::Result<T> result) {
  if (!result) throw std::runtime_error(result.error().message);
  return *std::move(result);
}

double SecondsOf(const auto& work) {
  const auto begin = std::chrono::steady_clock::now();
  work();
  return std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
}

Json Write(const std::string& root, size_t edges, bool later) {
  const System system = MakeSystem(edges, kSeed);
  const auto campaign = Must(store::Campaign::Open(root, later ? store::OpenMode::kWrite : store::OpenMode::kFresh));
  const Written written = Must(later ? WriteLater(system, *campaign) : WriteCampaign(system, *campaign));
  Json planted = Json::array();
  for (const Planted& cycle : system.planted) {
    Json loops = Json::array();
    for (const model::Fault& fault : cycle.faults)
      if (fault.kind == model::Kind::kDelay) loops.push_back(model::ToHex(fault.site.value));
    planted.push_back({{"fingerprint", stitcher::Fingerprint(cycle.faults)}, {"loops", loops}, {"decoy", cycle.decoy}});
  }
  return {{"faults", system.points.size()},
          {"tests", system.tests.size()},
          {"runs", written.runs},
          {"observations", written.observations},
          {"planted", planted}};
}

Json Search(const std::string& root, const std::string& file) {
  const auto campaign = Must(store::Campaign::Open(root, store::OpenMode::kRead));
  const model::Catalogue catalogue = Must(campaign->ReadCatalogue());
  const config::Config defaults;
  fca::EdgeReport report = Must(fca::FindEdges(*campaign, catalogue, defaults.fdr));
  std::map<model::Fault, size_t> numbers;
  const auto number = [&](const model::Fault& fault) {
    return numbers.try_emplace(fault, numbers.size()).first->second;
  };
  std::set<std::pair<size_t, size_t>> pairs;
  for (const model::Edge& edge : report.edges) pairs.insert({number(edge.cause), number(edge.effect)});
  std::ofstream out(file);
  for (const auto& [cause, effect] : pairs) out << cause << ' ' << effect << '\n';
  if (!out.flush()) throw std::runtime_error("cannot write " + file);
  model::Findings findings;
  const double seconds = SecondsOf([&] {
    solver::Compatibility compatible(catalogue, {.unstable = report.unstable_terms});
    findings = Must(stitcher::FindCycles(catalogue, std::move(report.edges), compatible, {.q_max = defaults.fdr}));
  });
  return {{"seconds", seconds}, {"cycles", findings.cycles.size()}};
}

struct CycleCounter {
  size_t* cycles;
  void cycle(const auto&, const auto&) const { ++*cycles; }  // NOLINT(readability-identifier-naming): Boost's name.
};

Json SearchWithBoost(const std::string& file, size_t length) {
  boost::directed_graph<> graph;
  std::vector<boost::directed_graph<>::vertex_descriptor> faults;
  std::ifstream in(file);
  for (size_t cause = 0, effect = 0; in >> cause >> effect;) {
    while (faults.size() <= std::max(cause, effect)) faults.push_back(graph.add_vertex());
    graph.add_edge(faults[cause], faults[effect]);
  }
  if (faults.empty()) throw std::runtime_error("there are no pairs in " + file);
  size_t cycles = 0;
  const double seconds = SecondsOf([&] { boost::tiernan_all_cycles(graph, CycleCounter{&cycles}, 1, length); });
  return {{"seconds", seconds}, {"cycles", cycles}};
}

Json Round(const std::string& root) {
  const auto campaign = Must(store::Campaign::Open(root, store::OpenMode::kRead));
  return {{"seconds", SecondsOf([&] { Must(campaign::Learn(*campaign, {})); })}};
}

Json Run(std::span<char*> arguments) {
  const std::string what = arguments.size() == 4 ? arguments[1] : "";
  if (what == "write" || what == "later") return Write(arguments[2], std::stoul(arguments[3]), what == "later");
  if (what == "search") return Search(arguments[2], arguments[3]);
  if (what == "boost") return SearchWithBoost(arguments[2], std::stoul(arguments[3]));
  if (what == "round") return Round(arguments[2]);
  throw std::runtime_error("tests/bench/large_campaign.py calls this program");
}

}  // namespace
}  // namespace csnake::generated

int main(int argc, char** argv) {
  try {
    std::cout << csnake::generated::Run({argv, static_cast<size_t>(argc)}) << '\n';
    return 0;
  } catch (const std::exception& error) {
    std::cerr << "large_campaign: " << error.what() << '\n';
    return 1;
  }
}
