#include "campaign/tests/explorer.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <iterator>
#include <tuple>

#include "campaign/tests/leads.h"
#include "campaign/tuning.h"

namespace csnake::campaign {

using model::Experiment;
using model::Fault;
using runner::Wanted;

Explorer::Explorer(const ExperimentPlan& plan, uint64_t seed, Order order)
    : left_(plan.experiments),
      suspects_(plan.suspects),
      alarms_(plan.alarms),
      timeouts_(plan.timeouts),
      graded_(plan.graded),
      length_ns_(plan.length_ns),
      seed_(seed),
      order_(order) {
  std::map<Fault, std::set<std::string>> tests;
  size_t widest = 1;
  for (const Experiment& experiment : left_) {
    ++possible_[experiment.workload];
    slow_[experiment.workload] = 1;
    tests[experiment.fault].insert(experiment.workload);
    widest = std::max(widest, tests[experiment.fault].size());
  }
  each_ = (widest + kTurns - 1) / kTurns;
  std::vector<int64_t> lengths;
  for (const auto& [workload, length_ns] : plan.length_ns) lengths.push_back(length_ns);
  std::ranges::sort(lengths);
  for (const auto& [workload, length_ns] : plan.length_ns)
    slow_[workload] = std::max(
        1.0, static_cast<double>(length_ns) / static_cast<double>(std::max<int64_t>(1, lengths[lengths.size() / 2])));
}

uint64_t Explorer::Draw(const Experiment& experiment) const {
  uint64_t hash = model::HashMix(model::HashMix(model::kHashSeed, seed_), 1);
  hash = model::HashMix(hash, experiment.fault.site.value);
  hash = model::HashMix(hash, static_cast<uint64_t>(experiment.fault.kind) << 8 | experiment.fault.value);
  hash = model::HashMix(hash, static_cast<uint64_t>(experiment.dose.first_hit));
  hash = model::HashMix(hash, static_cast<uint64_t>(experiment.dose.delay_ns));
  if (experiment.dose.server.number > 0)
    hash = model::HashMix(hash, static_cast<uint64_t>(experiment.dose.server.number));
  return model::HashMix(model::Hash(experiment.workload, hash), 0);
}

void Explorer::Has(const Experiment& experiment) {
  ++made_[experiment.workload];
  taken_.insert(experiment);
  if (record_.try_emplace(experiment.fault).second) fresh_.insert(experiment.fault);
}

void Explorer::Take(const Experiment& experiment, std::string why, std::vector<Wanted>& next) {
  next.push_back({.experiment = experiment, .why = std::move(why)});
  Has(experiment);
}

void Explorer::DropTaken() {
  std::erase_if(left_, [this](const Experiment& experiment) { return taken_.contains(experiment); });
  taken_.clear();
}

std::vector<Wanted> Explorer::Next(const Known& known, size_t most) {
  DropTaken();
  std::vector<Wanted> next;
  if (order_ == Order::kRandom) TakeAtRandom(most, next);
  if (order_ == Order::kPromise) TakePromising(known, most, next);
  DropTaken();
  return next;
}

void Explorer::TakeAtRandom(size_t most, std::vector<Wanted>& next) {
  std::ranges::sort(left_, {}, [this](const Experiment& e) { return std::pair(Draw(e), e); });
  for (size_t i = 0; i < std::min(most, left_.size()); ++i) Take(left_[i], "drawn at random", next);
}

void Explorer::TakeSuspects(size_t most, std::vector<Wanted>& next) {
  std::vector<Experiment> wanted;
  std::ranges::copy_if(left_, std::back_inserter(wanted),
                       [&](const Experiment& e) { return suspects_.contains(e.fault.site); });
  std::ranges::stable_sort(wanted, {}, [&](const Experiment& e) { return length_ns_[e.workload]; });
  for (size_t i = 0; i < std::min(most, wanted.size()); ++i) {
    Take(wanted[i], "it keeps occurring in an outage that no cycle explains yet", next);
    next.back().always = true;
  }
}

void Explorer::TakeLeads(const Known& known, size_t most, std::vector<Wanted>& next) {
  DropTaken();
  for (const Experiment& lead : Leads(left_, known.outcomes, alarms_, timeouts_, slow_))
    if (next.size() < most)
      Take(lead, "it may close a cycle of a timeout or error and the work that this brings", next);
}

void Explorer::TakeGrowing(size_t most, std::vector<Wanted>& next) {
  DropTaken();
  std::erase_if(graded_, [&](const auto& one) {
    if (next.size() >= most) return false;
    if (std::ranges::find(left_, one.first) != left_.end())
      Take(one.first,
           fmt::format("its work grows: it runs {:.0f} times longer in this test than in another", one.second), next);
    return true;
  });
}

void Explorer::TakeUntried(const Known& known, size_t most, std::vector<Wanted>& next) {
  std::map<Fault, std::vector<const Experiment*>> untried;
  for (const Experiment& experiment : left_)
    if (!record_.contains(experiment.fault)) untried[experiment.fault].push_back(&experiment);
  std::set<Fault> caused;
  for (const auto& [experiment, effects] : known.outcomes.rows())
    for (const auto& [fault, effect] : effects) caused.insert(fault);
  std::vector<const std::vector<const Experiment*>*> order;
  for (const auto& [fault, experiments] : untried) order.push_back(&experiments);
  std::ranges::sort(order, {}, [&](const auto* experiments) {
    const Experiment& first = *experiments->front();
    return std::tuple(!alarms_.contains(first.fault), !caused.contains(first.fault),
                      first.fault.kind != model::Kind::kDelay, Draw(first));
  });
  const auto part = [&](const Experiment* e) {
    return std::tuple(
        e->dose.hits,
        slow_[e->workload] * static_cast<double>(made_[e->workload]) / static_cast<double>(possible_[e->workload]),
        Draw(*e));
  };
  for (const auto* experiments : order) {
    if (next.size() == most) return;
    const Experiment& experiment = **std::ranges::min_element(*experiments, {}, part);
    Take(experiment,
         caused.contains(experiment.fault) ? "other faults cause this fault, and it was not injected yet"
                                           : "this fault was not injected yet",
         next);
  }
}

// An experiment is worth the number of effects that are to be expected of it and that its fault has not had yet. An
// effect that k of n experiments in the test showed is expected k / (n + 1) times, and each of kUnseen further ones 1 /
// (n + 1) times. Of a fault that has had less than was expected of it less is expected.
void Explorer::TakePromising(const Known& known, size_t most, std::vector<Wanted>& next) {
  for (const Fault& fault : fresh_) record_[fault].at_first = known.outcomes.EffectsOf(fault).size();
  fresh_.clear();
  TakeSuspects(most, next);
  TakeGrowing(most / 2, next);
  TakeLeads(known, (most + next.size()) / 2, next);
  TakeUntried(known, most, next);
  if (next.size() == most) return;

  struct Candidate {
    const Experiment* experiment;
    uint64_t draw;
    double expected = kUnseen;
    double worth = 0;
    size_t effects = 0;
  };
  std::vector<Candidate> ranked;
  for (const Experiment& e : left_) {
    if (taken_.contains(e)) continue;
    Candidate& candidate = ranked.emplace_back(Candidate{&e, Draw(e)});
    const auto& had = known.outcomes.EffectsOf(e.fault);
    for (const auto& [effect, experiments] : known.outcomes.In(e.workload)) {
      if (had.contains(effect)) continue;
      candidate.expected += experiments;
      ++candidate.effects;
    }
    candidate.expected /= static_cast<double>(made_[e.workload] + 1);
    const Record& record = record_[e.fault];
    const auto came = static_cast<double>(had.size() - std::min(had.size(), record.at_first));
    candidate.worth = candidate.expected * std::pow((came + kPrior) / (record.expected + kPrior), kPersistent) *
                      (known.open.contains(e.fault) ? 1 : kUncaused) / slow_[e.workload];
  }
  // Many errors in a row come last, unless something causes the error: then they may close a loop
  // that a single one leaves open.
  std::ranges::sort(ranked, {}, [&](const Candidate& one) {
    return std::tuple(one.experiment->dose.hits > 1 && !known.open.contains(one.experiment->fault), -one.worth,
                      one.draw);
  });
  std::map<Fault, size_t> taken;
  for (const Candidate& one : ranked) {
    if (next.size() == most) break;
    if (taken[one.experiment->fault]++ >= each_) continue;
    record_[one.experiment->fault].expected += one.expected;
    Take(
        *one.experiment,
        fmt::format("{:.2g} new effects expected: {} that others had in this test are new to the fault{}", one.worth,
                    one.effects, known.open.contains(one.experiment->fault) ? "" : ", which nothing has caused so far"),
        next);
  }
}

}  // namespace csnake::campaign
