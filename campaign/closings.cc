#include "campaign/closings.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "campaign/tuning.h"
#include "soak/judge/levels.h"

namespace csnake::campaign {
namespace {

// Times the predicted dose. A tenth of the loop is over when the driver is held. The second allows for a wrong prediction.
constexpr std::array kDoses = {1.5, 5.0};
constexpr double kLongestRoundS = 300;
constexpr size_t kTestsEach = 2;

// A check that has fired bounds the dose, where its headroom gave no prediction.
double NeededS(const model::Edge& edge) {
  return edge.tipping.seconds > 0 ? edge.tipping.seconds : static_cast<double>(edge.dose.total_ns) / kSecond;
}

}  // namespace

std::vector<Closing> ClosingsOf(const model::Findings& findings, const model::Cluster& cluster,
                                const IterationsIn& iterations) {
  std::vector<Closing> closings;
  for (const size_t cycle : cluster.cycles)
    for (const size_t index : findings.cycles[cycle].edges) {
      const model::Edge& edge = findings.edges[index];
      if (edge.type != model::EdgeType::kErrorByDelay) continue;
      const model::HeldTest held{edge.workload, edge.cause.site, iterations(edge.workload, edge.cause.site)};
      if (held.iterations > 0 && std::ranges::count(closings, held, &Closing::held) == 0)
        closings.push_back({cluster.id, held, NeededS(edge)});
    }
  std::ranges::stable_sort(closings, {}, IsTooSlow);
  closings.resize(std::min(closings.size(), kTestsEach));
  return closings;
}

bool IsTooSlow(const Closing& closing) { return closing.needed_s > kLongestRoundS; }

std::vector<model::TrialPlan> FirstPlansOf(const Closing& closing, std::span<const model::Trial> trials) {
  const model::SoakSetup plain = model::SetupOf(closing.held);
  const model::Trigger recovery{.event = std::string(model::kOwnRecovery)};
  std::vector<model::TrialPlan> plans;
  std::map<int64_t, model::Outcome> by_dose;  // A later prediction may differ, and does not repeat the attempt.
  bool has_plain = false;
  for (const model::Trial& trial : trials) {
    if (AsConfigured(trial.setup) != plain || trial.trigger != recovery || trial.role != model::TrialRole::kSweep)
      continue;
    has_plain = has_plain || trial.setup == plain;
    if (trial.setup != plain) by_dose[trial.setup.condition.recovery_ns] = trial.outcome;
  }
  if (!has_plain) plans.push_back({plain, recovery});
  if (by_dose.size() >= kDoses.size() || (!by_dose.empty() && by_dose.rbegin()->second != model::Outcome::kRecovered))
    return plans;
  const double length_ns = kDoses[by_dose.size()] * closing.needed_s * kSecond;
  model::SoakSetup slowed = plain;
  slowed.condition = {.slowed = model::Fault{closing.held.loop, model::Kind::kDelay},
                      .cost_ns = soak::RoundLevel(length_ns / static_cast<double>(closing.held.iterations)),
                      .recovery_ns = soak::RoundLevel(length_ns)};
  plans.push_back({slowed, recovery});
  return plans;
}

}  // namespace csnake::campaign
