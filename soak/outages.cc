#include "soak/outages.h"

#include <algorithm>
#include <optional>
#include <ranges>
#include <set>
#include <tuple>
#include <utility>

#include "soak/levels.h"

namespace csnake::soak {
namespace {

using model::Fault;
using model::Outcome;
using model::Trial;
using model::TrialRole;
using model::Trigger;

constexpr int kSeriesMax = 3;   // Lengths at which one trigger is tried in fresh systems.
constexpr int kRefutedMax = 2;  // Triggers of one outage that are refuted, before the others are taken to be so too.
// Damage fails no gate by itself, so one fresh system has to do. It shows whether the system was only slow.
constexpr Rule kDamageRule{.stays = 1, .recoveries = 1, .controls = 1, .lost_stays = true};

// A search meets many outages, and none fails a gate by itself. A sweep and knock-outs under the same condition add to this.
constexpr Rule kConditionalRule{.stays = kFewFresh, .recoveries = 1, .controls = 1, .excused = 0};

std::string FirstLine(const std::string& text) { return text.substr(0, text.find('\n')); }

State StateOf(Answer answer) {
  if (answer == Answer::kOpen) return State::kUnconfirmed;
  if (answer == Answer::kConfirmed) return State::kConfirmed;
  return answer == Answer::kUnclear ? State::kUnclear : State::kRefuted;  // A lost process is a candidate of its own.
}

// Under a condition, a system may take long to catch up, and shows harmless failures meanwhile. So an outage that leaves
// health as it is needs a line that keeps it going.
bool NeedsLine(const Series& series) {
  return std::ranges::all_of(series.stayed, [](const Trial* one) {
    return !one->setup.condition.IsNone() && one->health && one->health->back;
  });
}

class Finder {
 public:
  Finder(const model::Catalogue& catalogue, const Trials& trials, const Leads& leads)
      : catalogue_(catalogue), trials_(trials), leads_(leads), ordinary_(OrdinaryFailures(trials)) {}

  std::vector<Outage> Run() const {
    std::vector<Outage> outages;
    for (Trials& seen : Candidates()) {
      const bool own = HasSeries(seen.front()->trigger) || seen.front()->outcome == Outcome::kDown;
      Outage* same = own ? nullptr : Same(seen, outages);
      if (same != nullptr)
        same->others.push_back(seen.front());
      else
        Add(Follow(std::move(seen)), outages);
    }
    return outages;
  }

 private:
  bool HasSeries(const Trigger& trigger) const {
    return std::ranges::any_of(trials_, [&](const Trial* one) {
      return one->role == TrialRole::kConfirm && SameTrigger(one->trigger, trigger);
    });
  }

  // The trials that did not come back, by trigger, the shortest first. Lost processes are a candidate of their own: a
  // long stall may kill what a short one only overloads. Triggers that have fresh systems come first.
  std::vector<Trials> Candidates() const {
    std::vector<Trials> all;
    for (const Trial* trial : trials_) {
      const bool lost = trial->outcome == Outcome::kDown;
      const bool open = trial->outcome == Outcome::kUndecided && trial->role == TrialRole::kSweep && !trial->earlier &&
                        trial->trigger.IsFromOutside();
      if (trial->trigger.IsNothing() || trial->role == TrialRole::kKnockOut ||
          !(lost || open || Stays(*trial, ordinary_)))
        continue;
      const auto same = std::ranges::find_if(all, [&](const Trials& seen) {
        return SameTrigger(seen.front()->trigger, trial->trigger) && (seen.front()->outcome == Outcome::kDown) == lost;
      });
      (same == all.end() ? all.emplace_back() : *same).push_back(trial);
    }
    std::ranges::stable_sort(all, {}, [&](const Trials& seen) {
      return std::pair(!seen.front()->trigger.IsFromOutside(), !HasSeries(seen.front()->trigger));
    });
    for (Trials& seen : all)
      std::ranges::stable_sort(seen, {}, [](const Trial* one) { return one->trigger.length_ns; });
    return all;
  }

  bool AreAlike(const Trial& a, const Trial& b) const {
    return a.outcome == b.outcome && HasExtraWork(a) == HasExtraWork(b) &&
           SameOutage(FailuresOf(a, ordinary_), FailuresOf(b, ordinary_));
  }

  // A further failure may be that of a cascade, which must not pass for what fails no gate.
  bool HasNoMore(const Trial& trial, const Outage& outage) const {
    return std::ranges::all_of(FailuresOf(trial, ordinary_), [&](const Fault& fault) {
      return std::ranges::any_of(outage.seen,
                                 [&](const Trial* one) { return std::ranges::count(one->rose, fault) > 0; });
    });
  }

