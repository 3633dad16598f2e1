#include "report/score/outages.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <ranges>

#include "report/text/condition.h"
#include "report/text/outage.h"
#include "report/text/story.h"

namespace csnake::score {
namespace {

using model::Site;
using Lines = std::vector<const Site*>;

bool IsLoop(const Site* site) { return site->kind == model::Kind::kDelay; }

// A limit has no kind in truth.yml: the instrumenter decides whether a time-out is its condition or its error.
bool IsLimitOf(const Hop& hop, const Site* site) {
  return model::IsError(site->kind) && hop.limits.contains({site->file, site->line});
}

bool Names(const Hop& hop, const Site* site) {
  const Place place{site->file, site->line};
  if (site->kind == hop.kind && hop.places.contains(place)) return true;
  return hop.kind == model::Kind::kDelay ? IsLoop(site) && hop.work.contains(place) : IsLimitOf(hop, site);
}

bool BelongsTo(const Entry& entry, const Site* site) {
  return std::ranges::any_of(entry.hops, [&](const Hop& hop) { return Names(hop, site) || IsLimitOf(hop, site); });
}

Lines NamedLines(const model::Catalogue& catalogue, const model::Findings& findings, size_t index) {
  Lines lines;
  const auto add = [&](const model::Fault& fault) {
    if (const Site* site = catalogue.Find(fault.site)) lines.push_back(site);
  };
  const model::Confirmation& outage = findings.confirmations[index];
  for (const model::Prevention& one : outage.prevented_by) add(one.fault);
  if (outage.amplifier) add(outage.amplifier->fault);
  for (const model::Rate& one : outage.work | std::views::take(kWorkNamed)) add(one.fault);
  for (const model::Cluster& cluster : findings.clusters)
    if (cluster.confirmation == index)
      std::ranges::for_each(model::FaultsOf(findings, findings.cycles[cluster.cycles.front()]), add);
  return lines;
}

bool CountsFor(const Lines& named, const Entry& entry, std::span<const Entry> truth) {
  const auto is_named = [&](const Hop& hop) { return std::ranges::any_of(named, std::bind_front(Names, hop)); };
  if (!entry.hops.empty() && std::ranges::all_of(entry.hops, is_named)) return true;
  Lines own;
  std::ranges::copy_if(named, std::back_inserter(own), std::bind_front(BelongsTo, entry));
  if (std::ranges::none_of(own, IsLoop) || std::ranges::all_of(own, IsLoop)) return false;
  return std::ranges::none_of(truth, [&](const Entry& other) {
    return &other != &entry && std::ranges::all_of(own, std::bind_front(BelongsTo, other));
  });
}

// `first` is null when the finding names no line to repair.
void AddEntries(const Lines& named, const Site* first, std::span<const Entry> truth, ScoredOutage& scored) {
  bool decoy = false, first_of_decoy = false, first_of_real = false;
  for (const Entry& entry : truth) {
    const bool is_decoy = entry.role == Role::kDecoy;
    if (first != nullptr && BelongsTo(entry, first)) (is_decoy ? first_of_decoy : first_of_real) = true;
    if (!CountsFor(named, entry, truth)) continue;
    scored.entries.push_back(entry.id);
    (is_decoy ? decoy : scored.real) = true;
    if (first != nullptr && entry.role == Role::kPlanted &&
        std::ranges::any_of(entry.hops, [&](const Hop& hop) { return IsLimitOf(hop, first); }))
      scored.leads_with_limit = true;
  }
  scored.decoy_alone = !scored.real && (decoy || (first_of_decoy && !first_of_real));
}

void AddLoops(const model::Catalogue& catalogue, const model::Confirmation& outage, std::span<const Entry> truth,
              ScoredOutage& scored) {
  std::optional<model::Fault> loop = outage.setup.condition.slowed;
  if (loop) scored.slowed = report::Describe(catalogue, *loop);
  if (!loop && !outage.work.empty()) loop = outage.work.front().fault;
  if (!loop) return;
  for (const Entry& entry : truth)
    if (std::ranges::count(scored.entries, entry.id) > 0 && IsLoopOf(entry, catalogue.Find(loop->site)))
      scored.loops_named.push_back(entry.id);
}

}  // namespace

bool IsLoopOf(const Entry& entry, const Site* site) {
  return site != nullptr && IsLoop(site) && std::ranges::any_of(entry.hops, [&](const Hop& hop) {
           return hop.kind == model::Kind::kDelay && hop.places.contains({site->file, site->line});
         });
}

std::vector<ScoredOutage> ScoreOutages(const model::Catalogue& catalogue, const model::Findings& findings,
                                       std::span<const Entry> truth) {
  const auto name = [&](const model::Fault& fault) { return report::Describe(catalogue, fault); };
  std::vector<ScoredOutage> outages;
  for (size_t i = 0; i < findings.confirmations.size(); ++i) {
    const model::Confirmation& outage = findings.confirmations[i];
    const model::Trigger trigger = outage.trigger;
    ScoredOutage scored{.trigger = report::NameOf(outage.setup) + ": " + report::NameOf(trigger, name),
                        .explanation = outage.explanation,
                        .knock_outs = outage.knock_outs,
                        .conditional = outage.IsConditional(),
                        .condition = outage.setup.condition,
                        .vulnerability = outage.vulnerability};
    const Site* first = nullptr;
    if (!outage.prevented_by.empty()) {
      first = catalogue.Find(outage.prevented_by.front().fault.site);
      scored.first_line = name(outage.prevented_by.front().fault);
    }
    AddEntries(NamedLines(catalogue, findings, i), first, truth, scored);
    AddLoops(catalogue, outage, truth, scored);
    outages.push_back(std::move(scored));
  }
  return outages;
}

std::vector<int> ExplanationTrials(std::span<const ScoredOutage> outages) {
  std::vector<int> trials;
  for (const ScoredOutage& outage : outages)
    if (!outage.conditional && outage.explanation != model::Explanation::kOpen) trials.push_back(outage.knock_outs);
  std::ranges::sort(trials);
  return trials;
}

}  // namespace csnake::score
