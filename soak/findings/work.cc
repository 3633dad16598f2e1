#include "soak/findings/work.h"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <ranges>
#include <set>
#include <tuple>
#include <vector>

#include "model/trials/cause.h"
#include "soak/evidence/peers.h"
#include "soak/follow/calls.h"
#include "soak/judge/signs.h"
#include "soak/tuning.h"

namespace csnake::soak {
namespace {

using model::Fault;
using model::FunctionId;
using model::Rate;
using model::Trial;

// The mean over the trials that have it.
std::optional<Rate> RateIn(const Trials& trials, const Fault& fault) {
  Rate mean{fault};
  double number = 0;
  for (const Trial* trial : trials) {
    const Rate* rate = FindRate(*trial, fault);
    if (rate == nullptr) continue;
    number += 1;
    mean.per_second += (rate->per_second - mean.per_second) / number;
    mean.usual += (rate->usual - mean.usual) / number;
    mean.more_time += (rate->more_time - mean.more_time) / number;
    if (mean.callers.empty()) mean.callers = rate->callers;
  }
  return number > 0 ? std::optional(mean) : std::nullopt;
}

// Among the calls that were recorded for what persists: the shortest way from `from` to `to`, or else the longest
// from `from`, which ends where the work is handed to another thread or process.
std::vector<FunctionId> PathOf(const Calls& calls, FunctionId from, FunctionId to) {
  const auto paths = calls.PathsFrom(from);
  if (paths.contains(to)) return paths.at(to);
  return std::ranges::max_element(paths, {}, [](const auto& path) { return path.second.size(); })->second;
}

FunctionId FunctionOf(const model::Catalogue& catalogue, const Fault& fault) {
  const model::Site* site = catalogue.Find(fault.site);
  return site != nullptr ? site->function : FunctionId{};
}

// Of the loops around and inside the slowed one, that which has grown most. A cost in a dispatcher or a helper says little
// about the work that is done again. Calls are known by function, and of a caller's loops only that around the call has its time.
std::optional<Rate> NestedWork(const model::Catalogue& catalogue, const Trial& trial) {
  const Rate* slowed = RateOfSlowed(trial);
  if (slowed == nullptr) return std::nullopt;
  const Calls calls(catalogue, trial.rates);
  const FunctionId own = FunctionOf(catalogue, slowed->fault);
  std::map<FunctionId, const Rate*> busiest;
  for (const Rate& rate : trial.rates) {
    const FunctionId its = FunctionOf(catalogue, rate.fault);
    if (!IsWork(rate.fault) || rate.usual == 0 || !(calls.Leads(its, own) || calls.Leads(own, its))) continue;
    if (const Rate*& loop = busiest[its]; loop == nullptr || rate.more_time > loop->more_time) loop = &rate;
  }
  if (busiest.empty()) return std::nullopt;
  return *std::ranges::max(busiest | std::views::values, {},
                           [](const Rate* one) { return one->per_second / one->usual; });
}

bool IsBusy(const Rate& rate) { return rate.more_time >= kLacks * kLeastTime; }

// The time of a loop includes its pauses and the loops that it calls. So a client's retries and a server's loop over
// requests have more of it than the work that they wait for. Only that work moves, and the others stay near the front.
void LeadWithWorker(const model::Catalogue& catalogue, const Calls& calls, std::vector<Rate>& work) {
  std::map<Fault, FunctionId> busy;
  for (const Rate& rate : work)
    if (const model::Site* loop = catalogue.Find(rate.fault.site); loop != nullptr && !loop->paced() && IsBusy(rate))
      busy.emplace(rate.fault, loop->function);
  const auto worker = std::ranges::find_if(work, [&](const Rate& rate) {
    return busy.contains(rate.fault) && std::ranges::none_of(busy, [&](const auto& other) {
             return calls.Leads(busy.at(rate.fault), other.second);
           });
  });
  if (worker != work.end()) std::rotate(work.begin(), worker, worker + 1);
}

// A cost in a loop has kept the outage going, which says more than the time that the loop takes today. It says most where
// the same line has prevented that too.
void RankWork(const std::optional<Rate>& nested, const Trials& cured, model::Confirmation& outage) {
  std::vector<Rate>& work = outage.work;
  std::set<Fault> proven;
  const auto prove = [&](const std::optional<Rate>& rate) {
    if (!rate) return;
    proven.insert(rate->fault);
    if (std::ranges::count(work, rate->fault, &Rate::fault) == 0) work.push_back(*rate);
  };
  prove(nested);
  for (const Trial* trial : cured) prove(RateIn({trial}, trial->setup.condition.slowed.value_or(Fault())));
  std::ranges::stable_sort(work, {}, [&](const Rate& rate) {
    return std::tuple(rate.fault != outage.setup.condition.slowed, !nested || rate.fault != nested->fault,
                      !proven.contains(rate.fault),
                      std::ranges::find(outage.other_conditions, rate.fault, &model::Condition::slowed));
  });
}

}  // namespace

void AddRates(const model::Catalogue& catalogue, const Series& series, const Trials& cured,
              model::Confirmation& outage) {
  const std::vector<Fault> failures = InMostOfAnyNode(catalogue, series.stayed, &Trial::failures);
  const std::optional<Fault> lead = model::CauseOf(outage);
  std::vector<Rate> all;
  for (const Fault& fault : outage.persists)
    if (const auto rate = RateIn(series.stayed, fault)) all.push_back(*rate);
  if (const auto rate = RateIn(series.stayed, outage.setup.condition.slowed.value_or(Fault()));
      lead && rate && std::ranges::count(all, rate->fault, &Rate::fault) == 0)
    all.push_back(*rate);
  for (const Rate& rate : all)
    if (IsWork(rate.fault))
      outage.work.push_back(rate);
    else if (rate.fault == lead || std::ranges::count(failures, rate.fault) > 0)
      outage.failures.push_back(rate);
  std::ranges::stable_partition(outage.failures, [&](const Rate& rate) { return rate.fault == lead; });
  std::ranges::stable_sort(outage.work, std::greater(),
                           [](const Rate& rate) { return std::max(kLeastTime, rate.more_time); });
  const Calls calls(catalogue, all);
  LeadWithWorker(catalogue, calls, outage.work);
  RankWork(lead ? NestedWork(catalogue, *series.stayed.front()) : std::nullopt, cured, outage);
  if (lead && !outage.prevented_by.empty() && FunctionOf(catalogue, *lead))
    outage.path = PathOf(calls, FunctionOf(catalogue, *lead),
                         outage.work.empty() ? FunctionId{} : FunctionOf(catalogue, outage.work.front().fault));
}

}  // namespace csnake::soak