  Outage* Same(const Trials& seen, std::vector<Outage>& outages) const {
    int refuted = 0;
    for (Outage& outage : outages)
      if (std::ranges::any_of(outage.seen, [&](const Trial* one) { return AreAlike(*one, *seen.front()); }) &&
          (outage.state != State::kDamage || HasNoMore(*seen.front(), outage)) &&
          (outage.state != State::kRefuted || (HasNoMore(*seen.front(), outage) && ++refuted == kRefutedMax)))
        return &outage;
    return nullptr;
  }

  // Confirmed outages are one when they have the same line to repair, or the same failures while one has no such line.
  void Add(Outage outage, std::vector<Outage>& outages) const {
    const auto same = std::ranges::find_if(outages, [&](const Outage& other) {
      if (outage.state != State::kConfirmed || other.state != State::kConfirmed) return false;
      return HaveSameLine(outage, other)
          .value_or(outage.search.prevented_by.empty() &&
                    AreAlike(*outage.series.stayed.front(), *other.series.stayed.front()));
    });
    if (same == outages.end())
      outages.push_back(std::move(outage));
    else
      same->others.push_back(outage.seen.front());
  }

  Outage Follow(Trials seen) const {
    Outage outage{.trigger = seen.front()->trigger, .seen = std::move(seen)};
    if (outage.seen.front()->outcome == Outcome::kDown) {
      Damaged(FirstLine(outage.seen.front()->note), outage);
    } else if (!outage.trigger.IsFromOutside()) {
      outage.state = State::kDamage;
      outage.why = "it stays down, but only after a forced internal error, which may be an impossible state";
    } else if (std::ranges::none_of(outage.seen, [](const Trial* one) { return HasExtraWork(*one); })) {
      if (HasSeries(outage.trigger) || !AskShorter(outage))
        Damaged(FirstLine(outage.seen.front()->note) + ", and no loop has more to do than before", outage);
    } else if (HasSeries(outage.trigger) || !AskShorter(outage)) {
      ConfirmAtSomeLength(outage);
    }
    if (outage.state == State::kConfirmed) Explain(outage);
    return outage;
  }

  void Damaged(std::string why, Outage& outage) const {
    outage.series = Confirm(outage.seen.front()->setup, outage.trigger, trials_, kDamageRule);
    outage.missing = outage.series.missing;
    outage.why = std::move(why);
    outage.state = State::kDamage;
    const Series& series = outage.series;
    if (series.answer == Answer::kConfirmed) return;
    // A lost process is never excused by a system that keeps it. Anything else may have come with the system's age.
    if (series.failed_controls == 0 && (outage.seen.front()->outcome == Outcome::kDown || !series.stayed.empty()))
      return;
    outage.state = StateOf(series.answer);
    outage.why = series.why;
  }

  // Each second of a trigger costs a confirmation minutes, so the shorter lengths that fire its time-outs come first.
  // Under a condition the length is that of a time-out already.
  bool AskShorter(Outage& outage) const {
    if (!outage.seen.front()->setup.condition.IsNone()) return false;
    for (const int64_t length_ns : ShorterLengths(*outage.seen.back(), true) | std::views::reverse) {
      const Trigger shorter = WithLength(outage.trigger, length_ns);
      if (length_ns >= outage.trigger.length_ns) break;
      if (std::ranges::any_of(trials_, [&](const Trial* one) { return one->trigger == shorter; })) continue;
      outage.missing.push_back({outage.seen.front()->setup, shorter});
      return true;
    }
    return false;
  }

  std::set<int64_t> LengthsTried(const Trigger& trigger) const {
    std::set<int64_t> lengths;
    for (const Trial* trial : trials_)
      if (trial->role == TrialRole::kConfirm && SameTrigger(trial->trigger, trigger))
        lengths.insert(trial->trigger.length_ns);
    return lengths;
  }

  void ConfirmAsItIs(Outage& outage) const {
    const model::SoakSetup& setup = outage.seen.front()->setup;
    outage.series = Confirm(setup, outage.trigger, trials_, {});
    outage.further.clear();
    if (setup.condition.IsNone() || outage.series.answer != Answer::kOpen) return;
    outage.further = std::move(outage.series.missing);
    Rule rule = kConditionalRule;
    rule.at_once = outage.seen.front()->outcome == Outcome::kStayed;
    outage.series = Confirm(setup, outage.trigger, trials_, rule);
  }

