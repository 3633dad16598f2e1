#include "gate/tried.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "gate/compare.h"

namespace csnake::gate {
namespace {

bool IsSameTrigger(const std::string& before, const std::string& now, const Places& code) {
  if (before == now) return true;
  const auto place_before = PlaceFromText(before), place_now = PlaceFromText(now);
  return place_before && place_now && IsSame(*place_before, *place_now, code);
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
    return fmt::format("{} stayed down again after {} of {}; that is not confirmed as a metastable failure",
                       margin.soak, Span(stayed->margin->stayed_ms), stayed->margin->trigger);
  int64_t longest_ms = -1;
  for (const Recovery& one : tried.survived)
    if (repeats(one)) longest_ms = std::max(longest_ms, one.trigger_ms);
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
  return now.empty() || std::ranges::any_of(now, [&](const Place& place) {
           const auto made = tried.made.find(place);
           if (made == tried.made.end()) return false;
           return any ||
                  std::ranges::any_of(tests, [&](const std::string& test) { return made->second.contains(test); });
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
  Tried tried{.code = PlacesOf(*catalogue)};
  for (const store::Workload& workload : *workloads) {
    if (!workload.excluded.empty()) continue;
    tried.tests.insert(workload.name);
    const auto good = campaign.ForEachRun(workload.name, [&](const model::Run& run) {
      if (run.fault && run.injection.fired > 0) tried.made[PlaceOf(*catalogue, run.fault->site)].insert(run.workload);
    });
    if (!good) return std::unexpected(good.error());
  }
  for (const model::Trial& trial : *trials) {
    if (trial.outcome == model::Outcome::kRecovered) tried.survived.push_back(RecoveryOf(*catalogue, trial));
    if ((trial.outcome == model::Outcome::kStayed || trial.outcome == model::Outcome::kDown) &&
        trial.trigger.IsFromOutside())
      tried.stayed.push_back(StoryOf(*catalogue, trial));
  }
  return tried;
}

void AddBasis(const model::Catalogue& catalogue, model::Basis basis, Tried& tried) {
  for (const model::SoakBasis& soak : basis.soaks)
    for (const model::Trial& trial : soak.unconfirmed) tried.unconfirmed.push_back(StoryOf(catalogue, trial));
  tried.basis = std::move(basis);
}

std::string WhyNotChecked(const Story& before, const Tried& tried) {
  if (before.margin) return WhyNotSurvived(before, tried);
  for (const Place& place : before.loops)
    if (!WasMade(place, before.tests, tried))
      return fmt::format("no fault was made in {} in the tests that showed it", place.function);
  return "";
}

}  // namespace csnake::gate
