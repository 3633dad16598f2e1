#include "soak/follow/ablations.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "soak/evidence/vote.h"
#include "soak/follow/suspects.h"
#include "soak/invariant.h"

namespace csnake::soak {
namespace {

using model::Fault;
using model::Trial;

enum class Standing : uint8_t {
  kUntried,
  kPromising,  // Alone it has prevented the outage, and not yet often enough.
  kNecessary,
  kCleared,
  kSilent,  // Its ablation crashed the system or changed nothing, which says nothing.
};

struct Tried : Suspect {
  Standing state = Standing::kUntried;
  int prevented = 0;
  int stayed = 0;
};

class Searching {
 public:
  Searching(const model::Catalogue& catalogue, const Series& series, const Trials& trials, model::Clock clock)
      : plan_{series.stayed.front()->setup, series.stayed.front()->trigger, model::TrialRole::kKnockOut, {}, 0, clock},
        needed_(plan_.setup.condition.IsNone() ? kFresh : kFewFresh),
        trials_(trials),
        has_untouchable_(HasUntouchable(catalogue, series)),
        background_(BackgroundOf(trials)),
        outage_(SignatureOf(series.stayed, background_)) {
    for (const Suspect& suspect : SuspectsOf(catalogue, series)) suspects_.push_back({suspect});
    for (const Trial* trial : trials)
      if (trial->trigger == plan_.trigger) Count(*trial);
    repeats_ = RepeatsAgainstChance();
    // Where most instances recover anyway, a few recoveries would name almost any suspect.
    if (MostRecovered(series)) needed_ = std::max(needed_, repeats_);
    for (Tried& suspect : suspects_) suspect.state = StandingOf(suspect);
  }

  Search Run(std::span<const Fault> amplifiers) {
    Search search{.trials = made_};
    for (const Tried& suspect : suspects_)
      if (suspect.state == Standing::kNecessary)
        search.prevented_by.push_back(
            {suspect.fault, suspect.stayed, suspect.stayed + suspect.prevented, suspect.rank != Rank::kEnded});
    // Amplifiers are ablated first and in their order. A line that is found later must not change the finding's id.
    std::ranges::stable_sort(search.prevented_by, {},
                             [&](const model::Prevention& line) { return std::ranges::find(amplifiers, line.fault); });
    search.nothing_sustains = !has_untouchable_ && std::ranges::all_of(suspects_, [](const Tried& suspect) {
      return suspect.rank == Rank::kEnded || suspect.state == Standing::kCleared ||
             (suspect.rank == Rank::kOther && suspect.state == Standing::kSilent);
    });
    AskAmplifiersAndRepeats(amplifiers, search);
    KeepJointLines(search);
    for (const Rank rank : {Rank::kTimeOut, Rank::kLimit, Rank::kInNewCode, Rank::kError, Rank::kOther, Rank::kEnded}) {
      // What has ended matters only to tell damage from an outage without an explanation.
      if (rank == Rank::kEnded && !search.nothing_sustains) break;
      for (const Tried& suspect : suspects_)
        if (suspect.rank == rank && suspect.state == Standing::kPromising)
          Ask({suspect.fault}, std::max(1, needed_ - suspect.prevented), search);
      if (!search.missing.empty() || !search.prevented_by.empty() || Narrow(search)) break;
      if (made_ >= kAblationsMax) continue;
      search.is_hopeful =
          AskCopiesAtOnce(search) || (rank == Rank::kTimeOut && results_.size() < kAlone) || AskAllAtOnce(search);
      if (search.missing.empty()) AskUntried(rank, search);
      if (!search.missing.empty()) break;
    }
    return search;
  }

 private:
  // Yes: the outage was prevented.
  void Count(const Trial& trial) {
    const bool has_changed = !trial.knocked_out.empty() && trial.caveat != model::Caveat::kIdleAblation;
    if (!has_changed && trial.health) ++(trial.health->back ? untouched_.yes : untouched_.no);
    if (trial.role != plan_.role) return;
    Votes& votes = results_[trial.knocked_out];
    const Match match = Compare(outage_, trial, background_);
    ++(match == Match::kGone ? votes.yes : match == Match::kSame ? votes.no : votes.unknown);
    ++made_;
  }

  // Near the edge or in a race a collapse often fails to come, and among many suspects one then seems to prevent it. Ablations that
  // were of no use tell how often, together with the trials without one.
  int RepeatsAgainstChance() const {
    Votes chance = untouched_;
    for (const auto& [group, votes] : results_)
      if (votes.no >= votes.yes || votes.no >= kFewFresh) chance.yes += votes.yes, chance.no += votes.no;
    if (!outage_.loss || (plan_.setup.condition.IsNone() ? untouched_ : chance).yes == 0) return 0;
    const double share = (chance.yes + 1.0) / (chance.yes + chance.no + 2.0);
    return static_cast<int>(std::min<double>(kRecoveries, std::ceil(std::log(kByChance) / std::log(share))));
  }

