#include "soak/findings/conclusions.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <iterator>
#include <optional>
#include <set>
#include <tuple>

#include "model/trials/held_test.h"
#include "soak/evidence/peers.h"
#include "soak/findings/outages.h"
#include "soak/findings/work.h"
#include "soak/follow/shrink.h"
#include "soak/follow/size.h"
#include "soak/judge/signs.h"

namespace csnake::soak {
namespace {

using model::Fault;
using model::Trial;

// Adds the lines that each of `stayed` repeats, and `controls` hardly write.
void AddLines(const Trials& stayed, const Trials& controls, std::vector<model::LogLine>& lines) {
  const auto mean = [](const Trials& trials, const std::string& text, bool in_all) {
    double sum = 0;
    for (const Trial* trial : trials) {
      const auto line = std::ranges::find(trial->log, text, &model::LogLine::text);
      if (line == trial->log.end() && in_all) return 0.0;
      if (line != trial->log.end()) sum += line->per_second;
    }
    return trials.empty() ? 0 : sum / static_cast<double>(trials.size());
  };
  for (const model::LogLine& line : stayed.empty() ? std::vector<model::LogLine>() : stayed.front()->log) {
    const model::LogLine told{line.text, mean(stayed, line.text, true), mean(controls, line.text, false)};
    if (told.per_second > kMoved * told.usual && std::ranges::count(lines, line.text, &model::LogLine::text) == 0)
      lines.push_back(told);
  }
}

Trials LongestOf(Trials trials) {
  int64_t longest_ns = 0;
  for (const Trial* one : trials) longest_ns = std::max(longest_ns, one->watched_ns);
  std::erase_if(trials, [&](const Trial* one) { return 2 * one->watched_ns < longest_ns; });
  return trials;
}

// A line may come only after minutes, so the longest observations on either clock add theirs. Their controls have to be long
// too, because a chore may be as rare.
std::vector<model::LogLine> LogOf(const Table& table, const Outage& found) {
  std::vector<model::LogLine> lines;
  AddLines(found.series.stayed, found.series.controls, lines);
  AddLines(LongestOf(found.seen), LongestOf(table.Controls(found.condition)), lines);
  return lines;
}

// A silent server that begins nothing anew repeats no work, so what its disk does is only a chore.
bool IsChoreOfSilentServer(const model::Confirmation& outage, const Fault& fault) {
  const auto activity = model::ActivityOf(fault.site);
  return (activity == model::Activity::kRead || activity == model::Activity::kWrite ||
          activity == model::Activity::kSync) &&
         !outage.setup.condition.slowed && std::ranges::none_of(outage.persists, BeginsWork) &&
         std::ranges::count(outage.stopped, model::SiblingOf(fault.site, model::Activity::kMessage)) > 0;
}

// What most controls show as well comes with time, not with the trigger.
std::vector<Fault> PersistsOf(const model::Catalogue& catalogue, const Series& series) {
  std::vector<Fault> persists = InMostOfAnyNode(catalogue, series.stayed, &Trial::persists);
  for (const Trial* control : series.controls)
    for (const Fault& fault : control->persists)
      if (!IsWork(fault) && HighestRate(series.stayed, fault) <= kLacks * HighestRate({control}, fault))
        std::erase(persists, fault);
  return persists;
}

// The timeline is that of the trigger which the finding names, from the longest watch.
void AddTipping(const Table& table, const Outage& found, model::Confirmation& outage) {
  const Bisection lengths = ShrinkLength(table, found.scenario()).levels;
  outage.rough = lengths.Next().has_value();
  if (lengths.fails() > 0)
    std::tie(outage.recovered_ns, outage.trigger.length_ns) = std::pair(lengths.holds(), lengths.fails());
  outage.repeated_ns = outage.ablated_ns = found.series.stayed.front()->trigger.length_ns;
  outage.watched_after_ns = std::ranges::max(found.seen, {}, &Trial::watched_ns)->trigger.length_ns;
  for (const Trial* trial : table.Row(found.condition, found.trigger)) {
    if (trial->trigger != outage.trigger || !trial->knocked_out.empty()) continue;
    outage.shortest += static_cast<int>(std::ranges::count(found.seen, trial));
    outage.shortest_of += trial->outcome == model::Outcome::kNotMade ? 0 : 1;
  }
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

int64_t WatchedNs(const Outage& found) {
  int64_t longest_ns = 0;
  for (const Trial* trial : found.seen) longest_ns = std::max(longest_ns, trial->watched_ns);
  return longest_ns;
}

model::Confirmation ConfirmationOf(const model::Catalogue& catalogue, const Table& table, const Distinct& one) {
  const Outage& found = *one.outage;
  const Series& series = found.series;
  const Search& search = found.search;
  const bool cascade = !search.prevented_by.empty() && search.prevented_by.front().keeps_firing;
  model::Confirmation outage{.setup = series.stayed.front()->setup,
                             .trigger = found.trigger,
                             .with = series.triggered.down,
                             .with_of = series.triggered.of,
                             .without = series.untriggered.down,
                             .without_of = series.untriggered.of,
                             .persists = PersistsOf(catalogue, series),
                             .others = {},
                             .course = {},
                             .log = LogOf(table, found),
                             .explanation = cascade                  ? model::Explanation::kCascade
                                            : search.missing.empty() ? model::Explanation::kUnexplained
                                                                     : model::Explanation::kOpen,
                             .knock_outs = search.trials,

                             .clock = series.stayed.front()->clock,
                             .watched_ns = WatchedNs(found),
                             .stress = series.stayed.front()->stress,
                             .stopped = InMost(series.stayed, &Trial::stopped),
                             .unready = series.stayed.front()->unready,
                             .has_page_cache = series.stayed.front()->has_page_cache};
  const model::Confirmation measured = outage;
  std::erase_if(outage.persists, [&](const Fault& fault) { return IsChoreOfSilentServer(measured, fault); });
  if (cascade) outage.prevented_by = one.lines;
  // One that is a line too has both proofs.
  if (!found.amplifiers.found.empty())
    outage.amplifier = std::ranges::min(found.amplifiers.found, {}, [&](const model::Amplifier& amplifier) {
      return std::ranges::find(outage.prevented_by, amplifier.fault, &model::Prevention::fault);
    });
  for (const Outage* other : one.others) {
    const model::Condition& condition = other->condition;
    if (other->state == State::kConfirmed)
      outage.variants.push_back(ConfirmationOf(catalogue, table, {other, other->search.prevented_by}));
    if (condition == found.condition)
      outage.others.push_back(other->first().trigger);
    else if (!found.condition.IsNone() && condition.slowed && condition.slowed != found.condition.slowed &&
             std::ranges::count(outage.other_conditions, condition.slowed, &model::Condition::slowed) == 0)
      outage.other_conditions.push_back(condition);
  }
  // The nearest comes first. A loop that takes nanoseconds today will hardly ever take as long as its cost.
  std::ranges::stable_sort(outage.other_conditions, std::greater(), [&](const model::Condition& condition) {
    return MeasuredStress(table, {condition, found.trigger}).value_or(model::Vulnerability()).today /
           static_cast<double>(std::max<int64_t>(1, condition.cost_ns));
  });
  outage.vulnerability = ShrinkStress(table, found.scenario()).vulnerability;
  if (found.condition.slowed && !model::IsHeldTest(outage.setup) && !outage.IsNearCapacity())
    outage.size = CheckSize(table, found.scenario()).check;
  AddRates(catalogue, series, one.cured, outage);
  AddTipping(table, found, outage);
  // Work that may only be hidden does not count here. Work at full health is known to start over (judge/suspicion.h).
  outage.is_metastable = cascade || std::ranges::any_of(outage.persists, IsWork) || !outage.work.empty() ||
                         !HasLostHealth(*series.stayed.front()) ||
                         std::ranges::any_of(outage.failures, BeginsWork, &model::Rate::fault);
  return outage;
}

std::string EndingOf(const Trial& trial) { return trial.note.substr(0, trial.note.find_first_of(";\n")); }

// The words of `verify` differ from trial to trial. Those of a lost process name it and its signal.
bool EndsAlike(const Trial& one, const Trial& other) {
  return one.outcome != model::Outcome::kDown ||
         (one.verified.failed == other.verified.failed && (one.verified.failed || EndingOf(one) == EndingOf(other)));
}

void AddDamage(const Table& table, const Outage& found, std::vector<model::Damage>& all) {
  const Trial& first = *found.seen.front();
  model::Damage damage{.setup = first.setup,
                       .trigger = found.trigger,
                       .why = found.why,
                       .persists = first.persists,
                       .prevented_by = found.search.prevented_by,
                       .watched_ns = WatchedNs(found),
                       .stopped = first.outcome == model::Outcome::kStayed ? first.stopped : std::vector<Fault>(),
                       .unready = first.unready,
                       .log = LogOf(table, found)};
  for (const Trial* trial : table.Row(found.condition, found.trigger)) {
    if (trial->trigger != found.trigger || trial->role == model::TrialRole::kKnockOut) continue;
    if (std::ranges::count(found.seen, trial) > 0 && EndsAlike(*trial, first))
      ++damage.with;
    else if (trial->outcome == model::Outcome::kDown)
      ++damage.other_endings[EndingOf(*trial)];
    damage.with_of += trial->outcome == model::Outcome::kNotMade ? 0 : 1;
  }
  all.push_back(std::move(damage));
}

void AddChance(const Table& table, const Outage& refuted, std::vector<std::string>& notes) {
  Tally with, without;
  for (const Trial* trial : table.WithControls(refuted.condition, refuted.trigger)) {
    const bool is_control = trial->trigger.IsNothing();
    if (!trial->knocked_out.empty() || trial->outcome == model::Outcome::kNotMade ||
        (!is_control && trial->trigger.length_ns < refuted.seen.front()->trigger.length_ns))
      continue;
    const bool is_down =
        is_control ? IsUnhealthy(*trial)
                   : Stays(*trial, table.Ordinary(refuted.condition)) && (!trial->health || !trial->health->back);
    Tally& tally = is_control ? without : with;
    tally = {tally.down + (is_down ? 1 : 0), tally.of + 1};
  }
  if (with.down == 0) return;
  notes.push_back(fmt::format(
      "{}it collapsed after {} in {}, which may be chance or a race; `csnake runs --failed` shows them",
      refuted.condition.IsNone() ? "" : "under stress, ",
      refuted.trigger.fault ? "a stall or an error" : "the event " + refuted.trigger.event, HowOften(with, without)));
}

// The trial that first showed an outage which is neither confirmed nor refuted. Its note tells what the others showed.
Trial Unconfirmed(const Outage& outage) {
  Trial open = outage.first();
  const Series& series = outage.series;
  if (!outage.why.empty())
    open.note = outage.why;
  else if (!series.with.empty() && series.triggered.down > 0)
    open.note.insert(std::min(open.note.size(), open.note.find('\n')),
                     "; so far in " + HowOften(series.triggered, series.untriggered));
  return open;
}

// The suspicions of all trials with the trigger and the slowed work of an outage stand or fall with it. Those of the rows
// that it only stands for stay open, because no repeat or control has tested them.
void AddSuspicions(const Table& table, const Distinct& one, Suspicions& suspicions) {
  const Outage& outage = *one.outage;
  if (outage.state == State::kRefuted) return;
  const bool is_decided = outage.state == State::kConfirmed || outage.state == State::kDamage;
  const Signature signature = table.OutageOf(outage.scenario());
  for (const auto& [key, row] : table.rows()) {
    const auto is_in_row = [&](const Outage* member) {
      return SameTrigger(member->trigger, key.second) && member->condition.slowed == key.first.slowed;
    };
    const bool is_own = is_in_row(&outage);
    for (const Trial* trial : is_own || std::ranges::any_of(one.others, is_in_row) ? row : Trials())
      if (!HasLostHealth(*trial) && table.Shows(signature, *trial) == Match::kSame)
        (is_own && is_decided ? suspicions.upheld : suspicions.open).insert(model::PlanOf(*trial));
  }
  if (!is_decided || !outage.condition.slowed || table.larger().empty()) return;
  for (const Trial* trial : CheckSize(table, outage.scenario()).stayed)
    if (!HasLostHealth(*trial)) suspicions.upheld.insert(model::PlanOf(*trial));
}

void AddSoak(const model::Catalogue& catalogue, const Table& table, Conclusions& conclusions) {
  if (FailsByItself(table.Controls({}))) return;
  for (const auto& [key, row] : table.rows())
    if (const Trial* slowest =
            std::ranges::max(row, {}, [](const Trial* one) { return one->is_slow ? one->recovery_ns : 0; });
        key.first.IsNone() && slowest->is_slow)
      conclusions.slow.push_back(*slowest);
  Outages outages;
  for (const Distinct& one : outages.All(catalogue, table, model::Clock::kReal)) {
    const Outage& outage = *one.outage;
    AddSuspicions(table, one, conclusions.suspicions);
    if (outage.state == State::kRefuted &&
        (outage.condition.IsNone() ? outage.slow == nullptr || outage.series.triggered.down > 0
                                   : outage.series.triggered.of > kRecoveries))
      AddChance(table, outage, conclusions.by_chance[table.With({})]);
    if (outage.state == State::kConfirmed)
      conclusions.confirmed.push_back(ConfirmationOf(catalogue, table, one));
    else if (outage.state == State::kDamage)
      AddDamage(table, outage, conclusions.damage);
    else if (outage.state == State::kRefuted)
      ++conclusions.refuted;
    else
      conclusions.unconfirmed.push_back(Unconfirmed(outage));
  }
}

// A held test has no service level, and may be made to fail. So it shows only a loop that an ablation ends, under a cost.
void AddHeldTest(const model::Catalogue& catalogue, const Table& table, Conclusions& conclusions) {
  Conclusions all;
  AddSoak(catalogue, table, all);
  std::ranges::copy_if(all.confirmed, std::back_inserter(conclusions.confirmed), [](const model::Confirmation& outage) {
    return outage.IsConditional() && outage.explanation == model::Explanation::kCascade;
  });
}

}  // namespace

Conclusions Conclude(const model::Catalogue& catalogue, std::span<const Trial> trials) {
  std::set<model::SoakSetup> setups;
  for (const Trial& trial : trials) setups.insert(AsConfigured(trial.setup));
  Conclusions conclusions;
  for (const model::SoakSetup& setup : setups)
    (model::IsHeldTest(setup) ? AddHeldTest : AddSoak)(catalogue, Table(setup, trials), conclusions);
  // The lower the share of its capacity from which a system is vulnerable, the more the finding matters.
  std::ranges::stable_sort(conclusions.confirmed, {}, [](const model::Confirmation& outage) {
    const double share = outage.vulnerability ? outage.vulnerability->Share() : 0;
    return outage.IsConditional() ? share : -1;
  });
  return conclusions;
}

}  // namespace csnake::soak
