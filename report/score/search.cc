#include "report/score/search.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <memory>
#include <ranges>
#include <span>
#include <tuple>
#include <utility>

#include "report/score/outages.h"
#include "report/text/condition.h"
#include "report/text/outage.h"
#include "report/text/story.h"
#include "store/campaign/sweeps.h"

namespace csnake::score {
namespace {

using model::Fault;
using model::Outcome;
using model::Trial;
using model::TrialRole;
using report::FormatCost;

bool SameButLength(model::Trigger a, const model::Trigger& b) {
  a.length_ns = b.length_ns;
  return a == b;
}

bool IsDown(const Trial& trial) { return model::Persists(trial.outcome) || trial.outcome == Outcome::kDown; }

bool FailsLike(const Trial& control, const Trial& outage) {
  return IsDown(control) && (control.outcome == Outcome::kDown || !control.health || !control.health->back ||
                             std::ranges::find_first_of(control.failures, outage.failures) != control.failures.end());
}

// What the trials say about one entry of the truth.
class Follower {
 public:
  Follower(const model::Catalogue& catalogue, const model::Findings& findings, const Search& search, const Entry& entry)
      : catalogue_(catalogue), findings_(findings), search_(search), entry_(entry) {}

  Miss Furthest() const {
    Miss furthest{Stage::kNoCost, "its loop got no stress yet"};
    const Trial* hardest = nullptr;
    for (const Trial& trial : search_.trials) {
      std::optional<Miss> miss = StageOf(trial);
      if (!miss || (hardest != nullptr &&
                    std::pair(miss->stage, Hardness(trial)) <= std::pair(furthest.stage, Hardness(*hardest))))
        continue;
      furthest = *std::move(miss);
      hardest = &trial;
    }
    const std::string unreached = Unreached();
    if (unreached.empty() || furthest.stage > Stage::kRecovered) return furthest;
    if (furthest.stage < Stage::kRecovered) return {Stage::kUnreached, unreached};
    return {furthest.stage, furthest.words + "; " + unreached};
  }

 private:
  static std::tuple<int64_t, int64_t> Hardness(const Trial& trial) {
    const model::Condition& condition = trial.setup.condition;
    return {condition.cost_ns, trial.trigger.length_ns};
  }

  bool IsLoop(const std::optional<Fault>& fault) const {
    return fault && IsLoopOf(entry_, catalogue_.Find(fault->site));
  }

  bool IsAt(const Hop& hop, model::SiteId id) const {
    const model::Site* site = catalogue_.Find(id);
    if (site == nullptr) return false;
    const Place place{site->file, site->line};
    if (hop.kind == model::Kind::kDelay) return site->kind == hop.kind && hop.places.contains(place);
    return site->kind != model::Kind::kDelay && (hop.places.contains(place) || hop.limits.contains(place));
  }

  // The labels of its errors that are among `faults`.
  std::vector<std::string> ErrorsAmong(std::span<const Fault> faults) const {
    std::vector<std::string> labels;
    for (const Hop& hop : entry_.hops)
      if (hop.kind != model::Kind::kDelay &&
          std::ranges::any_of(faults, [&](const Fault& fault) { return IsAt(hop, fault.site); }))
        labels.push_back(hop.label);
    return labels;
  }

  std::string Unreached() const {
    std::vector<std::string> labels;
    for (const Hop& hop : entry_.hops)
      if (std::ranges::none_of(search_.reached, [&](model::SiteId site) { return IsAt(hop, site); }))
        labels.push_back(hop.label);
    if (search_.reached.empty() || labels.empty()) return "";
    return fmt::format("no soak reaches {}", fmt::join(labels, ", "));
  }

