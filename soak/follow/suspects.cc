#include "soak/follow/suspects.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <tuple>

#include "model/code/knock_out.h"
#include "soak/follow/calls.h"
#include "soak/judge/signs.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Fault;
using model::Trial;

bool HasSetting(const model::Catalogue& catalogue, const model::Formula& formula) {
  if (formula.op == model::Op::kTerm) return formula.stable && catalogue.IsStable(formula.name);
  return std::ranges::any_of(formula.arguments, [&](const auto& part) { return HasSetting(catalogue, part); });
}

// Whether its condition compares with a value that is fixed when the program starts.
bool HasSetting(const model::Catalogue& catalogue, const model::Site& site) {
  const model::Function* function = catalogue.Find(site.function);
  if (function == nullptr) return false;
  const auto branch =
      std::ranges::find(function->branches, site.guard >= 0 ? site.guard : site.branch, &model::Branch::number);
  return branch != function->branches.end() && HasSetting(catalogue, branch->condition);
}

// Of a suspect that keeps firing.
Rank RankOf(const Fault& fault, const model::Role& role, const Trial& trial, bool is_failure) {
  const bool reversed = IsReversed(trial, fault);
  const bool known = reversed || !model::HasOutcomes(fault.kind);
  // Either outcome of a limit may be the one that matters: "full", or "there are attempts left".
  if (ChecksLimit(role) && (is_failure || reversed)) return known ? Rank::kLimit : Rank::kInNewCode;
  if (ChecksTime(role) && is_failure) return known ? Rank::kTimeOut : Rank::kInNewCode;
  return is_failure || reversed ? Rank::kError : Rank::kOther;
}

// Without a condition that only paces, the system is faster, which prevents any outage and explains none.
bool IsSuspect(const model::Site& site) {
  return model::CanBeKnockedOut(site) &&
         (site.role.reaction != model::Reaction::kWaits || site.role.checks == model::Checks::kWait);
}

// In the order in which they arose: a cause comes before its effects.
std::vector<Suspect> Arisen(const model::Catalogue& catalogue, const Series& series) {
  const std::vector<Fault> persists = InMost(series.stayed, &Trial::persists);
  const std::vector<Fault> failures = InMost(series.stayed, &Trial::failures);
  std::vector<Fault> arose = InMost(series.stayed, &Trial::rose);
  arose.insert(arose.end(), persists.begin(), persists.end());
  // A control may have a time-out once that keeps firing in the outage.
  std::set<Fault> left_out;
  for (const Fault& fault : InMost(series.controls, &Trial::rose))
    if (std::ranges::count(failures, fault) == 0) left_out.insert(fault);
  const Background background = BackgroundOf(series.controls);
  for (const Fault& fault : background.failures)
    if (background.Explains(fault, HighestRate(series.stayed, fault))) left_out.insert(fault);
  std::vector<Suspect> suspects;
  for (const Fault& fault : arose) {
    const model::Site* site = catalogue.Find(fault.site);
    if (IsWork(fault) || site == nullptr || !IsSuspect(*site) || !left_out.insert(fault).second) continue;
    const Rank rank = RankOf(fault, site->role, *series.stayed.front(), std::ranges::count(failures, fault) > 0);
    const bool keeps_firing = std::ranges::count(persists, fault) > 0;
    if (keeps_firing || IsExplicit(fault, site->role))
      suspects.push_back({.fault = fault, .rank = keeps_firing ? rank : Rank::kEnded, .site = site});
  }
  return suspects;
}

// A timer that is checked in several places fires only at the first. Its other checks take over when that check is disabled.
void AddCopies(std::vector<Suspect>& suspects) {
  for (const Suspect& fires : std::vector(suspects))
    for (const Suspect& asked : std::vector(suspects)) {
      if (fires.rank > Rank::kInNewCode || fires.site == asked.site || !AreCopies(*fires.site, *asked.site)) continue;
      const Fault copy{asked.fault.site, asked.fault.kind, fires.fault.value};
      const auto known = std::ranges::find(suspects, copy, &Suspect::fault);
      if (known == suspects.end())
        suspects.push_back({copy, fires.rank, asked.site});
      else if (known->rank == Rank::kEnded)
        known->rank = fires.rank;
    }
}

// Where a healthy system never asks a timer, both of its answers are new. The far commoner one means "not yet", and so
// does the return that it leads to. Their ablation would fire the time-out, and spoil any group that has them.
bool MeansNotYet(const Suspect& one, std::span<const Suspect> all, const Trials& stayed) {
  return one.rank <= Rank::kInNewCode && ChecksTime(one.site->role) && !IsReversed(*stayed.front(), one.fault) &&
         std::ranges::any_of(all, [&](const Suspect& fires) {
           return fires.rank == Rank::kInNewCode && ChecksTime(fires.site->role) &&
                  fires.site->function == one.site->function &&
                  std::ranges::count(all, fires.site, &Suspect::site) > 1 &&
                  kLacks * HighestRate(stayed, fires.fault) < HighestRate(stayed, one.fault);
         });
}

}  // namespace

bool AreCopies(const model::Site& one, const model::Site& other) {
  return ChecksTime(one.role) && model::HasOutcomes(one.kind) && one.kind == other.kind && !one.text.empty() &&
         one.text == other.text;
}

bool IsReversed(const Trial& trial, const Fault& fault) {
  const auto rate = std::ranges::find(trial.rates, fault, &model::Rate::fault);
  return rate != trial.rates.end() && rate->reversed;
}

std::vector<Suspect> SuspectsOf(const model::Catalogue& catalogue, const Series& series) {
  const std::vector<Suspect> all = Arisen(catalogue, series);
  const Calls calls(catalogue, series.stayed.front()->rates);
  std::vector<Suspect> suspects;
  std::map<Fault, std::tuple<Rank, bool, bool>> places;
  for (Suspect one : all) {
    if (MeansNotYet(one, all, series.stayed)) one.rank = Rank::kOther;
    const auto any = [&](const auto& test) {
      return std::ranges::any_of(all,
                                 [&](const Suspect& other) { return other.rank == one.rank && test(*other.site); });
    };
    const model::Site& site = *one.site;
    // `if (!Wait(deadline)) return kTimedOut;` has two sites, and one ablation will do.
    if (site.kind == model::Kind::kNegation && any([&](const model::Site& other) {
          return !model::HasOutcomes(other.kind) && other.function == site.function && other.line == site.line;
        }))
      continue;
    const bool passes_on = site.role.checks == model::Checks::kWait &&
                           any([&](const model::Site& other) { return calls.Leads(site.function, other.function); });
    places[one.fault] = {one.rank, passes_on, !HasSetting(catalogue, site)};
    suspects.push_back(one);
  }
  std::ranges::stable_sort(suspects, {}, [&](const Suspect& one) { return places.at(one.fault); });
  AddCopies(suspects);
  std::ranges::stable_sort(suspects, {}, &Suspect::rank);
  return suspects;
}

bool HasUntouchable(const model::Catalogue& catalogue, const Series& series) {
  return std::ranges::any_of(InMost(series.stayed, &Trial::failures), [&](const Fault& fault) {
    const model::Site* site = catalogue.Find(fault.site);
    return site != nullptr && !IsSuspect(*site) && (fault.kind == model::Kind::kLibraryError || ChecksTime(site->role));
  });
}

}  // namespace csnake::soak
