#include "campaign/impact/affected.h"

#include <algorithm>
#include <vector>

namespace csnake::impact {
namespace {

using model::Result;
using Sites = std::set<model::SiteId>;

// Adds functions with sites that the other build has not: another name, or other options of the compiler, may
// have done that.
void AddDifferent(const model::Catalogue& one, const model::Catalogue& other, std::set<std::string>& functions) {
  for (const auto& [id, site] : one.sites) {
    const model::Site* known = other.Find(id);
    const model::Function* function = one.Find(site.function);
    if (site.excluded.empty() && (known == nullptr || !known->excluded.empty()) && function != nullptr)
      functions.insert(function->name);
  }
}

bool IsOneOf(const std::set<std::string>& name, const std::set<std::set<std::string>>& tests) {
  return std::ranges::any_of(
      tests, [&](const std::set<std::string>& test) { return !test.empty() && std::ranges::includes(name, test); });
}

// A command that is named after none of the tests in the sources may run any of them.
bool IsChanged(const store::Workload& workload, const Changes& changes) {
  if (changes.tests.empty()) return false;
  const std::set<std::string> name = SourceText(workload.name).Words();
  return IsOneOf(name, changes.tests) || !IsOneOf(name, changes.all_tests);
}

// Those of `sites`, what they cause or are caused by, and the rest of each reported finding that has one of them.
std::set<model::SiteId> WithNeighbours(const std::set<model::SiteId>& sites, const model::Findings& findings) {
  std::set<model::SiteId> all = sites;
  for (const model::Edge& edge : findings.edges)
    if (sites.contains(edge.cause.site) || sites.contains(edge.effect.site))
      all.insert({edge.cause.site, edge.effect.site});
  for (const model::Cycle& cycle : findings.cycles) {
    if (cycle.verdict != model::Verdict::kPlausible && cycle.verdict != model::Verdict::kConfirmed) continue;
    const auto faults = model::FaultsOf(findings, cycle);
    if (std::ranges::any_of(faults, [&](const model::Fault& fault) { return sites.contains(fault.site); }))
      for (const model::Fault& fault : faults) all.insert(fault.site);
  }
  return all;
}

// The sites of both builds.
struct Code {
  const model::Catalogue& before;
  const model::Catalogue& now;

  std::set<model::FunctionId> Named(const std::set<std::string>& names) const {
    std::set<model::FunctionId> functions;
    for (const model::Catalogue* catalogue : {&before, &now})
      for (const auto& [id, function] : catalogue->functions)
        if (names.contains(function.name)) functions.insert(id);
    return functions;
  }
  Sites SitesOf(const std::set<model::FunctionId>& functions) const {
    Sites sites;
    for (const model::Catalogue* catalogue : {&before, &now})
      for (const auto& [id, site] : catalogue->sites)
        if (functions.contains(site.function)) sites.insert(id);
    return sites;
  }
};

using Functions = std::set<model::FunctionId>;

// What the runs of one test tell of changed functions, as far as it is recorded: a function is seen at its sites
// and as one of the two nearest callers of a site.
struct Visits {
  Functions seen;              // All, changed or not.
  Functions callers;           // Of the changed ones.
  Sites sites;                 // Of the functions that these call, and of the faults that lead into them.
  Sites entries;               // Of these faults alone.
  size_t reached = 0;          // Sites that the test reaches without a fault.
  bool without_fault = false;  // A changed function is entered even then.

  // Runs without a fault come first.
  void Add(const model::Run& run, const model::Catalogue& before, const Functions& changed) {
    bool entered = false;
    Sites all;
    for (const auto& [key, observation] : run.observations) {
      const model::Site* site = before.Find(key.site);
      const model::FunctionId inside = site != nullptr ? site->function : model::FunctionId{};
      seen.insert({inside, key.callers[0], key.callers[1]});
      if (!run.fault) all.insert(key.site);
      if (changed.contains(inside)) callers.insert(key.callers[0]);
      if (changed.contains(key.callers[0])) sites.insert(key.site);
      entered |= changed.contains(inside) || changed.contains(key.callers[0]) || changed.contains(key.callers[1]);
    }
    reached = std::max(reached, all.size());
    if (entered && run.fault && !without_fault) sites.insert(run.fault->site), entries.insert(run.fault->site);
    without_fault |= entered && !run.fault;
  }

  bool Saw(const Functions& functions) const {
    return std::ranges::any_of(functions, [&](model::FunctionId id) { return seen.contains(id); });
  }
};

// A function that no run has seen may have been entered all the same, on a way without sites. Its callers stand
// in for it.
std::set<std::string> CallersOfUnseen(const Changes& changes, const std::vector<Visits>& visits, const Code& code) {
  std::set<std::string> seen, callers;
  for (const Visits& one : visits)
    for (const model::FunctionId id : one.seen)
      if (const model::Function* function = code.before.Find(id)) seen.insert(function->name);
  for (const auto& [function, names] : changes.callers)
    if (!seen.contains(function)) callers.insert(names.begin(), names.end());
  return callers;
}

}  // namespace

Result<Affected> AffectedBy(const Changes& changes, const store::Reader& campaign, const model::Findings& findings,
                            const model::Catalogue& now) {
  const auto before = campaign.ReadCatalogue();
  if (!before) return std::unexpected(before.error());
  const auto workloads = campaign.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  std::set<std::string> names = changes.functions;
  AddDifferent(*before, now, names), AddDifferent(now, *before, names);
  const Code code{*before, now};
  const Functions changed = code.Named(names);
  std::vector<Visits> visits(workloads->size());
  for (size_t i = 0; i < visits.size() && !changed.empty(); ++i)
    if (const auto good = campaign.ForEachRun((*workloads)[i].name,
                                              [&](const model::Run& run) { visits[i].Add(run, *before, changed); });
        !good)
      return std::unexpected(good.error());
  Functions telling = code.Named(CallersOfUnseen(changes, visits, code));
  Functions readers = code.Named(changes.readers);  // Of what the changed code assigns or returns.
  readers.insert(telling.begin(), telling.end());
  telling.insert(changed.begin(), changed.end());
  Affected affected{.functions = names.size(),
                    .sites = WithNeighbours(code.SitesOf(changed), findings),
                    .changed = code.SitesOf(changed)};
  for (size_t i = 0; i < visits.size(); ++i) {
    const store::Workload& workload = (*workloads)[i];
    affected.sites.merge(visits[i].sites);
    readers.merge(visits[i].callers);
    for (const model::SiteId site : visits[i].entries) affected.entries.emplace(site, workload.name);
    if (IsChanged(workload, changes)) {
      affected.changed_tests.insert(workload.name);
    } else if (visits[i].Saw(telling) ||
               (!names.empty() && !workload.excluded.empty())) {  // A red one may be repaired.
      affected.tests.insert(workload.name);
      affected.reached += visits[i].reached;
    }
  }
  affected.sites.merge(code.SitesOf(readers));
  return affected;
}

}  // namespace csnake::impact
