#include "gate/match/tried.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "gate/match/compare.h"

namespace csnake::gate {
namespace {

// Neighbouring lengths of a sweep differ by less than this factor.
constexpr int64_t kLongerMax = 4;
// A trigger under a condition lasts as long as a measured time-out asks for, and two measurements differ a little.
constexpr double kAsLong = 0.9;
// An outage in half of the instances hides behind so many recoveries once in a thousand campaigns.
constexpr int kAgainstChance = 10;

bool IsGone(const Place& before, const Tried& tried) {
  return std::ranges::all_of(Find(before, tried.code), [&](const Place& now) { return tried.left_out.contains(now); });
}

// Whether a trial, as a Margin or a Recovery, had the trigger of `margin`, at any length.
bool Repeats(const Margin& margin, const auto& trial, const Places& code) {
  return trial.soak == margin.soak && trial.process == margin.process &&
         IsSameTrigger(margin.trigger, trial.trigger, code) && (!margin.fault || margin.fault == trial.fault);
}

// The trial after which the outage may have happened again; null when there is none.
const Story* StayedAgain(const Story& before, const Margin& margin, const Tried& tried) {
  for (const Story& one : before.condition ? tried.stayed_conditional : tried.stayed) {
    if (before.condition && one.condition && !IsSameKind(*before.condition, *one.condition, tried.code)) continue;
    if ((one.margin && Repeats(margin, *one.margin, tried.code)) || IsSame(before, one, tried.code)) return &one;
  }
  return nullptr;
}

// The lengths at which its trigger was survived in the soak as configured.
std::set<int64_t> SurvivedMs(const Margin& margin, const Tried& tried, bool only_real) {
  std::set<int64_t> lengths;
  for (size_t i = 0; i < tried.survived.size(); ++i)
    if (Repeats(margin, tried.survived[i], tried.code) && !(only_real && tried.simulated.contains(i)))
      lengths.insert(tried.survived[i].trigger_ms);
  return lengths;
}

bool IsMuchLonger(int64_t length_ms, const Margin& margin) {
  return margin.stayed_ms > 0 && length_ms > kLongerMax * margin.stayed_ms;
}

// Of an outage that soak trials confirmed. Real time has the last word on a metastable failure.
std::string WhyNotSurvived(const Margin& margin, bool is_damage, const Tried& tried) {
  const std::set<int64_t> lengths = SurvivedMs(margin, tried, !is_damage && margin.stayed_ms <= kRealTimeMaxMs);
  if (const auto& place = margin.trigger.place; lengths.empty() && place && IsGone(*place, tried))
    return "its trigger cannot be repeated";
  if (lengths.empty() && !SurvivedMs(margin, tried, false).empty())
    return "its trigger was repeated only in simulated time; `csnake gate` with a budget repeats it in real time";
  if (lengths.empty()) return fmt::format("its trigger was not repeated in {}", ToText(margin.soak));
  const auto enough = lengths.lower_bound(margin.stayed_ms);
  if (enough == lengths.end())
    return fmt::format("its trigger was repeated in {} for {} only, and takes {}", ToText(margin.soak),
                       Span(*lengths.rbegin()), Span(margin.stayed_ms));
  if (!IsMuchLonger(*enough, margin)) return "";
  return fmt::format(
      "its trigger was repeated in {} for {}, but takes {}, and a longer one is not always worse; `csnake gate` with a "
      "budget repeats it",
      ToText(margin.soak), Span(*enough), Span(margin.stayed_ms));
}

std::string WhyNotSurvivedUnder(const Condition& condition, const Margin& margin, const Tried& tried) {
  bool repeated = false, other_clock = false;
  for (const Story& one : tried.survived_conditional) {
    if (!one.condition || !one.margin || !IsSameKind(condition, *one.condition, tried.code) ||
        !Repeats(margin, *one.margin, tried.code))
      continue;
    other_clock = other_clock || one.condition->clock != condition.clock;
    if (one.condition->clock != condition.clock) continue;
    repeated = true;
    if (IsAsHard(condition, *one.condition) &&
        static_cast<double>(one.margin->stayed_ms) >= kAsLong * static_cast<double>(margin.stayed_ms))
      return "";
  }
  if (!repeated && other_clock)
    return fmt::format("it was seen in {0} time, and its trigger was not repeated in {0} time",
                       ToName(condition.clock));
  if (!repeated)
    return fmt::format("its trigger was not repeated in {} with {}", ToText(margin.soak), KindText(condition));
  return fmt::format("its trigger was repeated in {} with {}, but not for {} at {}", ToText(margin.soak),
                     KindText(condition), Span(margin.stayed_ms), LevelText(condition));
}

std::string WhyOutageNotChecked(const Story& before, const Margin& margin, const Tried& tried) {
  if (CannotRecur(before, tried))
    return "its condition or trigger cannot be repeated; `csnake baseline prune` removes it";
  if (const Story* stayed = StayedAgain(before, margin, tried); stayed != nullptr && stayed->margin)
    return fmt::format("{} stayed down again after {}{}; that is not confirmed as {}", ToText(margin.soak),
                       stayed->margin->stayed_ms > 0 ? Span(stayed->margin->stayed_ms) + " of " : "",
                       ToText(stayed->margin->trigger), before.damage ? kDamage : "a metastable failure");
  const auto recoveries = std::ranges::count_if(tried.survived, [&](const Recovery& one) {
    return Repeats(margin, one, tried.code) && one.trigger_ms >= margin.stayed_ms;
  });
  if (before.by_chance && recoveries < kAgainstChance)
    return fmt::format(
        "only some instances had it, so it needs {} recoveries and has {}; delete its line once you are sure of the "
        "repair",
        kAgainstChance, recoveries);
  return before.condition ? WhyNotSurvivedUnder(*before.condition, margin, tried)
                          : WhyNotSurvived(margin, before.damage, tried);
}

// Near the capacity a backlog outlasts the brief watch of a sweep, so a fresh system with the whole watch decides.
bool WasOnlyABacklog(const model::Trial& trial, std::span<const model::Trial> trials) {
  return trial.role == model::TrialRole::kSweep && std::ranges::any_of(trials, [&](const model::Trial& fresh) {
           model::Trigger as_long = fresh.trigger;
           as_long.length_ns = std::min(as_long.length_ns, trial.trigger.length_ns);
           return model::Repeats(fresh.role) && fresh.outcome == model::Outcome::kRecovered &&
                  fresh.setup == trial.setup && as_long == trial.trigger;
         });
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

model::Result<Tried> ReadTried(const store::Campaign& campaign, std::span<const model::Trial> trials,
                               const RateCapacities& rates) {
  const auto catalogue = campaign.ReadCatalogue();
  if (!catalogue) return std::unexpected(catalogue.error());
  const auto workloads = campaign.ReadWorkloads();
  if (!workloads) return std::unexpected(workloads.error());
  Tried tried = CodeOf(*catalogue);
  for (const store::Workload& workload : *workloads) {
    if (!workload.excluded.empty()) continue;
    tried.tests.insert(workload.name);
    const auto runs = campaign.ReadHeads(workload.name);
    if (!runs) return std::unexpected(runs.error());
    for (const store::RunHead& run : *runs)
      if (run.fault && run.fired) tried.made[PlaceOf(*catalogue, run.fault->site)].insert(workload.name);
  }
  AddTrials(*catalogue, trials, tried, rates);
  return tried;
}

void AddTrials(const model::Catalogue& catalogue, std::span<const model::Trial> trials, Tried& tried,
               const RateCapacities& rates) {
  for (const model::Trial& trial : trials) {
    if (!trial.knocked_out.empty() || model::IsProbe(trial.role)) continue;
    const bool survived = trial.outcome == model::Outcome::kRecovered;
    const bool stayed =
        (model::Persists(trial.outcome) || trial.outcome == model::Outcome::kDown) && trial.trigger.IsFromOutside();
    if (IsAsConfigured(trial)) {
      const bool is_real = trial.clock == model::Clock::kReal;
      if (survived && !is_real) tried.simulated.insert(tried.survived.size());
      if (survived) tried.survived.push_back(RecoveryOf(catalogue, trial));
      if (stayed && (is_real || !WasOnlyABacklog(trial, trials))) tried.stayed.push_back(StoryOf(catalogue, trial));
    } else if (survived || (stayed && !WasOnlyABacklog(trial, trials))) {
      Story story = StoryOf(catalogue, trial);
      story.condition = ConditionOf(catalogue, trial, trials, rates);
      (survived ? tried.survived_conditional : tried.stayed_conditional).push_back(std::move(story));
    }
  }
}

void AddBasis(const model::Catalogue& catalogue, model::Basis basis, Tried& tried) {
  for (const model::SoakBasis& soak : basis.soaks) {
    for (const model::Trial& trial : soak.unconfirmed) tried.unconfirmed.push_back(StoryOf(catalogue, trial));
    for (const model::Trial& trial : soak.conditional_unconfirmed)
      tried.unconfirmed_conditional.emplace_back(StoryOf(catalogue, trial)).condition =
          ConditionOf(catalogue, trial, {}, {});
  }
  tried.basis = std::move(basis);
}

std::vector<Place> GonePlaces(const Story& before, const Tried& tried) {
  std::vector<Place> gone;
  const auto add = [&](const Place& place) {
    if (IsGone(place, tried) && std::ranges::count(gone, place) == 0) gone.push_back(place);
  };
  if (before.margin && before.margin->trigger.place) add(*before.margin->trigger.place);
  if (before.condition && before.condition->slowed) add(*before.condition->slowed);
  for (const auto* places : {&before.prevented_by, &before.loops, &before.keeps}) std::ranges::for_each(*places, add);
  return gone;
}

std::string WhyNotChecked(const Story& before, const Tried& tried) {
  if (before.margin) return WhyOutageNotChecked(before, *before.margin, tried);
  if (std::ranges::any_of(before.loops, [&](const Place& place) { return IsGone(place, tried); }))
    return "its faults cannot be injected again; `csnake baseline prune` removes it";
  for (const Place& place : before.loops)
    if (!WasMade(place, before.tests, tried))
      return fmt::format("no fault was made in {} in the tests that showed it", place.function);
  return "";
}

bool CannotRecur(const Story& before, const Tried& tried) {
  if (!before.margin) return !GonePlaces(before, tried).empty();
  if (!before.condition) return false;
  const auto& trigger = before.margin->trigger.place;
  return (trigger && IsGone(*trigger, tried)) || (before.condition->slowed && IsGone(*before.condition->slowed, tried));
}

}  // namespace csnake::gate