  bool LacksRepeats(const Votes& votes) const { return votes.yes < repeats_ && votes.unknown < Votes::kUnknownMax; }

  // A line that has never failed counts while its further repeats are made, so that the finding keeps its id.
  Votes::Result ResultOf(const Votes& votes) const {
    return votes.By({votes.no > 0 ? std::max(kFresh, repeats_ + kFewFresh) : needed_, kFewFresh});
  }

  Standing StandingOf(Tried& suspect) const {
    if (const auto alone = results_.find({suspect.fault}); alone != results_.end()) {
      const Votes& votes = alone->second;
      const Votes::Result result = ResultOf(votes);
      suspect.prevented = votes.yes;
      suspect.stayed = votes.no;
      if (result == Votes::Result::kYes) return Standing::kNecessary;
      if (Prevents(votes)) return Standing::kPromising;
      return votes.no > 0 ? Standing::kCleared : Standing::kSilent;
    }
    const bool cleared = std::ranges::any_of(results_, [&](const auto& group) {
      return group.second.no > 0 && std::ranges::count(group.first, suspect.fault) > 0 && IsOfOneRank(group.first);
    });
    return cleared ? Standing::kCleared : Standing::kUntried;
  }

  // In their order.
  std::vector<const Tried*> SuspectsIn(const std::vector<Fault>& group) const {
    std::vector<const Tried*> some;
    for (const Tried& suspect : suspects_)
      if (std::ranges::count(group, suspect.fault) > 0) some.push_back(&suspect);
    return some;
  }

  bool IsOfOneRank(const std::vector<Fault>& group) const {
    const std::vector<const Tried*> some = SuspectsIn(group);
    return std::ranges::all_of(some, [&](const Tried* one) { return one->rank == some.front()->rank; });
  }

  // A timer that is checked in several places fires at the next place when one check is disabled. False: none is left to try.
  bool AskCopiesAtOnce(Search& search) const {
    for (const Tried& first : suspects_) {
      std::vector<Fault> copies;
      for (const Tried& one : suspects_)
        if (one.rank <= Rank::kInNewCode && AreCopies(*one.site, *first.site) && one.fault.value == first.fault.value)
          copies.push_back(one.fault);
      std::ranges::sort(copies);
      if (copies.size() < 2 || results_.contains(copies)) continue;
      Ask(std::move(copies), 1, search);
      return true;
    }
    return false;
  }

  // Retries at several layers each sustain an outage, so no single ablation ends it. False: none is left to try.
  bool AskAllAtOnce(Search& search) const {
    std::vector<Fault> all;
    for (const Tried& one : suspects_)
      if (one.rank <= Rank::kInNewCode && one.state != Standing::kSilent && all.size() < kJointMax &&
          std::ranges::count(all, one.fault.site, &Fault::site) == 0)
        all.push_back(one.fault);
    const auto has_all = [&](const auto& one) { return SuspectsIn(one.first).size() >= all.size(); };
    if (all.empty() || std::ranges::any_of(results_, has_all)) return false;
    Ask(std::move(all), 1, search);
    return true;
  }

  // Whether this group, or a group of `whole` that holds it, has been tried and did not prevent the outage.
  bool HasFailed(std::vector<Fault> group, const std::vector<Fault>& whole) const {
    std::ranges::sort(group);
    return std::ranges::any_of(results_, [&](const auto& other) {
      const auto& [faults, votes] = other;
      const bool is_part = group.size() > 1 && votes.no > 0 && std::ranges::includes(faults, group) &&
                           !std::ranges::includes(faults, whole);
      return (faults == group || is_part) && !Prevents(votes);
    });
  }

  bool Prevents(const Votes& votes) const {
    const Votes::Result result = ResultOf(votes);
    return result == Votes::Result::kYes || (result == Votes::Result::kOpen && votes.yes > 0);
  }

  // Leaves out ever smaller parts of the smallest group that has prevented the outage, the least likely first. What is left
  // is necessary together. Returns whether there is such a group.
  bool Narrow(Search& search) const {
    const std::pair<const std::vector<Fault>, Votes>* smallest = nullptr;
    for (const auto& one : results_)
      if (one.first.size() > 1 && Prevents(one.second) && SuspectsIn(one.first).size() == one.first.size() &&
          (smallest == nullptr || one.first.size() < smallest->first.size()))
        smallest = &one;
    if (smallest == nullptr) return false;
    search.is_hopeful = 2 * made_ < kAblationsMax;
    const auto& [whole, votes] = *smallest;
    const std::vector<const Tried*> members = SuspectsIn(whole);
    for (size_t part = (members.size() + 1) / 2;; part = (part + 1) / 2) {
      for (size_t end = members.size(); end > 0; end -= std::min(end, part)) {
        std::vector<Fault> rest;
        for (size_t i = 0; i < members.size(); ++i)
          if (i >= end || i + part < end) rest.push_back(members[i]->fault);
        if (HasFailed(rest, whole)) continue;
        Ask(std::move(rest), 1, search);
        return true;
      }
      if (part == 1) break;
    }
    search.is_hopeful = true;  // However long the way was, only its repeat is left.
    if (ResultOf(votes) == Votes::Result::kOpen) Ask(whole, std::max(1, needed_ - votes.yes), search);
    for (const Tried* one : search.missing.empty() ? members : std::vector<const Tried*>())
      search.prevented_by.push_back({one->fault, votes.no, votes.no + votes.yes, one->rank != Rank::kEnded, true});
    if (search.missing.empty() && LacksRepeats(votes)) Ask(whole, 1, search);
    return true;
  }

