#include "campaign/tests/test_loop.h"

#include <set>
#include <span>
#include <string>
#include <vector>

namespace csnake::campaign {

namespace {

// One cascade keeps many loops busy, and each of them comes back: it is told once, when the first way is firm.
class Told {
 public:
  // Those that were not told before.
  std::vector<const model::Cluster*> Add(const TestStrategy& strategy, const model::Findings& findings) {
    std::vector<const model::Cluster*> fresh;
    for (const model::Cluster& cluster : std::span(findings.clusters).first(findings.ReportedClusters())) {
      if (!strategy.IsFirm(findings, cluster)) continue;
      bool known = false;
      for (const size_t cycle : cluster.cycles) known |= !ways_.insert(findings.cycles[cycle].fingerprint).second;
      if (!known) fresh.push_back(&cluster);
    }
    return fresh;
  }

 private:
  std::set<std::string> ways_;  // Fingerprints of their cycles.
};

}  // namespace

model::Result<bool> RunLoop(TestStrategy& strategy, TestExecutor& executor, const config::Config& config,
                            const OnFinding& found) {
  Told told;
  for (bool first = true;; first = false) {
    const auto known = Learn(executor.runs(), config);
    if (!known) return std::unexpected(known.error());
    for (const model::Cluster* cluster : told.Add(strategy, known->findings))
      if (!first && found) found(known->findings, *cluster);
    const Step step = strategy.Next(*known, executor.means());
    if (step.wanted.empty()) return true;
    const auto on = executor.Execute(step);
    if (!on || !*on) return on;
  }
}

}  // namespace csnake::campaign
