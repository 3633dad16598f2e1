#include "store/upgrade/former_ids.h"

#include <algorithm>
#include <cstdint>
#include <set>

#include "model/findings/cycle_id.h"
#include "model/ids.h"
#include "model/runs/activity.h"
#include "model/trials/cause.h"
#include "model/trials/diagnosis_key.h"

namespace csnake::store {
namespace {

// Frozen: triage files hold the result.
std::string IdOfWhatPersists(const model::Confirmation& outage) {
  std::set<model::SiteId> loops, errors;
  for (const model::Fault& fault : outage.persists) (model::IsError(fault.kind) ? errors : loops).insert(fault.site);
  uint64_t hash = model::kHashSeed;
  for (const model::SiteId site : loops.empty() ? errors : loops) hash = model::HashMix(hash, site.value);
  return "c-" + model::ToHex(hash).substr(0, 12);
}

// It has an error, and each of its measured faults persists or is the stall that began the outage.
bool Persists(const model::Findings& findings, const model::Cycle& cycle, const model::Confirmation& outage) {
  bool has_error = false;
  for (const size_t index : cycle.edges) {
    const model::Edge& edge = findings.edges[index];
    if (model::IsStructural(edge.type)) continue;
    const bool error = model::IsError(edge.cause.kind);
    if (std::ranges::count(outage.persists, edge.cause) == 0 && (error || outage.trigger.fault != edge.cause))
      return false;
    has_error = has_error || error;
  }
  return has_error;
}

std::vector<std::string> IdsOfOtherLoops(const model::Catalogue& catalogue, const model::Findings& findings,
                                         const model::Confirmation& outage, size_t loops) {
  std::vector<std::string> ids = model::IdsByOtherCycles(catalogue, findings, outage);
  for (size_t work = 1; !outage.prevented_by.empty() && work < std::min(loops, outage.work.size()); ++work)
    ids.push_back("c-" + model::FingerprintOfCause(catalogue, outage, work).substr(0, 12));
  return ids;
}

// No finding has the id, or would have it without its diagnosis.
bool IsFree(const model::Catalogue& catalogue, const model::Findings& findings, const std::string& id) {
  const auto would_have = [&](const model::Confirmation& outage) {
    return !model::FingerprintOfDiagnosis(catalogue, outage).empty() &&
           id == "c-" + model::FingerprintOfVariant(catalogue, outage).substr(0, 12);
  };
  return std::ranges::count(findings.clusters, id, &model::Cluster::id) == 0 &&
         std::ranges::none_of(findings.confirmations, would_have);
}

}  // namespace

model::Confirmation WithoutProcessorTime(model::Confirmation outage) {
  if (outage.setup.condition.slowed) return outage;  // A slowed processor has always counted.
  const auto is_processor = [](const model::Fault& fault) {
    return model::ActivityOf(fault.site) == model::Activity::kProcessor;
  };
  std::erase_if(outage.persists, is_processor);
  std::erase_if(outage.work, [&](const model::Rate& rate) { return is_processor(rate.fault); });
  return outage;
}

std::vector<std::string> FormerIdsOf(const model::Catalogue& catalogue, const model::Findings& findings,
                                     const model::Confirmation& outage, size_t loops) {
  std::vector<std::string> ids = {IdOfWhatPersists(outage)};
  ids.push_back("c-" + model::FormerFingerprintOf(model::FingerprintOfVariant(catalogue, outage)).substr(0, 12));
  const auto persists = [&](size_t cycle) { return Persists(findings, findings.cycles[cycle], outage); };
  for (const model::Cluster& cluster : findings.clusters)
    if (!cluster.confirmation && std::ranges::any_of(cluster.cycles, persists)) ids.push_back(cluster.id);
  // A decision about a variant that needs stress excuses no outage that counts more.
  for (const model::Confirmation& variant : outage.variants)
    if (const std::string id = "c-" + model::FingerprintOfVariant(catalogue, variant).substr(0, 12);
        variant.BeginsUnderStress() == outage.BeginsUnderStress() && IsFree(catalogue, findings, id))
      ids.push_back(id);
  // An id goes to the first finding of a soak that may have had it, so that a decision on it hides no second one.
  const auto is_first = [&](const auto& had_it) {
    const auto first = std::ranges::find_if(findings.confirmations, [&](const model::Confirmation& other) {
      return AsConfigured(other.setup) == AsConfigured(outage.setup) && had_it(other);
    });
    return first == findings.confirmations.end() || *first == outage;
  };
  if (outage.prevented_by.empty()) {
    const model::Confirmation before = WithoutProcessorTime(outage);
    const std::string signs = model::FingerprintOfSigns(before), id = "c-" + signs.substr(0, 12);
    const auto has_signs = [&](const model::Confirmation& other) {
      return other.prevented_by.empty() && model::FingerprintOfSigns(WithoutProcessorTime(other)) == signs;
    };
    if ((outage.amplifier || before.work != outage.work) && IsFree(catalogue, findings, id) && is_first(has_signs))
      ids.push_back(id);
    return ids;
  }
  for (const std::string& id : IdsOfOtherLoops(catalogue, findings, outage, loops)) {
    const auto has_loop = [&](const model::Confirmation& other) {
      return std::ranges::count(IdsOfOtherLoops(catalogue, findings, other, loops), id) > 0;
    };
    if (IsFree(catalogue, findings, id) && is_first(has_loop)) ids.push_back(id);
  }
  const std::string line = model::FingerprintOfLine(outage);
  const auto has_line = [&](const model::Confirmation& other) {
    return !other.prevented_by.empty() && model::FingerprintOfLine(other) == line;
  };
  if (is_first(has_line)) ids.push_back("c-" + line.substr(0, 12));
  return ids;
}

}  // namespace csnake::store
