#include "campaign/closings.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include "campaign/tuning.h"
#include "model/failures.h"
#include "soak/judge/levels.h"
#include "stitcher/clarity.h"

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

bool IsTimeoutOrLimit(const model::Catalogue& catalogue, const model::Fault& error) {
  const model::Site* site = catalogue.Find(error.site);
  return site != nullptr && model::HasMargin(error, site->role) &&
         stitcher::AlarmOf(catalogue, error) != stitcher::Alarm::kNone;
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

// The longest delay that any of its checks needs fires the other checks too.
std::vector<Closing> ClosingsOfHalves(const model::Catalogue& catalogue, std::span<const model::Edge> edges,
                                      const IterationsIn& iterations) {
  std::map<model::SiteId, Closing> by_loop;
  std::set<model::SiteId> run_again;
  for (const model::Edge& edge : edges) {
    if (edge.type == model::EdgeType::kGrowthByDelay && edge.cause == edge.effect) run_again.insert(edge.cause.site);
    if (edge.type != model::EdgeType::kErrorByDelay || !IsTimeoutOrLimit(catalogue, edge.effect)) continue;
    const Closing closing{
        "", {edge.workload, edge.cause.site, iterations(edge.workload, edge.cause.site)}, NeededS(edge)};
    if (closing.held.iterations == 0 || IsTooSlow(closing)) continue;
    if (Closing& best = by_loop[edge.cause.site]; closing.needed_s > best.needed_s) best = closing;
  }
  std::vector<Closing> closings;
  closings.reserve(by_loop.size());
  for (auto& [loop, closing] : by_loop) closings.push_back(std::move(closing));
  std::ranges::stable_sort(
      closings, {}, [&](const Closing& one) { return std::pair(!run_again.contains(one.held.loop), one.needed_s); });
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
