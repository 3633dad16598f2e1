#include "campaign/soak_story.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <tuple>

#include "campaign/confirmations.h"
#include "campaign/tuning.h"
#include "model/ids.h"
#include "stitcher/clarity.h"

namespace csnake::campaign {
namespace {

using model::Fault;
using model::Verdict;

// The faults that were really made or seen: structural hops follow from the code.
std::vector<Fault> MeasuredFaults(const model::Findings& findings, const model::Cycle& cycle) {
  std::vector<Fault> faults;
  for (const size_t index : cycle.edges)
    if (!model::IsStructural(findings.edges[index].type)) faults.push_back(findings.edges[index].cause);
  return faults;
}

// An error is on the way, which says why, and all that happens keeps occurring, or began the outage. A loop that could
// have begun it as well, and has no more to do since then, does not keep the system down.
bool Explains(const model::Findings& findings, const model::Cycle& cycle, const model::Confirmation& outage) {
  std::vector<Fault> faults = MeasuredFaults(findings, cycle);
  for (const size_t index : cycle.edges)
    for (const model::Mediator& mediator : findings.edges[index].mediators) faults.push_back(mediator.fault);
  const bool has_error =
      std::ranges::any_of(faults, [](const Fault& fault) { return fault.kind != model::Kind::kDelay; });
  return has_error && std::ranges::all_of(faults, [&](const Fault& fault) {
           return std::ranges::find(outage.persists, fault) != outage.persists.end() ||
                  (fault.kind == model::Kind::kDelay && outage.trigger.fault == fault);
         });
}

// A finding that no cycle explains: named by the work that keeps being done, or by the errors when there is none.
std::string FingerprintOf(const model::Confirmation& outage) {
  std::set<model::SiteId> loops, errors;
  for (const Fault& fault : outage.persists) (fault.kind == model::Kind::kDelay ? loops : errors).insert(fault.site);
  uint64_t hash = model::kHashSeed;
  for (const model::SiteId site : loops.empty() ? errors : loops) hash = model::HashMix(hash, site.value);
  return model::ToHex(hash);
}

// Where its error and its loop stand among what persists: time-outs come first there, and the loops that take the most
// time. The trigger says little, since a stall of any loop on the same thread or under the same lock does the same.
size_t PlaceOf(const model::Findings& findings, const model::Cycle& cycle, const model::Confirmation& outage) {
  size_t sum = 0;
  for (const Fault& fault : MeasuredFaults(findings, cycle))
    sum += static_cast<size_t>(std::ranges::find(outage.persists, fault) - outage.persists.begin());
  return sum;
}

// The cluster and its cycle that tell the outage with the fewest steps, and by what is strongest in it.
struct Place {
  size_t cluster = 0;
  size_t cycle = 0;  // In Cluster::cycles.
};
std::optional<Place> FindExplanation(const model::Catalogue& catalogue, const model::Findings& findings,
                                     const model::Confirmation& outage) {
  std::optional<Place> best;
  std::tuple<int, int, bool, size_t, stitcher::Clarity> least;
  for (size_t c = 0; c < findings.clusters.size(); ++c) {
    const model::Cluster& cluster = findings.clusters[c];
    // Two outages with other errors must not share an id: the gate would take the second for known.
    if (cluster.confirmation && !SameCascade(findings.confirmations[*cluster.confirmation].persists, outage.persists))
      continue;
    for (size_t i = 0; i < cluster.cycles.size(); ++i) {
      const model::Cycle& cycle = findings.cycles[cluster.cycles[i]];
      if (!Explains(findings, cycle, outage)) continue;
      const stitcher::Clarity clarity = stitcher::ClarityOf(catalogue, findings.edges, cycle);
      const std::tuple cost(clarity.missing, clarity.steps, clarity.vague, PlaceOf(findings, cycle, outage), clarity);
      if (best && cost >= least) continue;
      best = Place{c, i};
      least = cost;
    }
  }
  return best;
}

// Whether soaks had what the finding needs and came back each time: its delays were triggers, its
// errors occurred, all recovered.
bool Recovers(const model::Findings& findings, const model::Cycle& cycle, const std::vector<model::Trial>& trials) {
  const auto faults = MeasuredFaults(findings, cycle);
  bool seen = false;
  for (const model::Trial& trial : trials) {
    if (!trial.trigger.fault || std::ranges::find(faults, *trial.trigger.fault) == faults.end()) continue;
    const bool all = std::ranges::all_of(faults, [&](const Fault& fault) {
      return fault == *trial.trigger.fault || std::ranges::find(trial.rose, fault) != trial.rose.end();
    });
    if (trial.outcome == model::Outcome::kStayed) return false;
    seen |= all && trial.outcome == model::Outcome::kRecovered;
  }
  return seen;
}

// The sentence about an outage names the first rate behind its health: that should be the error of its story.
void LeadWith(const std::vector<Fault>& story, model::Course& course) {
  std::ranges::stable_partition(course.rates, [&](const model::RateLine& rate) {
    return !rate.fault || (model::IsError(rate.fault->kind) && std::ranges::count(story, *rate.fault) > 0);
  });
}

int RankOf(const model::Findings& findings, const model::Cluster& cluster) {
  switch (findings.cycles[cluster.cycles.front()].verdict) {
    case Verdict::kConfirmed:
      return 0;
    case Verdict::kPlausible:
      return 1;
    case Verdict::kDamped:
      return 2;
    case Verdict::kRecovers:
      return 3;
    case Verdict::kExpected:
      return 4;
  }
  return 5;
}

}  // namespace

void AddSoaks(const model::Catalogue& catalogue, std::vector<model::Confirmation> confirmations,
              const std::vector<model::Trial>& trials, model::Findings& findings) {
  findings.confirmations = std::move(confirmations);
  for (size_t i = 0; i < findings.confirmations.size(); ++i) {
    const model::Confirmation& outage = findings.confirmations[i];
    if (const auto place = FindExplanation(catalogue, findings, outage)) {
      LeadWith(MeasuredFaults(findings, findings.cycles[findings.clusters[place->cluster].cycles[place->cycle]]),
               findings.confirmations[i].course);
      // The same cascade under another load: it stands there once for each.
      if (findings.clusters[place->cluster].confirmation) {
        const model::Cluster& told = findings.clusters[place->cluster];
        if (place->cycle == 0 && findings.confirmations[*told.confirmation].setup == outage.setup) continue;
        findings.clusters.push_back(
            {.id = told.id, .cycles = {told.cycles[place->cycle]}, .confirmation = i, .loops = told.loops});
        findings.cycles[findings.clusters.back().cycles[0]].verdict = Verdict::kConfirmed;
        continue;
      }
      model::Cluster& cluster = findings.clusters[place->cluster];
      std::swap(cluster.cycles[0], cluster.cycles[place->cycle]);
      cluster.confirmation = i;
      findings.cycles[cluster.cycles[0]].verdict = Verdict::kConfirmed;
      continue;
    }
    const std::string fingerprint = FingerprintOf(outage);
    findings.clusters.push_back(
        {.id = "c-" + fingerprint.substr(0, 12), .cycles = {findings.cycles.size()}, .confirmation = i});
    findings.cycles.push_back({.fingerprint = fingerprint, .verdict = Verdict::kConfirmed});
  }
  for (const model::Cluster& cluster : findings.clusters)
    if (model::Cycle& first = findings.cycles[cluster.cycles.front()];
        first.verdict == Verdict::kPlausible && Recovers(findings, first, trials))
      first.verdict = Verdict::kRecovers;
  std::ranges::stable_sort(findings.clusters, {},
                           [&](const model::Cluster& cluster) { return RankOf(findings, cluster); });
}

std::set<model::SiteId> SuspectsOf(const model::Findings& findings) {
  std::set<model::SiteId> suspects;
  for (const model::Cluster& cluster : findings.clusters) {
    if (!cluster.confirmation || !findings.cycles[cluster.cycles.front()].edges.empty()) continue;
    size_t errors = 0, loops = 0;
    for (const Fault& fault : findings.confirmations[*cluster.confirmation].persists)
      if (model::IsError(fault.kind) ? errors++ < kSuspectErrors : loops++ < kSuspectLoops) suspects.insert(fault.site);
  }
  return suspects;
}

}  // namespace csnake::campaign
