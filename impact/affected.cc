#include "impact/affected.h"

#include <algorithm>

namespace csnake::impact {
namespace {

using model::Result;
using Sites = std::set<model::SiteId>;

// Adds functions with fault points that the other build has not: another name, or other options of the compiler, may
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
  for (const model::Confirmation& outage : findings.confirmations) {  // What a repair may end begins with its triggers.
    const bool through =
        std::ranges::any_of(outage.persists, [&](const model::Fault& fault) { return sites.contains(fault.site); });
    if (through && outage.trigger.fault) all.insert(outage.trigger.fault->site);
  }
  return all;
}

// The fault points of both builds.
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

// What the runs of one test tell of changed functions, as far as it is recorded: a function is seen at its fault points
// and as one of the two nearest callers of a fault point.
class Visits {
 public:
  Visits(const model::Catalogue& before, const std::set<model::FunctionId>& functions)
      : before_(before), functions_(functions) {}

  // Runs without a fault come first.
  void Add(const model::Run& run) {
    bool entered = false;
    for (const auto& [key, observation] : run.observations) {
      const model::Site* site = before_.Find(key.site);
      const bool inside = site != nullptr && functions_.contains(site->function);
      if (inside) callers_.insert(key.callers[0]);
      if (functions_.contains(key.callers[0])) sites_.insert(key.site);
      entered = entered || inside || functions_.contains(key.callers[0]) || functions_.contains(key.callers[1]);
    }
    if (entered && run.fault && !without_fault_) sites_.insert(run.fault->site);
    without_fault_ |= entered && !run.fault;
    entered_ |= entered;
  }

  bool entered() const { return entered_; }
  // Of the functions that they call, and of the faults that lead into them.
  const Sites& sites() const { return sites_; }
  const std::set<model::FunctionId>& callers() const { return callers_; }

 private:
  const model::Catalogue& before_;
  const std::set<model::FunctionId>& functions_;
  Sites sites_;
  std::set<model::FunctionId> callers_;
  bool entered_ = false, without_fault_ = false;
};

}  // namespace

Result<Affected> AffectedBy(const Changes& changes, const store::Reader& campaign, const model::Findings& findings,
                            const model::Catalogue& now) {
  const auto before = campaign.ReadCatalogue();
  if (!before) return std::unexpected(before.error());
  std::set<std::string> names = changes.functions;
  AddDifferent(*before, now, names), AddDifferent(now, *before, names);
  const Code code{*before, now};
  const std::set<model::FunctionId> functions = code.Named(names);
  Affected affected{.functions = names.size(), .sites = WithNeighbours(code.SitesOf(functions), findings)};
  std::set<std::string> readers = changes.readers;  // Of what the changed code assigns or returns.
  const auto workloads = campaign.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  for (const store::Workload& workload : *workloads) {
    Visits visits(*before, functions);
    if (!functions.empty())
      if (const auto good = campaign.ForEachRun(workload.name, [&](const model::Run& run) { visits.Add(run); }); !good)
        return std::unexpected(good.error());
    affected.sites.insert(visits.sites().begin(), visits.sites().end());
    for (const model::FunctionId id : visits.callers())
      if (const model::Function* caller = before->Find(id)) readers.insert(caller->name);
    if (IsChanged(workload, changes))
      affected.changed_tests.insert(workload.name);
    else if (visits.entered() || (!names.empty() && !workload.excluded.empty()))  // A red test may be repaired.
      affected.tests.insert(workload.name);
  }
  affected.sites.merge(code.SitesOf(code.Named(readers)));
  return affected;
}

}  // namespace csnake::impact
