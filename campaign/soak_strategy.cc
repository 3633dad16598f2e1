#include "campaign/soak_strategy.h"

#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>

#include "campaign/confirmations.h"
#include "campaign/feedback.h"
#include "campaign/tuning.h"

namespace csnake::campaign {
namespace {

using model::Fault;
using model::Outcome;
using model::Trigger;

constexpr int kLengthenedMax = 2;
constexpr int kLastRound = 1'000;     // After all others.
constexpr int kTippingRepeat = 1000;  // Repeats from here on belong to the search for a tipping point.

// With which a confirmation begins. Each second of a trigger costs it more than a minute of watching, so long ones are
// lengthened only if a fresh system survives them.
Trigger Surely(Trigger stayed) {
  if (stayed.length_ns < kTriggerNs[1]) stayed.length_ns *= kSurely;
  return stayed;
}

}  // namespace

void SoakStrategy::Offer(const model::SoakSetup& setup, const std::vector<config::SoakEvent>& events,
                         const Survey& survey) {
  const auto length = [&](size_t round) { return std::max(kTriggerNs[round], 2 * survey.window_ns); };
  reached_[setup] = survey.reached;
  const bool narrowed = options_.only && !options_.whole.contains(setup);
  std::vector<Planned> planned;
  const auto plan = [&](int round, size_t order, Trigger trigger, int repeat = 0) {
    planned.push_back({round, 0, order, {.setup = setup, .trigger = std::move(trigger), .repeat = repeat}});
  };
  for (int i = 0; i < options_.untriggered; ++i) plan(0, static_cast<size_t>(i), {.length_ns = length(0)}, i);
  // Users name few events, and a system that survives the longest pause survives shorter ones.
  for (const config::SoakEvent& event : events)
    if (options_.untriggered == 0 && (!narrowed || options_.events.contains(event.name)) &&
        options_.shard.Takes(model::Hash(event.name)))
      for (size_t round = event.pause.empty() ? 1 : std::size(kTriggerNs); round-- > 0;)
        plan(0, 0, {.event = event.name, .length_ns = event.pause.empty() ? 0 : length(round)});
  for (size_t i = 0; i < survey.reached.size() && options_.untriggered == 0; ++i) {
    const Reached& reached = survey.reached[i];
    if (!options_.shard.Takes(reached.fault.site.value) || (narrowed && !options_.only->contains(reached.fault.site)))
      continue;
    const bool loop = reached.fault.kind == model::Kind::kDelay;
    const auto finding = static_cast<size_t>(std::ranges::find(options_.first, reached.fault) - options_.first.begin());
    const bool promises = finding < options_.first.size();
    const size_t others = 1 + std::size(kTriggerNs) * options_.first.size() + (loop ? 0 : survey.reached.size()) + i;
    Trigger trigger{.fault = reached.fault, .event = "", .program = reached.program, .instance = reached.instance};
    // What may feed itself is tried at every length before all others. The busiest process comes
    // first, others a round later each.
    // Errors are tried once; those that confirm nothing come last.
    const size_t last = trigger.IsFromOutside() ? 0 : std::size(kTriggerNs);
    for (size_t round = 0; round < (loop ? std::size(kTriggerNs) : 1); ++round) {
      trigger.length_ns = length(round);
      if (promises)
        plan(static_cast<int>(last + reached.rank), 1 + round * options_.first.size() + finding, trigger);
      else
        plan(static_cast<int>(round + last + reached.rank), others, trigger);
    }
  }
  std::ranges::stable_sort(planned, {}, &Planned::Place);
  std::map<int, size_t> trials;  // Of each round.
  for (Planned& one : planned) one.turn = trials[one.round]++ / kTurn;
  std::ranges::move(planned, std::back_inserter(sweep_));
  std::ranges::stable_sort(sweep_, {}, &Planned::Place);
}

// One at a time: mostly the first gives the answer.
std::optional<TrialRequest> SoakStrategy::AskStall(Outage& outage, const Trigger& stall) {
  if (std::exchange(outage.stall, stall) == stall) return std::nullopt;
  std::erase_if(sweep_,
                [&](const Planned& one) { return one.request.setup == outage.setup && one.request.trigger == stall; });
  return TrialRequest{.setup = outage.setup, .trigger = stall};
}

std::optional<TrialRequest> SoakStrategy::NextOf(Outage& outage) {
  if (outage.state == Outage::State::kConfirming && outage.with > 0)
    if (const auto stall = NextStall(trials_, trials_[outage.first_fresh], reached_.at(outage.setup)))
      return AskStall(outage, *stall);
  const auto place = static_cast<int>(&outage - outages_.data());
  // The first fresh system goes alone: most of what stayed by chance ends there.
  if (outage.state == Outage::State::kConfirming && outage.asked < (outage.with > 0 ? kSeries : 1)) {
    const int repeat = place * kSeries + outage.asked;
    const bool control = IsControl(outage.asked++);
    const Trigger nothing{.length_ns = outage.trigger.length_ns};
    return TrialRequest{.setup = outage.setup,
                        .trigger = control ? nothing : outage.trigger,
                        .repeat = repeat,
                        .fresh = true,
                        .outage = place,
                        .control = control};
  }
  if (outage.state != Outage::State::kTipping || outage.tipping_asked) return std::nullopt;
  const auto length = outage.tipping.Next();
  if (!length) {
    outage.state = Outage::State::kConfirmed;
    return std::nullopt;
  }
  outage.tipping_asked = true;
  Trigger trigger = outage.trigger;
  trigger.length_ns = *length;
  return TrialRequest{.setup = outage.setup,
                      .trigger = std::move(trigger),
                      .repeat = kTippingRepeat + outage.tipping.trials(),
                      .outage = place};
}

std::optional<TrialRequest> SoakStrategy::NextOf(Outage::State state, bool one_each) {
  std::set<model::SoakSetup> had;
  for (Outage& outage : outages_) {
    if (outage.state == Outage::State::kRefuted || (!had.insert(outage.setup).second && one_each) ||
        outage.state != state)
      continue;
    if (auto next = NextOf(outage)) return next;
  }
  return std::nullopt;
}

std::optional<TrialRequest> SoakStrategy::NextOfSweep(const model::SoakSetup* running) {
  if (sweep_.empty()) return std::nullopt;
  auto at = running == nullptr
                ? sweep_.end()
                : std::ranges::find_if(sweep_, [&](const Planned& one) { return one.request.setup == *running; });
  if (at == sweep_.end() || std::pair(at->round, at->turn) > std::pair(sweep_.front().round, sweep_.front().turn))
    at = sweep_.begin();
  TrialRequest next = std::move(at->request);
  sweep_.erase(at);
  return next;
}

std::optional<TrialRequest> SoakStrategy::Next(const model::SoakSetup* running) {
  // A user sees the first outage as a whole early; the tipping points of others wait until every fault had its first
  // turn.
  const bool has_whole =
      std::ranges::any_of(outages_, [](const Outage& outage) { return outage.state == Outage::State::kConfirmed; });
  const bool early = has_whole && !sweep_.empty() && sweep_.front().round == 0;
  const bool first_turns = !sweep_.empty() && sweep_.front().round == 0 && sweep_.front().turn == 0;
  std::optional<TrialRequest> next = NextOf(Outage::State::kConfirming, first_turns);
  if (!next && !early) next = NextOf(Outage::State::kTipping);
  if (!next) next = NextOfSweep(running);
  pending_ += next ? 1 : 0;
  return next;
}

bool SoakStrategy::HasTurn(const model::SoakSetup& setup) const {
  return std::ranges::any_of(
      sweep_, [&](const Planned& one) { return one.round == 0 && one.turn == 0 && one.request.setup == setup; });
}

std::map<model::SoakSetup, size_t> SoakStrategy::LeftBySetup() const {
  std::map<model::SoakSetup, size_t> left;
  for (const Planned& one : sweep_) ++left[one.request.setup];
  return left;
}

void SoakStrategy::DropLonger(const model::SoakSetup& setup, const Trigger& trigger) {
  std::erase_if(sweep_, [&](const Planned& one) {
    return one.request.setup == setup && SameTrigger(one.request.trigger, trigger);
  });
}

void SoakStrategy::Postpone(const model::SoakSetup& setup) {
  for (Planned& one : sweep_)
    if (one.request.setup == setup) one.round += kLastRound;
  std::ranges::stable_sort(sweep_, {}, &Planned::Place);
}

// Its load is too much for it: nothing that is found there means anything.
void SoakStrategy::Abandon(const model::SoakSetup& setup) {
  std::erase_if(sweep_, [&](const Planned& one) { return one.request.setup == setup; });
  reached_.erase(setup);
  for (Outage& outage : outages_)
    if (outage.setup == setup) outage.state = Outage::State::kRefuted;
}

void SoakStrategy::Refute(Outage& outage) {
  outage.state = Outage::State::kRefuted;
  if (outage.without > 0) return;
  Outage next{.setup = outage.setup, .trigger = outage.trigger, .persists = outage.persists, .others = outage.others};
  const auto other = std::ranges::find_if(next.others, &Trigger::IsFromOutside);
  const bool may_lengthen = outage.lengthened < kLengthenedMax && outage.trigger.length_ns > 0;
  if (other != next.others.end() && (outage.with == 0 || !may_lengthen)) {
    // This trigger may only have been there when the system tipped over.
    next.trigger = Surely(*other);
    next.others.erase(other);
  } else if (may_lengthen) {
    // Near the tipping point chance decides: a longer trigger tells.
    next.trigger.length_ns *= kSurely;
    next.lengthened = outage.lengthened + 1;
  } else {
    return;
  }
  outages_.push_back(std::move(next));
}

bool SoakStrategy::IsDamage(const model::Trial& trial) const {
  return LacksFeedback(trials_, trial) && !NextStall(trials_, trial, reached_.at(trial.setup));
}

// After a stall, which may have been the last that a confirmation waited for.
void SoakStrategy::RefuteDamage() {
  for (size_t i = 0; i < outages_.size(); ++i) {  // Refute() appends.
    Outage& outage = outages_[i];
    if (outage.state != Outage::State::kConfirming || outage.with == 0 || !IsDamage(trials_[outage.first_fresh]))
      continue;
    outage.lengthened = kLengthenedMax;
    Refute(outage);
  }
}

void SoakStrategy::LearnFresh(Outage& outage, bool control, const model::Trial& trial) {
  const bool damaged = trial.outcome == Outcome::kDown || IsDamage(trial);
  if (!control) {
    if (outage.with_of++ == 0) outage.first_fresh = trials_.size() - 1;
    outage.with += trial.outcome == Outcome::kStayed && !damaged ? 1 : 0;
  } else {
    ++outage.without_of;
    outage.without += FailsToo(trial, outage.persists) ? 1 : 0;
    if (FailsByItself(trials_, outage.setup)) Abandon(outage.setup);
  }
  if (outage.state != Outage::State::kConfirming) return;
  if (damaged) outage.lengthened = kLengthenedMax;  // A longer trigger does no less damage.
  if (outage.with < outage.with_of || outage.without > 0) return Refute(outage);
  if (outage.with < kFresh || outage.without_of < kFresh) return;
  const bool has_length = outage.trigger.length_ns > 0;
  outage.state = has_length ? Outage::State::kTipping : Outage::State::kConfirmed;
  for (int i = 0; i < outage.with && has_length; ++i) outage.tipping.Add(outage.trigger.length_ns, true);
}

void SoakStrategy::LearnStay(const model::Trial& trial) {
  DropLonger(trial.setup, trial.trigger);
  if (IsDamage(trial)) return;
  for (Outage& outage : outages_) {
    if (outage.setup != trial.setup || outage.state == Outage::State::kRefuted ||
        !SameCascade(outage.persists, trial.persists))
      continue;
    if (std::ranges::none_of(outage.others, [&](const Trigger& other) { return SameTrigger(other, trial.trigger); }) &&
        !SameTrigger(outage.trigger, trial.trigger))
      outage.others.push_back(trial.trigger);
    if (outage.others.size() == kFragile) Postpone(trial.setup);
    return;
  }
  if (!trial.trigger.IsFromOutside()) return;
  outages_.push_back({.setup = trial.setup, .trigger = Surely(trial.trigger), .persists = trial.persists});
}

// A trigger that raised an error which no other one has raised came close to something: its next length follows at once.
void SoakStrategy::LearnRecovery(const model::Trial& trial) {
  bool first = false;
  for (const Fault& fault : trial.rose)
    if (model::IsError(fault.kind))
      first |= SameTrigger(raised_.try_emplace({trial.setup, fault}, trial.trigger).first->second, trial.trigger);
  const auto longer = std::ranges::find_if(sweep_, [&](const Planned& one) {
    return one.request.setup == trial.setup && SameTrigger(one.request.trigger, trial.trigger);
  });
  if (!first || longer == sweep_.end() || longer->round >= kLastRound) return;
  std::tie(longer->round, longer->turn, longer->order) = sweep_.front().Place();
  std::rotate(sweep_.begin(), longer, longer + 1);
}

void SoakStrategy::LearnTipping(Outage& outage, const model::Trial& trial) {
  outage.tipping_asked = false;
  if (trial.outcome == Outcome::kStayed || trial.outcome == Outcome::kRecovered)
    outage.tipping.Add(trial.trigger.length_ns, trial.outcome == Outcome::kStayed);
  else
    outage.state = Outage::State::kConfirmed;  // What is known of the tipping point has to do.
}

void SoakStrategy::Learn(const TrialRequest& request, const model::Trial& trial) {
  --pending_;
  trials_.push_back(trial);
  if (!reached_.contains(trial.setup)) return;
  if (request.outage >= 0) {
    Outage& outage = outages_[static_cast<size_t>(request.outage)];
    if (request.fresh)
      LearnFresh(outage, request.control, trial);
    else
      LearnTipping(outage, trial);
    return;
  }
  RefuteDamage();
  if (trial.outcome == Outcome::kStayed) LearnStay(trial);
  if (trial.outcome == Outcome::kRecovered && trial.trigger.fault) LearnRecovery(trial);
  if (trial.outcome == Outcome::kNotMade || (trial.outcome == Outcome::kRecovered && !trial.trigger.event.empty()))
    DropLonger(trial.setup, trial.trigger);
}

}  // namespace csnake::campaign
