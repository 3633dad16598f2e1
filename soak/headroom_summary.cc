#include "soak/headroom_summary.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "model/trials/configured.h"
#include "soak/judge/headroom.h"
#include "soak/judge/signs.h"
#include "soak/thresholds.h"

namespace csnake::soak {
namespace {

using model::SeenHeadroom;
using Readings = std::vector<SeenHeadroom>;

double Nearness(const SeenHeadroom& seen) { return NearnessOf(seen.margin); }

// A trigger that leaves a margin alone comes near by chance at times, so one that tells a length is preferred.
const SeenHeadroom& Nearest(const Readings& trials) {
  return *std::ranges::max_element(
      trials, {}, [](const SeenHeadroom& seen) { return std::pair(seen.margin.fires_after_ns > 0, Nearness(seen)); });
}

void Add(Readings trials, model::HeadroomSummary& summary) {
  if (std::ranges::none_of(trials, [](const SeenHeadroom& seen) { return Nearness(seen) == 1; })) {
    const SeenHeadroom& nearest = Nearest(trials);
    if (Nearness(nearest) == kUnmeasured)
      summary.unmeasured.push_back(nearest.margin.fault);
    else
      summary.nearest.push_back(nearest);
    return;
  }
  std::erase_if(trials, [](const SeenHeadroom& seen) {
    return seen.margin.under_trigger < 1 || seen.margin.fires_after_ns == 0;
  });
  if (!trials.empty())
    summary.fired.push_back(
        std::ranges::min(trials, {}, [](const SeenHeadroom& seen) { return seen.margin.fires_after_ns; }));
}

bool IsTimeOutOrLimit(const model::Site& site) {
  return site.excluded.empty() && (ChecksTime(site.role) || ChecksLimit(site.role)) &&
         (ComparesWithBound({site.id, site.kind, 0}, site.role) ||
          ComparesWithBound({site.id, site.kind, 1}, site.role));
}

void AddUnreached(const model::Catalogue& catalogue, std::span<const store::Sweep> sweeps,
                  model::HeadroomSummary& summary) {
  std::set<model::SiteId> reached;
  for (const store::Sweep& sweep : sweeps) reached.insert(sweep.reached.begin(), sweep.reached.end());
  std::vector<model::SiteId> unreached;
  for (const auto& [id, site] : catalogue.sites) {
    if (!IsTimeOutOrLimit(site)) continue;
    ++summary.known;
    if (!reached.contains(id)) unreached.push_back(id);
  }
  std::ranges::stable_sort(unreached, {}, [&](model::SiteId id) {
    const model::Site& site = catalogue.sites.at(id);
    return std::tie(site.file, site.line);
  });
  SortByThreshold(catalogue, unreached, std::identity());
  if (!reached.empty()) summary.unreached = std::move(unreached);
}

}  // namespace

model::HeadroomSummary SummariseHeadroom(const model::Catalogue& catalogue, std::span<const model::Trial> trials,
                                         std::span<const store::Sweep> sweeps) {
  std::map<model::Fault, Readings> by_fault;
  for (const model::Trial& trial : trials) {
    if (!model::IsAsConfigured(trial)) continue;
    for (const model::Margin& margin : trial.margins)
      if (const model::Site* site = catalogue.Find(margin.fault.site); site != nullptr && IsTimeOutOrLimit(*site))
        by_fault[margin.fault].push_back({margin, trial.setup, trial.trigger});
  }
  model::HeadroomSummary summary;
  for (auto& [fault, seen] : by_fault) Add(std::move(seen), summary);
  std::ranges::stable_sort(summary.nearest, std::greater(), Nearness);
  std::ranges::stable_sort(summary.fired, {}, [](const SeenHeadroom& seen) { return seen.margin.fires_after_ns; });
  for (Readings* list : {&summary.nearest, &summary.fired})
    SortByThreshold(catalogue, *list, [](const SeenHeadroom& seen) { return seen.margin.fault.site; });
  SortByThreshold(catalogue, summary.unmeasured, [](const model::Fault& fault) { return fault.site; });
  AddUnreached(catalogue, sweeps, summary);
  return summary;
}

}  // namespace csnake::soak
