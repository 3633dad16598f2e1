#include "campaign/held/closings.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "campaign/tuning.h"
#include "model/code/work.h"
#include "model/runs/failures.h"
#include "soak/evidence/trials.h"
#include "soak/judge/levels.h"
#include "soak/tuning.h"
#include "stitcher/clarity.h"

namespace csnake::campaign {
namespace {

// Times the predicted dose. A tenth of the loop is over when the driver is held. The second allows for a wrong prediction.
constexpr std::array kDoses = {1.5, 5.0};
// The second dose is cut to so much real time a round, and is left out if it would then hardly exceed the first.
constexpr double kLongestSecondTryS = 12, kLeastSecondDose = 2.5;
constexpr double kLongestRoundS = 300;
constexpr double kLongestRealRoundS = 20;  // A confirmation watches about a hundred rounds.
constexpr size_t kTestsEach = 2;           // For a finding.
constexpr size_t kLoopsEach = 3;           // For a check.

bool IsTimeoutOrLimit(const model::Catalogue& catalogue, const model::Fault& error) {
  const model::Site* site = catalogue.Find(error.site);
  return site != nullptr && model::ComparesWithBound(error, site->role) &&
         stitcher::AlarmOf(catalogue, error) != stitcher::Alarm::kNone;
}

double RealSeconds(const Closing& closing) { return closing.needed_s * closing.pace; }

// A trial lasts only a few rounds, so it may not tell such a loop's extra iterations from noise.
bool HasFewIterations(const Closing& closing) {
  return static_cast<double>(closing.held.iterations) < soak::kTellingIterations;
}

// A limit that is out of reach is lowered to the headroom that half of the measured dose used up, where the line is known to
// hold. A timeout stays as it is, because a shorter one would change its relation to the system's other timers.
void LowerIfOutOfReach(const model::Catalogue& catalogue, const model::Edge& edge, Closing& closing) {
  constexpr double kWithinReach = 4;  // Times the measured dose.
  const model::Tipping& tipping = edge.tipping;
  const int64_t headroom = std::llround((tipping.usual_headroom - tipping.least_headroom) / 2);
  if (!model::IsExtrapolated(edge) || model::ChecksTime(catalogue.Find(edge.effect.site)->role) || headroom <= 0 ||
      tipping.seconds <= kWithinReach * tipping.dose_seconds)
    return;
  closing.held.limit = {edge.effect, tipping.comparison, std::llround(tipping.usual_headroom), headroom};
  closing.needed_s = tipping.dose_seconds / 2;
}

// A check that has fired bounds the dose, where its headroom gave no prediction.
std::optional<Closing> ClosingOf(const model::Catalogue& catalogue, const model::Edge& edge,
                                 const ClosingIn& closing_in) {
  if (edge.type != model::EdgeType::kErrorByDelay) return std::nullopt;
  std::optional<Closing> closing = closing_in(edge.workload, edge.cause.site);
  if (!closing) return std::nullopt;
  closing->check = edge.effect;
  const int64_t fired_ns = std::min(edge.dose.total_ns, edge.dose.delay_ns * closing->held.iterations);
  closing->needed_s = edge.tipping.seconds > 0 ? edge.tipping.seconds : static_cast<double>(fired_ns) / kSecond;
  LowerIfOutOfReach(catalogue, edge, *closing);
  // The tipping point of a call is the delay of each call, and a recovery makes all of them.
  if (const model::Site* work = catalogue.Find(edge.cause.site);
      work && model::IsCall(*work) && edge.tipping.seconds > 0)
    closing->needed_s *= static_cast<double>(closing->held.iterations);
  return closing;
}

}  // namespace

std::vector<Closing> ClosingsOf(const model::Catalogue& catalogue, const model::Findings& findings,
                                const model::Cluster& cluster, const ClosingIn& closing_in) {
  std::vector<Closing> closings;
  for (const size_t cycle : cluster.cycles)
    for (const size_t index : findings.cycles[cycle].edges)
      if (auto closing = ClosingOf(catalogue, findings.edges[index], closing_in);
          closing && std::ranges::count(closings, closing->held, &Closing::held) == 0)
        closings.emplace_back(*std::move(closing)).finding = cluster.id;
  std::ranges::stable_sort(closings, {},
                           [](const Closing& one) { return std::pair(IsTooSlow(one), HasFewIterations(one)); });
  closings.resize(std::min(closings.size(), kTestsEach));
  return closings;
}

// Many loops belong to one recovery, and few checks follow a dose. So each check has its turn before any has a second.
std::vector<Closing> ClosingsOfHalves(const model::Catalogue& catalogue, std::span<const model::Edge> edges,
                                      const ClosingIn& closing_in) {
  std::set<model::SiteId> run_again;
  std::vector<std::pair<const model::Edge*, Closing>> all;
  for (const model::Edge& edge : edges) {
    if (edge.type == model::EdgeType::kGrowthByDelay && edge.cause == edge.effect) run_again.insert(edge.cause.site);
    auto closing = IsTimeoutOrLimit(catalogue, edge.effect) ? ClosingOf(catalogue, edge, closing_in) : std::nullopt;
    if (closing && !IsTooSlow(*closing)) all.emplace_back(&edge, *std::move(closing));
  }
  std::ranges::stable_sort(all, {}, [&](const auto& one) {
    const auto& [edge, closing] = one;
    return std::tuple(edge->tipping.seconds == 0, closing.frequency, HasFewIterations(closing),
                      !run_again.contains(closing.held.loop), RealSeconds(closing));
  });
  std::vector<Closing> closings;
  std::map<model::Fault, std::set<model::SiteId>> loops_of;
  for (size_t turn = 0; turn < kLoopsEach; ++turn)
    for (const auto& [edge, closing] : all)
      if (auto& loops = loops_of[edge->effect]; loops.size() == turn && loops.insert(closing.held.loop).second)
        closings.push_back(closing);
  return closings;
}

bool HasFinishedRecovery(const model::Trial& trial) {
  return trial.outcome == model::Outcome::kRecovered ||
         (model::Persists(trial.outcome) && !soak::FeedsSlowedLoop(trial));
}

bool IsTooSlow(const Closing& closing) {
  return closing.needed_s > kLongestRoundS || RealSeconds(closing) > kLongestRealRoundS;
}

std::vector<model::TrialPlan> FirstPlansOf(const Closing& closing, std::span<const model::Trial> trials) {
  const model::SoakSetup plain = model::SetupOf(closing.held);
  const model::Trigger recovery{.event = std::string(model::kOwnRecovery)};
  std::vector<model::TrialPlan> plans;
  std::map<int64_t, bool> by_dose;  // Whether it was too weak. A later prediction may differ, and repeats no attempt.
  bool has_plain = false;
  for (const model::Trial& trial : trials) {
    if (AsConfigured(trial.setup) != plain || trial.trigger != recovery || trial.role != model::TrialRole::kSweep)
      continue;
    has_plain = has_plain || trial.setup == plain;
    if (trial.setup != plain) by_dose[trial.setup.condition.recovery_ns] = HasFinishedRecovery(trial);
  }
  if (!has_plain) plans.push_back({plain, recovery});
  if (by_dose.size() >= kDoses.size() || (!by_dose.empty() && !by_dose.rbegin()->second)) return plans;
  double dose = kDoses[by_dose.size()];
  if (!by_dose.empty() && dose * RealSeconds(closing) > kLongestSecondTryS) {
    dose = kLongestSecondTryS / RealSeconds(closing);
    if (dose < kLeastSecondDose) return plans;
  }
  const double length_ns = dose * closing.needed_s * kSecond;
  model::SoakSetup slowed = plain;
  slowed.condition = {.slowed = model::Fault{closing.held.loop, model::Kind::kDelay},
                      .cost_ns = soak::RoundLevel(length_ns / static_cast<double>(closing.held.iterations)),
                      .recovery_ns = soak::RoundLevel(length_ns)};
  plans.push_back({slowed, recovery});
  return plans;
}

}  // namespace csnake::campaign
