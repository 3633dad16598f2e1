#include "campaign/soaks/soak_story.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <tuple>

#include "campaign/soaks/put_to_test.h"
#include "campaign/soaks/unmeasured_outages.h"
#include "campaign/tuning.h"
#include "model/disturb/production.h"
#include "model/ids.h"
#include "model/runs/activity.h"
#include "model/trials/cause.h"
#include "model/trials/diagnosis_key.h"
#include "model/trials/equal_nodes.h"
#include "stitcher/clarity.h"

namespace csnake::campaign {
namespace {

using model::Fault;
using model::Verdict;

bool PassesThrough(const model::Findings& findings, const model::Cycle& cycle, const Fault& fault) {
  return std::ranges::any_of(cycle.edges, [&](size_t index) {
    const model::Edge& edge = findings.edges[index];
    return edge.cause == fault || std::ranges::count(edge.mediators, fault, &model::Mediator::fault) > 0;
  });
}

// The cycle through the line to repair, among those with a loop that has more to do in the outage: the one whose loop
// takes most time there, and then the clearest.
std::optional<Place> CycleOf(const model::Catalogue& catalogue, const model::Findings& findings,
                             const model::Confirmation& outage) {
  if (outage.prevented_by.empty()) return std::nullopt;
  const Fault& lead = outage.prevented_by.front().fault;
  std::vector<Fault> persists = outage.persists;  // A slowed loop is saturated, so it need not show more work.
  if (outage.setup.condition.slowed) persists.insert(persists.begin(), *outage.setup.condition.slowed);
  std::optional<Place> best;
  std::pair<ptrdiff_t, stitcher::Clarity> least;
  for (size_t c = 0; c < findings.clusters.size(); ++c) {
    const model::Cluster& cluster = findings.clusters[c];
    // Outages with different lines to repair, or two of one soak, must not share an id: the gate would take the second for known.
    if (const auto* other = cluster.confirmation ? &findings.confirmations[*cluster.confirmation] : nullptr;
        other != nullptr && (other->prevented_by.empty() || other->prevented_by.front().fault != lead ||
                             (AsConfigured(other->setup) == AsConfigured(outage.setup))))
      continue;
    for (size_t i = 0; i < cluster.cycles.size(); ++i) {
      const model::Cycle& cycle = findings.cycles[cluster.cycles[i]];
      if (!PassesThrough(findings, cycle, lead)) continue;
      const auto work =
          std::ranges::find_first_of(persists, MeasuredFaults(findings, cycle),
                                     [](const Fault& a, const Fault& b) { return a == b && !model::IsError(a.kind); });
      if (work == persists.end()) continue;
      const std::pair cost(work - persists.begin(), stitcher::ClarityOf(catalogue, findings.edges, cycle));
      if (best && cost >= least) continue;
      best = Place{c, i};
      least = cost;
    }
  }
  return best;
}

// A finding without a cycle is named by its line or amplifier, or else by its diagnosis, or else by its signs.
std::string FingerprintOf(const model::Catalogue& catalogue, const model::Confirmation& outage) {
  if (model::CauseOf(outage)) return model::FingerprintOfCause(catalogue, outage);
  if (std::string diagnosed = model::FingerprintOfDiagnosis(catalogue, outage); !diagnosed.empty()) return diagnosed;
  const std::string signs = model::FingerprintOfSigns(outage);
  return signs.empty() ? FingerprintOfLoops(outage) : signs;
}

// The tests have shown which of the extra work comes back as the error. An unmeasured outage has only its timeline, whose
// first rate behind the health should be the error of the cycle.
void LeadWith(const std::vector<Fault>& story, model::Confirmation& outage) {
  std::ranges::stable_partition(outage.work,
                                [&](const model::Rate& rate) { return std::ranges::count(story, rate.fault) > 0; });
  if (outage.IsMeasured()) return;
  std::ranges::stable_partition(outage.course.rates, [&](const model::RateLine& rate) {
    return !rate.fault || (model::IsError(rate.fault->kind) && std::ranges::count(story, *rate.fault) > 0);
  });
}

int RankOf(const model::Findings& findings, const model::Cluster& cluster) {
  switch (findings.cycles[cluster.cycles.front()].verdict) {
    case Verdict::kConfirmed:
      return 0;
    case Verdict::kConditional:
      return 1;
    case Verdict::kPlausible:
      return 2;
    case Verdict::kDamped:
      return 3;
    case Verdict::kRecovers:
      return 4;
    case Verdict::kExpected:
      return 5;
  }
  return 6;
}

}  // namespace

void AddSoaks(const model::Catalogue& catalogue, soak::Conclusions conclusions, const std::vector<model::Trial>& trials,
              model::Findings& findings, std::span<const store::Sweep> sweeps) {
  findings.confirmations = std::move(conclusions.confirmed);
  findings.damage = std::move(conclusions.damage);
  for (size_t i = 0; i < findings.confirmations.size(); ++i) {
    const model::Confirmation& outage = findings.confirmations[i];
    const Verdict verdict = outage.IsConditional() ? Verdict::kConditional : Verdict::kConfirmed;
    if (const auto place = (!outage.IsMeasured() ? PersistingCycleOf : CycleOf)(catalogue, findings, outage)) {
      LeadWith(MeasuredFaults(findings, findings.cycles[findings.clusters[place->cluster].cycles[place->cycle]]),
               findings.confirmations[i]);
      // The same cascade under another load: it stands there once for each.
      if (findings.clusters[place->cluster].confirmation) {
        const model::Cluster& told = findings.clusters[place->cluster];
        if (place->cycle == 0 && findings.confirmations[*told.confirmation].setup == outage.setup) continue;
        findings.clusters.push_back(
            {.id = told.id, .cycles = {told.cycles[place->cycle]}, .confirmation = i, .loops = told.loops});
        // A cycle has one verdict.
        size_t& cycle = findings.clusters.back().cycles[0];
        if (findings.cycles[cycle].verdict ==
            (verdict == Verdict::kConditional ? Verdict::kConfirmed : Verdict::kConditional)) {
          findings.cycles.push_back(findings.cycles[cycle]);
          cycle = findings.cycles.size() - 1;
        }
        findings.cycles[cycle].verdict = verdict;
        continue;
      }
      model::Cluster& cluster = findings.clusters[place->cluster];
      std::swap(cluster.cycles[0], cluster.cycles[place->cycle]);
      cluster.confirmation = i;
      findings.cycles[cluster.cycles[0]].verdict = verdict;
      continue;
    }
    const std::string fingerprint = FingerprintOf(catalogue, InFirstNode(catalogue, outage));
    findings.clusters.push_back(
        {.id = "c-" + fingerprint.substr(0, 12), .cycles = {findings.cycles.size()}, .confirmation = i});
    findings.cycles.push_back({.fingerprint = fingerprint, .verdict = verdict});
  }
  AddRecoveries(trials, sweeps, findings);
  std::ranges::stable_sort(findings.clusters, {}, [&](const model::Cluster& cluster) {
    const bool conditional = cluster.confirmation && findings.confirmations[*cluster.confirmation].IsConditional();
    return std::tuple(
        RankOf(findings, cluster),
        conditional ? disturb::RankInProduction(findings.confirmations[*cluster.confirmation]) : std::pair(0, 0.0),
        conditional ? *cluster.confirmation : 0);
  });
}

std::set<model::SiteId> SuspectsOf(const model::Findings& findings) {
  std::set<model::SiteId> suspects;
  for (const model::Cluster& cluster : findings.clusters) {
    if (!cluster.confirmation || !findings.cycles[cluster.cycles.front()].edges.empty()) continue;
    const model::Confirmation& outage = findings.confirmations[*cluster.confirmation];
    if (!outage.prevented_by.empty()) suspects.insert(outage.prevented_by.front().fault.site);
    size_t errors = 0, loops = 0;
    for (const Fault& fault : outage.persists)
      if (model::IsError(fault.kind) ? errors++ < kSuspectErrors : loops++ < kSuspectLoops) suspects.insert(fault.site);
  }
  return suspects;
}

}  // namespace csnake::campaign