  // "under a stress of 1.6 ms after 8.0 s of delay in ...".
  std::string Where(const Trial& trial) const {
    const model::Condition& condition = trial.setup.condition;
    const auto name = [&](const Fault& fault) { return report::Describe(catalogue_, fault); };
    std::string text = "after " + report::NameOf(trial.trigger, name);
    if (condition.rate > 0) text = fmt::format("at the rate {} {}", condition.rate, text);
    if (!condition.scales.empty()) text = fmt::format("with {} {}", report::ScalesText(condition.scales), text);
    if (!condition.slowed) return text;
    return fmt::format("under a stress of {}{} {}", FormatCost(static_cast<double>(condition.cost_ns)),
                       IsLoop(condition.slowed) ? "" : " of " + name(*condition.slowed), text);
  }

  // Absent: the trial says nothing about the entry.
  std::optional<Miss> StageOf(const Trial& trial) const {
    const bool slowed = IsLoop(trial.setup.condition.slowed);
    if (trial.role == TrialRole::kCapacity)
      return slowed || IsLoop(trial.trigger.fault) ? std::optional(Probed(trial)) : std::nullopt;
    if (model::IsProbe(trial.role) || trial.trigger.IsNothing() || !trial.knocked_out.empty()) return std::nullopt;
    const bool its_lines = !ErrorsAmong(trial.persists).empty() &&
                           std::ranges::any_of(trial.persists, [&](const Fault& fault) { return IsLoop(fault); });
    if (IsDown(trial) && (slowed || its_lines)) return Stayed(trial);
    if (!slowed) return std::nullopt;
    if (trial.outcome != Outcome::kRecovered)
      return Miss{Stage::kNoVerdict, fmt::format("its trial {} gave no verdict: {}", Where(trial), trial.note)};
    const std::vector<std::string> fired = ErrorsAmong(trial.rose);
    return Miss{Stage::kRecovered, fmt::format("it recovered {}; {}", Where(trial),
                                               fired.empty() ? "its error did not fire"
                                                             : fmt::format("{} fired", fmt::join(fired, ", ")))};
  }

  static Miss Probed(const Trial& trial) {
    if (!trial.borne || trial.outcome == Outcome::kNotMade)
      return {Stage::kNoCost, "the capacity of its loop was not found: " + trial.note};
    const int64_t cost_ns = std::max(trial.borne->cost_ns, trial.setup.condition.cost_ns);
    return {Stage::kNoStall,
            fmt::format("its loop sustains a stress of {} (bound: {}), and had no trigger under it yet",
                        FormatCost(static_cast<double>(cost_ns)), model::ToName(trial.borne->bound))};
  }

  Miss Stayed(const Trial& trial) const {
    const std::string stayed = "it stayed down " + Where(trial);
    for (const model::Confirmation& outage : findings_.confirmations) {
      if (outage.setup == trial.setup)
        return {Stage::kOtherLines, stayed + (outage.explanation == model::Explanation::kOpen
                                                  ? "; that is confirmed, and its ablations are still to be made"
                                                  : "; that is confirmed, but the finding names other lines")};
      if (std::ranges::count(outage.other_conditions, trial.setup.condition) > 0 && !trial.setup.condition.IsNone())
        return {Stage::kUnconfirmed, stayed + "; that was not repeated, as another finding has the same failures"};
    }
    for (const model::Damage& damage : findings_.damage)
      if (damage.setup == trial.setup && SameButLength(damage.trigger, trial.trigger))
        return {Stage::kDamage, stayed + "; that is a permanent failure: " + damage.why};
    return Undecided(trial, stayed);
  }

  Miss Undecided(const Trial& trial, const std::string& stayed) const {
    const Trial* repeated = nullptr;
    for (const Trial& other : search_.trials) {
      if (other.setup != trial.setup) continue;
      if (other.role == TrialRole::kControl && FailsLike(other, trial))
        return {Stage::kControlsFailed, stayed + ", but so did a control"};
      if (model::Repeats(other.role) && SameButLength(other.trigger, trial.trigger)) repeated = &other;
    }
    if (repeated != nullptr && repeated->outcome == Outcome::kRecovered)
      return {Stage::kRefuted, stayed + ", but a new instance recovered"};
    return {Stage::kUnconfirmed, stayed + ", and that is not confirmed yet"};
  }