  // Near the tipping point chance decides, so a short trigger is doubled at first, and any after a refutation. One of
  // the sweep's greatest length is doubled only if a fresh system has stayed down.
  void ConfirmAtSomeLength(Outage& outage) const {
    const auto at = [&](int64_t length_ns) {
      outage.trigger.length_ns = length_ns;
      ConfirmAsItIs(outage);
      return outage.series.answer;
    };
    const int64_t shortest_ns = outage.trigger.length_ns;
    std::set<int64_t> lengths = LengthsTried(outage.trigger);
    std::erase_if(lengths,
                  [&](int64_t length_ns) { return at(length_ns) == Answer::kLost && length_ns > shortest_ns; });
    const bool doubles = shortest_ns < kStallNs[1] && !LengthsTried(outage.trigger).contains(2 * shortest_ns);
    if (lengths.empty()) lengths.insert(doubles ? 2 * shortest_ns : shortest_ns);
    // A confirmed series comes first, then an open one, then the longest.
    const auto merit = [&](int64_t length_ns) {
      const Answer answer = at(length_ns);
      return std::tuple(answer == Answer::kConfirmed, answer == Answer::kOpen, length_ns);
    };
    const int64_t length_ns = std::ranges::max(lengths, {}, merit);
    // Under strain a mere backlog outlasts the watch of a short sweep, which says nothing against a longer trigger.
    const auto longer = std::ranges::find_if(outage.seen, [&](const Trial* one) {
      return one->trigger.length_ns > length_ns && !one->setup.condition.IsNone();
    });
    if (at(length_ns) == Answer::kRefuted && longer != outage.seen.end())
      at((*longer)->trigger.length_ns);
    else if (outage.series.answer == Answer::kRefuted && length_ns > 0 && std::cmp_less(lengths.size(), kSeriesMax) &&
             (length_ns < kStallNs[0] || !outage.series.stayed.empty()))
      at(2 * length_ns);
    outage.state = StateOf(outage.series.answer);
    outage.missing = outage.series.missing;
    outage.why = outage.series.why;
  }

  void Explain(Outage& outage) const {
    const auto works = std::ranges::count_if(outage.series.stayed, [](const Trial* one) { return HasExtraWork(*one); });
    if (2 * works <= std::ssize(outage.series.stayed)) {
      outage.state = State::kDamage;
      outage.why = FirstLine(outage.series.stayed.front()->note) + ", and no loop has more to do than before";
      return;
    }
    outage.search = KnockOuts(catalogue_, outage.series, trials_, leads_);
    outage.missing = outage.search.missing;
    if (outage.search.nothing_sustains && !outage.search.prevented_by.empty()) {
      outage.state = State::kDamage;
      outage.why = "nothing sustains it: all that is necessary to it happens only during the trigger or soon after";
      return;
    }
    if (!NeedsLine(outage.series) ||
        (!outage.search.prevented_by.empty() && outage.search.prevented_by.front().keeps_firing))
      return Bisect(outage);
    outage.state = outage.missing.empty() ? State::kRefuted : State::kUnconfirmed;
  }

  void Bisect(Outage& outage) const {
    bool blocked = outage.trigger.length_ns == 0;
    for (const Trial* trial : trials_) {
      if (trial->role == TrialRole::kKnockOut || !SameTrigger(trial->trigger, outage.trigger)) continue;
      // A longer trigger that is survived says nothing about the shortest that is not.
      if (trial->outcome == Outcome::kRecovered && trial->trigger.length_ns > outage.trigger.length_ns) continue;
      if (trial->outcome == Outcome::kStayed || trial->outcome == Outcome::kRecovered)
        outage.tipping.Add(trial->trigger.length_ns, Stays(*trial, ordinary_));
      else
        blocked |= trial->role == TrialRole::kBisect;  // What is known of the tipping point has to do.
    }
    if (const auto length_ns = outage.tipping.Next(); length_ns && !blocked && outage.missing.empty())
      AddPlans({outage.seen.front()->setup, WithLength(outage.trigger, *length_ns), TrialRole::kBisect}, 1, trials_,
               outage.missing);
  }

  const model::Catalogue& catalogue_;
  const Trials& trials_;
  const Leads& leads_;
  std::set<Fault> ordinary_;
};

}  // namespace

std::vector<Outage> OutagesOf(const model::Catalogue& catalogue, const Trials& trials, const Leads& leads) {
  if (FailsByItself(trials)) return {};
  return Finder(catalogue, trials, leads).Run();
}

std::optional<bool> HaveSameLine(const Outage& a, const Outage& b) {
  const auto &mine = a.search.prevented_by, &theirs = b.search.prevented_by;
  return mine.empty() || theirs.empty() ? std::nullopt : std::optional(mine.front().fault == theirs.front().fault);
}

}  // namespace csnake::soak
