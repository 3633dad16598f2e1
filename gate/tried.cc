#include "gate/tried.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "gate/compare.h"

namespace csnake::gate {
namespace {

bool IsGone(const Place& before, const Tried& tried) {
  return std::ranges::all_of(Find(before, tried.code), [&](const Place& now) { return tried.left_out.contains(now); });
}

// Of an outage that soak trials confirmed.
std::string WhyNotSurvived(const Story& before, const Tried& tried) {
  const Margin& margin = *before.margin;
  const auto repeats = [&](const auto& trial) {
    return trial.soak == margin.soak && trial.process == margin.process &&
           IsSameTrigger(margin.trigger, trial.trigger, tried.code);
  };
  const auto stayed = std::ranges::find_if(
      tried.stayed, [&](const Story& one) { return repeats(*one.margin) || IsSame(before, one, tried.code); });
  if (stayed != tried.stayed.end())
    return fmt::format("{} stayed down again after {} of {}; that is not confirmed as {}", margin.soak,
                       Span(stayed->margin->stayed_ms), stayed->margin->trigger,
                       before.damage ? kDamage : "a metastable failure");
  int64_t longest_ms = -1;
  for (const Recovery& one : tried.survived)
    if (repeats(one)) longest_ms = std::max(longest_ms, one.trigger_ms);
  if (const auto place = PlaceFromText(margin.trigger); longest_ms < 0 && place && IsGone(*place, tried))
    return "its trigger cannot be repeated";
  if (longest_ms < 0) return fmt::format("its trigger was not repeated in {}", margin.soak);
  if (longest_ms >= margin.stayed_ms) return "";
  return fmt::format("its trigger was repeated in {} for {} only, and takes {}", margin.soak, Span(longest_ms),
                     Span(margin.stayed_ms));
}

// In one of `tests` that there still are; in any test when they are all gone.
bool WasMade(const Place& before, const std::vector<std::string>& tests, const Tried& tried) {
  const auto takes_part = [&](const std::string& test) { return tried.tests.contains(test); };
  const bool any = std::ranges::none_of(tests, takes_part);
  const std::vector<Place> now = Find(before, tried.code);
  return std::ranges::any_of(now, [&](const Place& place) {
    const auto made = tried.made.find(place);
    if (made == tried.made.end()) return false;
    return any || std::ranges::any_of(tests, [&](const std::string& test) { return made->second.contains(test); });
  });
}

}  // namespace

model::Result<Tried> ReadTried(const store::Campaign& campaign) {
  const auto catalogue = campaign.ReadCatalogue();
  if (!catalogue) return std::unexpected(catalogue.error());
  const auto workloads = campaign.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  const auto trials = campaign.ReadTrials();
  if (!trials) return std::unexpected(trials.error());
  Tried tried = CodeOf(*catalogue);
  for (const store::Workload& workload : *workloads) {
    if (!workload.excluded.empty()) continue;
    tried.tests.insert(workload.name);
    const auto good = campaign.ForEachRun(workload.name, [&](const model::Run& run) {
      if (run.fault && run.injection.fired > 0) tried.made[PlaceOf(*catalogue, run.fault->site)].insert(run.workload);
    });
    if (!good) return std::unexpected(good.error());
  }
  for (const model::Trial& trial : *trials) AddTrial(*catalogue, trial, tried);
  return tried;
}

void AddTrial(const model::Catalogue& catalogue, const model::Trial& trial, Tried& tried) {
  if (!trial.knocked_out.empty()) return;
  if (trial.outcome == model::Outcome::kRecovered) tried.survived.push_back(RecoveryOf(catalogue, trial));
  if ((trial.outcome == model::Outcome::kStayed || trial.outcome == model::Outcome::kDown) &&
      trial.trigger.IsFromOutside())
    tried.stayed.push_back(StoryOf(catalogue, trial));
}

void AddBasis(const model::Catalogue& catalogue, model::Basis basis, Tried& tried) {
  for (const model::SoakBasis& soak : basis.soaks)
    for (const model::Trial& trial : soak.unconfirmed) tried.unconfirmed.push_back(StoryOf(catalogue, trial));
  tried.basis = std::move(basis);
}

std::vector<Place> GonePlaces(const Story& before, const Tried& tried) {
  std::vector<Place> gone;
  const auto add = [&](const Place& place) {
    if (IsGone(place, tried) && std::ranges::count(gone, place) == 0) gone.push_back(place);
  };
  if (const auto trigger = before.margin ? PlaceFromText(before.margin->trigger) : std::nullopt) add(*trigger);
  for (const auto* places : {&before.prevented_by, &before.loops, &before.keeps}) std::ranges::for_each(*places, add);
  return gone;
}

std::string WhyNotChecked(const Story& before, const Tried& tried) {
  if (before.margin) return WhyNotSurvived(before, tried);
  if (std::ranges::any_of(before.loops, [&](const Place& place) { return IsGone(place, tried); }))
    return "its faults cannot be injected again; `csnake baseline prune` removes it";
  for (const Place& place : before.loops)
    if (!WasMade(place, before.tests, tried))
      return fmt::format("no fault was made in {} in the tests that showed it", place.function);
  return "";
}

}  // namespace csnake::gate