  const model::Catalogue& catalogue_;
  const model::Findings& findings_;
  const Search& search_;
  const Entry& entry_;
};

bool HasTime(const Trial& trial) { return trial.made_ns != 0; }

int64_t EndOf(const Trial& trial) {
  if (trial.clock == model::Clock::kSimulated) return trial.made_ns + trial.real_ns;
  return trial.made_ns + trial.course.window_ns * trial.course.trigger_begin + trial.trigger.length_ns +
         trial.watched_ns;
}

// Later controls of the same setup were made for other outages.
int64_t EndOfControls(const model::Confirmation& outage, std::span<const Trial> trials) {
  int wanted = std::min(outage.without_of, (outage.without > 0 ? 2 : 1) * outage.with);
  int64_t end_ns = 0;
  for (const Trial& trial : trials)
    if (trial.setup == outage.setup && trial.role == TrialRole::kControl && trial.outcome != Outcome::kNotMade &&
        trial.outcome != Outcome::kUndecided && wanted-- > 0)
      end_ns = std::max(end_ns, EndOf(trial));
  return end_ns;
}

}  // namespace

model::Result<Search> ReadSearch(const store::Campaign& campaign, std::vector<Trial> trials, const std::regex& soaks) {
  const auto sweeps = store::ReadSweeps(campaign);
  if (!sweeps) return std::unexpected(sweeps.error());
  Search search{.trials = std::move(trials)};
  std::erase_if(search.trials, [&](const Trial& trial) { return !std::regex_search(trial.setup.name, soaks); });
  std::ranges::stable_sort(search.trials, {}, &Trial::made_ns);
  for (const store::Sweep& sweep : *sweeps)
    if (std::regex_search(sweep.setup.name, soaks)) search.reached.insert(sweep.reached.begin(), sweep.reached.end());
  return search;
}

std::string_view ToName(Stage stage) {
  constexpr std::array<std::string_view, 10> kNames = {"unreached",   "no_cost",    "no_stall", "no_verdict",
                                                       "recovered",   "damage",     "refuted",  "controls_failed",
                                                       "unconfirmed", "other_lines"};
  return kNames.at(std::to_underlying(stage));
}

Miss WhyMissed(const model::Catalogue& catalogue, const model::Findings& findings, const Search& search,
               const Entry& entry) {
  return Follower(catalogue, findings, search, entry).Furthest();
}

std::optional<Times> TimeTo(const model::Confirmation& outage, const Search& search) {
  std::vector<const Trial*> series;
  const Trial* const end = std::to_address(search.trials.end());
  const Trial* first_knock_out = end;  // It follows the confirmation, so later repeats only add evidence.
  int64_t knocked_out_ns = 0;
  for (const Trial& trial : search.trials) {
    if (!HasTime(trial) || trial.setup != outage.setup || !SameButLength(trial.trigger, outage.trigger)) continue;
    if (trial.role == TrialRole::kKnockOut && !series.empty()) {
      first_knock_out = std::min(first_knock_out, &trial);
      if (outage.prevented_by.empty() || std::ranges::count(trial.knocked_out, outage.prevented_by.front().fault) > 0)
        knocked_out_ns = std::max(knocked_out_ns, EndOf(trial));
    }
    if (!model::Repeats(trial.role)) continue;
    if (!series.empty() && series.back()->trigger != trial.trigger) {  // That length was refuted.
      series.clear();
      first_knock_out = end;
    }
    if (first_knock_out == end) series.push_back(&trial);
  }
  if (series.empty()) return std::nullopt;
  int64_t end_ns = EndOfControls(outage, {series.front(), first_knock_out});
  for (const Trial* trial : series) end_ns = std::max(end_ns, EndOf(*trial));
  const int64_t begin_ns = std::ranges::find_if(search.trials, HasTime)->made_ns;
  const auto seconds = [&](int64_t at_ns) { return static_cast<double>(at_ns - begin_ns) / 1e9; };
  Times times{.confirmed_s = seconds(end_ns)};
  if (outage.explanation != model::Explanation::kOpen) times.explained_s = seconds(std::max(end_ns, knocked_out_ns));
  return times;
}

}  // namespace csnake::score
