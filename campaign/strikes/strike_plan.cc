#include "campaign/strikes/strike_plan.h"

#include <algorithm>
#include <cmath>
#include <ranges>
#include <utility>

namespace csnake::campaign {
namespace {

using model::EventKind;

// A reset starts most known loops, and has the weight 1. The other weights are chosen, and not fitted.
constexpr double kRestart = 0.4, kPause = 0.6, kStall = 0.3, kLoss = 0.6, kOlderLink = 0.5;
constexpr double kEndOfStep = 0.7, kLastHit = 0.4, kSecondEvent = 0.3, kHandshake = 4;
constexpr double kAlike = 0.25, kSameStep = 0.85;
constexpr int kAlikeMax = 3;  // So many tests or processes may have the same step in another state.

}  // namespace

// No control shows a timeout, because it never expires there. Most are a few heartbeats long.
std::set<int64_t> PausesFor(std::span<const int64_t> timers_ns, int64_t longest_ns) {
  constexpr size_t kTimers = 2;
  constexpr int64_t kHeartbeats = 4;
  if (timers_ns.empty()) return {};
  std::set<int64_t> lengths = {kHeartbeats * timers_ns.front(), longest_ns};
  lengths.insert_range(timers_ns | std::views::take(kTimers));
  lengths.erase(lengths.upper_bound(longest_ns), lengths.end());
  return lengths;
}

model::Strike StrikePlan::PlannedStep::With(const model::StrikeEvent& event) const {
  return {test, first ? std::vector{*first, event} : std::vector{event}};
}

void StrikePlan::AddStep(const StrikeMeans& means, const fca::RareStep& step, double cost_s,
                         std::optional<model::StrikeEvent> first) {
  if (first && !opened_.insert(step.begin.at).second) return;
  taken_.insert_range(step.outcomes);
  PlannedStep planned{means.test, std::move(first), step.outcomes, cost_s};
  const auto add_at = [&](const model::StrikePoint& point, double weight) {
    const auto add = [&](model::StrikeEvent event, double of_kind) {
      event.point = point;
      planned.choices.push_back({std::move(event), weight * of_kind * (planned.first ? kSecondEvent : 1) *
                                                       (step.talks_to_server ? kHandshake : 1)});
    };
    if (means.has_links) add({.point = {}, .kind = EventKind::kReset, .link = 1}, 1);
    if (means.has_links && step.may_signal) add({.point = {}, .kind = EventKind::kRestart}, kRestart);
    for (const model::SiteId send : means.sends) add({.point = {}, .kind = EventKind::kLoss, .send = send}, kLoss);
    for (const int64_t length_ns : means.pauses_ns) {
      if (step.may_signal) add({.point = {}, .kind = EventKind::kPause, .length_ns = length_ns}, kPause);
      add({.point = {}, .kind = EventKind::kStall, .length_ns = length_ns}, (step.may_signal ? kStall : kPause));
    }
  };
  add_at(step.begin, 1);
  if (step.end != step.begin) add_at(step.end, kEndOfStep);
  if (model::StrikePoint last = step.begin; step.hits > 1 && step.hits <= fca::kRareHits) {
    last.hit = step.hits;
    add_at(last, kLastHit);
  }
  if (!planned.choices.empty()) steps_.push_back(std::move(planned));
}

StrikePlan::Likeness StrikePlan::LikenessOf(const model::Strike& strike) {
  const model::StrikeEvent& event = strike.events.back();
  return {event.point.at, event.kind, event.length_ns, event.link, event.send, event.point.hit > 1};
}

double StrikePlan::YieldOf(const model::StrikeEvent& event) const {
  const auto found = yields_.find({event.kind, event.length_ns});
  return found == yields_.end() ? 1 : std::sqrt(found->second.with_news / found->second.runs);
}

int StrikePlan::TimesMade(const model::Strike& strike) const {
  const auto found = alike_.find(LikenessOf(strike));
  return found == alike_.end() ? 0 : found->second;
}

bool StrikePlan::IsOpen(const model::Strike& strike) const {
  return TimesMade(strike) < kAlikeMax && !made_.contains(strike) && !forbidden_.contains(strike.events.back().kind);
}

void StrikePlan::NoteMade(const model::Strike& strike) {
  if (made_.insert(strike).second) ++alike_[LikenessOf(strike)];
}

void StrikePlan::NoteRun(const model::Strike& strike, const model::HeldWatch& watch,
                         std::span<const fca::RareStep> recovery) {
  size_t news = 0;
  for (const fca::RareStep& step : recovery)
    for (const model::BranchOutcome& outcome : step.outcomes) news += taken_.insert(outcome).second ? 1U : 0U;
  Yield& yield = yields_[{strike.events.back().kind, strike.events.back().length_ns}];
  ++yield.runs;
  yield.with_news += news >= fca::kTellingOutcomes ? 1 : 0;
  for (const model::BranchCount& count : watch.counts) taken_.insert(count.at);
  const auto place = places_.find(strike);
  if (place == places_.end()) return;
  PlannedStep& step = steps_[place->second];
  model::StrikeEvent event = strike.events.back();
  if (event.kind == EventKind::kReset && event.link < watch.links) {
    ++event.link;
    step.choices.push_back({event, std::pow(kOlderLink, event.link - 1)});
  }
}

std::optional<model::Strike> StrikePlan::Next() {
  double most = 0;
  std::optional<std::pair<size_t, model::Strike>> best;
  for (auto [place, step] : steps_ | std::views::enumerate) {
    const auto untaken =
        std::ranges::count_if(step.outcomes, [&](const auto& one) { return !taken_.contains(one.Other()); });
    const double worth = std::sqrt(std::log(2.0 + static_cast<double>(untaken))) *
                         std::pow(kSameStep, strikes_at_[step.choices.front().event.point.at]) / step.cost_s;
    for (const Choice& choice : step.choices) {
      if (worth * choice.weight <= most) continue;
      model::Strike strike = step.With(choice.event);
      const double own = worth * choice.weight * YieldOf(choice.event) * std::pow(kAlike, TimesMade(strike));
      if (own <= most || !IsOpen(strike)) continue;
      most = own;
      best.emplace(static_cast<size_t>(place), std::move(strike));
    }
  }
  if (!best) return std::nullopt;
  ++strikes_at_[steps_[best->first].choices.front().event.point.at];
  places_[best->second] = best->first;
  NoteMade(best->second);
  return std::move(best->second);
}

size_t StrikePlan::Choices() const {
  size_t choices = 0;
  for (const PlannedStep& step : steps_) choices += step.choices.size();
  return choices;
}

size_t StrikePlan::Left() const {
  std::map<Likeness, int> alike = alike_;
  size_t left = 0;
  for (const PlannedStep& step : steps_)
    for (const Choice& choice : step.choices)
      if (const model::Strike strike = step.With(choice.event); IsOpen(strike))
        left += ++alike[LikenessOf(strike)] <= kAlikeMax ? 1U : 0U;
  return left;
}

}  // namespace csnake::campaign
