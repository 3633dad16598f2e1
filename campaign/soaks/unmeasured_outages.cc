#include "campaign/soaks/unmeasured_outages.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <tuple>

#include "soak/evidence/trials.h"
#include "stitcher/clarity.h"

namespace csnake::campaign {
namespace {

using model::Fault;

// Or the work, when it has no error.
std::vector<Fault> ErrorsOf(const model::Confirmation& outage) {
  std::vector<Fault> errors;
  std::ranges::copy_if(outage.persists, std::back_inserter(errors),
                       [](const Fault& fault) { return model::IsError(fault.kind); });
  return errors.empty() ? outage.persists : errors;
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

// Where its error and its loop stand among what persists: time-outs come first there, and the loops that take the most
// time. The trigger says little, since a stall of any loop on the same thread or under the same lock does the same.
size_t PlaceOf(const model::Findings& findings, const model::Cycle& cycle, const model::Confirmation& outage) {
  size_t sum = 0;
  for (const Fault& fault : MeasuredFaults(findings, cycle))
    sum += static_cast<size_t>(std::ranges::find(outage.persists, fault) - outage.persists.begin());
  return sum;
}

}  // namespace

std::vector<Fault> MeasuredFaults(const model::Findings& findings, const model::Cycle& cycle) {
  std::vector<Fault> faults;
  for (const size_t index : cycle.edges)
    if (!model::IsStructural(findings.edges[index].type)) faults.push_back(findings.edges[index].cause);
  return faults;
}

std::optional<Place> PersistingCycleOf(const model::Catalogue& catalogue, const model::Findings& findings,
                                       const model::Confirmation& outage) {
  std::optional<Place> best;
  std::tuple<int, int, bool, size_t, stitcher::Clarity> least;
  for (size_t c = 0; c < findings.clusters.size(); ++c) {
    const model::Cluster& cluster = findings.clusters[c];
    // Two outages with other errors must not share an id: the gate would take the second for known.
    if (cluster.confirmation &&
        !soak::ShareHalf(ErrorsOf(findings.confirmations[*cluster.confirmation]), ErrorsOf(outage)))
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

std::string FingerprintOfLoops(const model::Confirmation& outage) {
  std::set<model::SiteId> loops, errors;
  for (const Fault& fault : outage.persists) (fault.kind == model::Kind::kDelay ? loops : errors).insert(fault.site);
  uint64_t hash = model::kHashSeed;
  for (const model::SiteId site : loops.empty() ? errors : loops) hash = model::HashMix(hash, site.value);
  return model::ToHex(hash);
}

}  // namespace csnake::campaign
