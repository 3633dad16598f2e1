#include "soak/search/conclusions.h"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <tuple>

#include "model/cause.h"
#include "soak/judge/log_lines.h"
#include "soak/judge/signs.h"
#include "soak/search/calls.h"
#include "soak/search/outages.h"
#include "soak/search/shrink.h"

namespace csnake::soak {
namespace {

using model::Fault;
using model::FunctionId;
using model::Rate;
using model::Trial;

// Lines that each system with the trigger repeats, and those without it hardly write.
std::vector<model::LogLine> LogOf(const Series& series) {
  const auto mean = [](const Trials& trials, const std::string& text, bool in_all) {
    double sum = 0;
    for (const Trial* trial : trials) {
      const auto line = std::ranges::find(trial->log, text, &model::LogLine::text);
      if (line == trial->log.end() && in_all) return 0.0;
      if (line != trial->log.end()) sum += line->per_second;
    }
    return sum / static_cast<double>(trials.size());
  };
  std::vector<model::LogLine> lines;
  for (const model::LogLine& line : series.stayed.front()->log) {
    const model::LogLine told{line.text, mean(series.stayed, line.text, true), mean(series.controls, line.text, false)};
    if (told.per_second > kMoved * told.usual) lines.push_back(told);
  }
  KeepCommonest(lines, kLogLinesShown);
  return lines;
}

// The mean over the trials that have it.
std::optional<Rate> RateIn(const Trials& trials, const Fault& fault) {
  Rate mean{fault};
  double number = 0;
  for (const Trial* trial : trials) {
    const auto rate = std::ranges::find(trial->rates, fault, &Rate::fault);
    if (rate == trial->rates.end()) continue;
    number += 1;
    mean.per_second += (rate->per_second - mean.per_second) / number;
    mean.usual += (rate->usual - mean.usual) / number;
    mean.more_time += (rate->more_time - mean.more_time) / number;
    if (mean.callers.empty()) mean.callers = rate->callers;
  }
  return number > 0 ? std::optional(mean) : std::nullopt;
}

// What most controls show as well comes with time, not with the trigger.
std::vector<Fault> PersistsOf(const Series& series) {
  std::vector<Fault> persists = InMost(series.stayed, &Trial::persists);
  const bool earlier = series.stayed.front()->earlier;
  for (const Trial* control : series.controls)
    for (const Fault& fault : control->persists)
      if (earlier || !(IsWork(fault) || OutgrowsControls(series, fault))) std::erase(persists, fault);
  return persists;
}

// Among the calls that were recorded for what persists: the shortest way from `from` to `to`, or else the longest
// from `from`, which ends where the work is handed to another thread or process.
std::vector<FunctionId> PathOf(const model::Catalogue& catalogue, const std::vector<Rate>& rates, FunctionId from,
                               FunctionId to) {
  const auto paths = PathsFrom(catalogue, rates, from);
  if (paths.contains(to)) return paths.at(to);
  return std::ranges::max_element(paths, {}, [](const auto& path) { return path.second.size(); })->second;
}

// Of the loops around and inside the slowed one, that which has grown most. A cost in a dispatcher or a helper says little
// about the work that is done again.
std::optional<Rate> NestedWork(const model::Catalogue& catalogue, const Trial& trial) {
  const Rate* slowed = RateOfSlowed(trial);
  std::optional<Rate> most;
  for (const Rate& rate : trial.rates)
    if (slowed != nullptr && &rate != slowed && IsWork(rate.fault) && rate.usual > 0 &&
        AreNested(catalogue, rate, *slowed) && (!most || rate.per_second / rate.usual > most->per_second / most->usual))
      most = rate;
  return most;
}

// The time of a loop includes its pauses and the loops that it calls. So a client's retries and a server's loop over
// requests have more of it than the work that they wait for. Only that work moves, and the others stay near the front.
void LeadWithWorker(const model::Catalogue& catalogue, std::span<const Rate> all, std::vector<Rate>& work) {
  std::map<Fault, FunctionId> busy;
  for (const Rate& rate : work)
    if (const model::Site* loop = catalogue.Find(rate.fault.site);
        loop != nullptr && !loop->paced() && rate.more_time >= kLacks * kLeastTime)
      busy.emplace(rate.fault, loop->function);
  const auto worker = std::ranges::find_if(work, [&](const Rate& rate) {
    if (!busy.contains(rate.fault)) return false;
    auto callees = PathsFrom(catalogue, all, busy.at(rate.fault));
    callees.erase(busy.at(rate.fault));
    return std::ranges::none_of(busy, [&](const auto& other) { return callees.contains(other.second); });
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

// Two loops of one function lead a reader to one place, so other functions come before the second.
void LeadWithEachFunction(const model::Catalogue& catalogue, std::vector<Rate>& work) {
  std::set<FunctionId> named;
  std::set<Fault> again;
  for (const Rate& rate : work)
    if (const model::Site* loop = catalogue.Find(rate.fault.site);
        loop != nullptr && loop->function && !named.insert(loop->function).second)
      again.insert(rate.fault);
  std::ranges::stable_partition(work, [&](const Rate& rate) { return !again.contains(rate.fault); });
}

void AddRates(const model::Catalogue& catalogue, const Series& series, const Trials& cured,
              model::Confirmation& outage) {
  const std::vector<Fault> failures = InMost(series.stayed, &Trial::failures);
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
  LeadWithWorker(catalogue, all, outage.work);
  RankWork(lead ? NestedWork(catalogue, *series.stayed.front()) : std::nullopt, cured, outage);
  LeadWithEachFunction(catalogue, outage.work);
  const auto function = [&](const Fault& fault) {
    const model::Site* site = catalogue.Find(fault.site);
    return site != nullptr ? site->function : FunctionId{};
  };
  if (lead && !outage.prevented_by.empty() && function(*lead))
    outage.path = PathOf(catalogue, all, function(*lead),
                         outage.work.empty() ? FunctionId{} : function(outage.work.front().fault));
}

// The timeline is that of the trigger which the finding names, from the longest watch.
void AddTipping(const Table& table, const Outage& found, model::Confirmation& outage) {
  const Bisection lengths = LengthsOf(table, found.condition, found.trigger);
  outage.rough = lengths.Next().has_value();
  if (lengths.fails() > 0)
    std::tie(outage.recovered_ns, outage.trigger.length_ns) = std::pair(lengths.holds(), lengths.fails());
  const Trial* shown = nullptr;
  for (const Trial* trial : found.seen)
    if (trial->trigger == outage.trigger && (shown == nullptr || trial->watched_ns > shown->watched_ns)) shown = trial;
  if (shown == nullptr) shown = found.series.stayed.front();
  outage.course = shown->course;
  // A used system may still have been making up for the trial before, so a fresh one tells what is usual.
  const std::vector<model::RateLine>& fresh = found.series.stayed.front()->course.rates;
  for (model::RateLine& rate : outage.course.rates)
    if (const auto usual = std::ranges::find(fresh, rate.fault, &model::RateLine::fault); usual != fresh.end())
      std::tie(rate.usual_low, rate.usual_high) = std::pair(usual->usual_low, usual->usual_high);
  outage.health = found.series.stayed.front()->health;
}

model::Confirmation ConfirmationOf(const model::Catalogue& catalogue, const Table& table, const Distinct& one) {
  const Outage& found = *one.outage;
  const Series& series = found.series;
  const Search& search = found.search;
  const bool cascade = !search.prevented_by.empty() && search.prevented_by.front().keeps_firing;
  model::Confirmation outage{.setup = series.stayed.front()->setup,
                             .trigger = found.trigger,
                             .with = static_cast<int>(series.stayed.size()),
                             .with_of = static_cast<int>(series.with.size()),
                             .without = series.failed_controls,
                             .without_of = static_cast<int>(series.controls.size()),
                             .persists = PersistsOf(series),
                             .others = {},
                             .course = {},
                             .log = LogOf(series),
                             .explanation = cascade                  ? model::Explanation::kCascade
                                            : search.missing.empty() ? model::Explanation::kUnexplained
                                                                     : model::Explanation::kOpen,
                             .knock_outs = search.trials,
                             .earlier = series.stayed.front()->earlier && search.trials == 0,
                             .clock = series.stayed.front()->clock};
  if (cascade) outage.prevented_by = one.lines;
  // One that is a line too has both proofs.
  if (!found.amplifiers.found.empty())
    outage.amplifier = std::ranges::min(found.amplifiers.found, {}, [&](const model::Amplifier& amplifier) {
      return std::ranges::find(outage.prevented_by, amplifier.fault, &model::Prevention::fault);
    });
  for (const Trial* other : one.others) {
    const model::Condition& condition = other->setup.condition;
    if (condition == found.condition)
      outage.others.push_back(other->trigger);
    else if (found.condition.slowed && condition.slowed && condition.slowed != found.condition.slowed &&
             std::ranges::count(outage.other_conditions, condition.slowed, &model::Condition::slowed) == 0)
      outage.other_conditions.push_back(condition);
  }
  // The nearest comes first. A loop that takes nanoseconds today will hardly ever take as long as its cost.
  std::ranges::stable_sort(outage.other_conditions, std::greater(), [&](const model::Condition& condition) {
    return LevelsOf(table, condition, found.trigger).value_or(Levels()).vulnerability.today /
           static_cast<double>(std::max<int64_t>(1, condition.cost_ns));
  });
  if (auto levels = LevelsOf(table, found.condition, found.trigger)) outage.vulnerability = levels->vulnerability;
  AddRates(catalogue, series, one.cured, outage);
  AddTipping(table, found, outage);
  return outage;
}

void AddDamage(const Outage& found, const Trials& trials, std::vector<model::Damage>& all) {
  const Trial& first = *found.seen.front();
  model::Damage damage{.setup = first.setup,
                       .trigger = found.trigger,
                       .why = found.why,
                       .persists = first.persists,
                       .prevented_by = found.search.prevented_by};
  for (const Trial* trial : trials) {
    if (trial->trigger != found.trigger || trial->role == model::TrialRole::kKnockOut) continue;
    damage.with += static_cast<int>(std::ranges::count(found.seen, trial));
    damage.with_of += trial->outcome == model::Outcome::kNotMade ? 0 : 1;
  }
  all.push_back(std::move(damage));
}

// A higher rate, or a cost in shared code, sets off several sustaining loops, which no knock-out separates. That is one more
// way into a finding whose line or amplifier keeps firing in it.
bool IsVariant(const model::Catalogue& catalogue, const Outage& outage, const Distinct& finding) {
  const Outage& known = *finding.outage;
  if (outage.state != State::kConfirmed || known.state != State::kConfirmed || outage.condition.IsNone() ||
      !known.condition.slowed || known.is_note || !outage.search.prevented_by.empty())
    return false;
  if (!outage.amplifiers.found.empty()) return !AmplifiesOtherLoop(catalogue, outage, finding);
  const Trial &mine = *outage.series.stayed.front(), &its = *known.series.stayed.front();
  if (HasLostHealth(mine) != HasLostHealth(its) || !SameOutage(mine.failures, its.failures)) return false;
  const auto goes_on = [&](const auto& causes) {
    return !causes.empty() && std::ranges::count(mine.persists, causes.front().fault) > 0;
  };
  return goes_on(known.search.prevented_by) || goes_on(known.amplifiers.found) ||
         (known.search.prevented_by.empty() && outage.condition.slowed == known.condition.slowed);
}

std::vector<Distinct> WithoutVariants(const model::Catalogue& catalogue, std::vector<Distinct> all) {
  std::vector<Distinct> kept;
  for (Distinct& one : all) {
    const auto known =
        std::ranges::find_if(kept, [&](const Distinct& other) { return IsVariant(catalogue, *one.outage, other); });
    if (known == kept.end()) {
      kept.push_back(std::move(one));
      continue;
    }
    known->others.push_back(one.outage->seen.front());
    known->others.insert(known->others.end(), one.others.begin(), one.others.end());
  }
  return kept;
}

void AddSoak(const model::Catalogue& catalogue, const Table& table, Conclusions& conclusions) {
  if (FailsByItself(table.Controls({}))) return;
  Outages outages(table);
  for (const Distinct& one : WithoutVariants(catalogue, outages.All(catalogue, table, model::Clock::kReal))) {
    const Outage& outage = *one.outage;
    if (outage.slow != nullptr && outage.condition.IsNone()) conclusions.slow.push_back(*outage.slow);
    if (outage.state == State::kConfirmed)
      conclusions.confirmed.push_back(ConfirmationOf(catalogue, table, one));
    else if (outage.state == State::kDamage)
      AddDamage(outage, table.Row({}, outage.trigger), conclusions.damage);
    else if (outage.state == State::kRefuted)
      ++conclusions.refuted;
    else if (Trial& open = conclusions.unconfirmed.emplace_back(*outage.seen.front()); !outage.why.empty())
      open.note = outage.why;
  }
}

}  // namespace

Conclusions Conclude(const model::Catalogue& catalogue, std::span<const Trial> trials) {
  std::set<model::SoakSetup> setups;
  for (const Trial& trial : trials) setups.insert(AsConfigured(trial.setup));
  Conclusions conclusions;
  for (const model::SoakSetup& setup : setups) AddSoak(catalogue, Table(setup, trials), conclusions);
  // The lower the share of its capacity from which a system is vulnerable, the more the finding matters.
  std::ranges::stable_sort(conclusions.confirmed, {}, [](const model::Confirmation& outage) {
    return !outage.IsConditional() ? -1 : outage.vulnerability ? outage.vulnerability->Share() : 0;
  });
  return conclusions;
}

}  // namespace csnake::soak