  // A line that is enough alone may be found after others that are enough together, and a baseline may have those.
  void KeepJointLines(Search& search) const {
    std::vector<model::Prevention>& lines = search.prevented_by;
    Search joint;
    if (!lines.empty() && Narrow(joint) &&
        std::ranges::find_first_of(lines, joint.prevented_by, {}, &model::Prevention::fault,
                                   &model::Prevention::fault) == lines.end())
      lines.insert(lines.end(), joint.prevented_by.begin(), joint.prevented_by.end());
  }

  void AskAmplifiersAndRepeats(std::span<const Fault> amplifiers, Search& search) const {
    for (const model::Prevention& line : search.prevented_by)
      if (LacksRepeats(results_.at({line.fault}))) Ask({line.fault}, 1, search);
    for (const Fault& amplifier : amplifiers)
      if (const auto one = std::ranges::find(suspects_, amplifier, &Tried::fault);
          search.prevented_by.empty() && one != suspects_.end() && one->state < Standing::kNecessary)
        Ask({amplifier}, 1, search);
  }

  void Ask(std::vector<Fault> group, int number, Search& search) const {
    model::TrialPlan plan = plan_;
    std::ranges::sort(group);
    plan.knocked_out = std::move(group);
    AddPlans(std::move(plan), number, trials_, search.missing);
  }

  // The smallest group with this suspect that said nothing; null when there is none.
  const std::vector<Fault>* GroupOf(const Fault& fault) const {
    const std::vector<Fault>* smallest = nullptr;
    for (const auto& [group, results] : results_)
      if (std::ranges::count(group, fault) > 0 && IsOfOneRank(group) &&
          (smallest == nullptr || group.size() < smallest->size()))
        smallest = &group;
    return smallest;
  }

  // Takes up to `most` untried suspects that have been in the same group as the first. A site has one ablation.
  std::vector<Fault> Take(std::vector<Fault>& untried, size_t most) const {
    const std::vector<Fault>* before = GroupOf(untried.front());
    std::vector<Fault> group;
    std::erase_if(untried, [&](const Fault& fault) {
      const bool takes =
          group.size() < most && GroupOf(fault) == before && std::ranges::count(group, fault.site, &Fault::site) == 0;
      if (takes) group.push_back(fault);
      return takes;
    });
    return group;
  }

  // Two trials at a time: more would seldom be needed.
  void AskUntried(Rank rank, Search& search) const {
    std::vector<Fault> untried;
    size_t alone = 0;
    for (const Tried& suspect : suspects_) {
      if (suspect.rank == rank && suspect.state == Standing::kUntried) untried.push_back(suspect.fault);
      if (suspect.rank == rank && results_.contains({suspect.fault})) ++alone;
    }
    for (int trials = 0; trials < kFewFresh && !untried.empty(); ++trials) {
      const std::vector<Fault>* before = GroupOf(untried.front());
      const size_t half = ((before != nullptr ? before->size() : untried.size()) + 1) / 2;
      Ask(Take(untried,
               (rank <= Rank::kLimit || rank == Rank::kEnded) && alone++ < kAlone ? 1 : std::min(half, kGroup)),
          1, search);
    }
  }

  model::TrialPlan plan_;
  int needed_;  // Times that a suspect has to prevent the outage.
  const Trials& trials_;
  std::vector<Tried> suspects_;
  bool has_untouchable_;
  Background background_;
  Signature outage_;
  Votes untouched_;  // Trials without an ablation, or with one that changed nothing.
  int repeats_ = 0;  // Times that a line has to prevent it in the end; 0: no system has recovered by chance.
  std::map<std::vector<Fault>, Votes> results_;  // By what was ablated.
  int made_ = 0;
};

}  // namespace

Search Ablate(const model::Catalogue& catalogue, const Series& series, const Trials& trials,
              std::span<const Fault> amplifiers, model::Clock clock) {
  Invariant(!series.stayed.empty(), "only an outage with repeats is ablated");
  return Searching(catalogue, series, trials, clock).Run(amplifiers);
}

}  // namespace csnake::soak
