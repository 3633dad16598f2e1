#include "campaign/tests/leads.h"

#include <algorithm>
#include <functional>
#include <utility>

namespace csnake::campaign {
namespace {

using model::Experiment;
using model::Fault;

// The worth of a lead is 1 when nothing else has shown its half, and its test has had either end as an effect.
constexpr double kInOtherTest = 0.3;
constexpr double kOfError = 0.3;  // Beside a time-out, which a delay is far more likely to cause.
constexpr int kTestsEach = 4;     // In which a time-out is forced without a lead.

using Strength = std::pair<int64_t, int64_t>;
Strength StrengthOf(const model::Dose& dose) { return {dose.hits, dose.delay_ns}; }

// What speaks for injecting one fault.
struct Halves {
  std::map<Fault, std::set<std::string>> open;  // The faults that cause it and that it has not caused, with the tests.
  std::set<Fault> causes;
  std::set<std::string> reached_in;
  std::set<std::string> caused_in;
  std::map<std::pair<std::string, model::ServerId>, Strength> tried;  // The strongest dose in each test and server.
};

std::map<Fault, Halves> HalvesOf(std::span<const Experiment> left, const model::Outcomes& outcomes,
                                 const std::set<Fault>& alarms) {
  std::map<Fault, Halves> all;
  for (const Experiment& one : left) all[one.fault].reached_in.insert(one.workload);
  for (const auto& [one, effects] : outcomes.rows()) {
    all[one.fault].reached_in.insert(one.workload);
    Strength& strongest = all[one.fault].tried[{one.workload, one.dose.server}];
    strongest = std::max(strongest, StrengthOf(one.dose));
    for (const auto& [effect, conclusion] : effects) {
      all[effect].causes.insert(one.fault);
      all[effect].caused_in.insert(one.workload);
      const bool is_half = model::IsError(effect.kind) ? alarms.contains(effect) && !model::IsError(one.fault.kind)
                                                       : alarms.contains(one.fault);
      if (is_half && !outcomes.EffectsOf(effect).contains(one.fault)) all[effect].open[one.fault].insert(one.workload);
    }
  }
  return all;
}

// Work that many faults bring says little about any of them.
double WorthOf(const Experiment& one, const std::map<Fault, Halves>& all, const std::set<Fault>& timeouts) {
  const Halves& own = all.at(one.fault);
  // A dose that is no stronger can wait. Another test may show more, since each sets its own time-outs.
  if (const auto made = own.tried.find({one.workload, one.dose.server});
      made != own.tried.end() && made->second >= StrengthOf(one.dose))
    return 0;
  double worth = 0;
  for (const auto& [cause, tests] : own.open) {
    if (!all.at(cause).reached_in.contains(one.workload)) continue;
    worth += (tests.contains(one.workload) || all.at(cause).caused_in.contains(one.workload) ? 1 : kInOtherTest) *
             (timeouts.contains(cause) || timeouts.contains(one.fault) ? 1 : kOfError) /
             static_cast<double>(own.causes.size());
  }
  if (timeouts.contains(one.fault) && std::ssize(own.tried) < kTestsEach) worth += 1;
  return worth / static_cast<double>(1 + own.tried.size());
}

}  // namespace

std::vector<Experiment> Leads(std::span<const Experiment> left, const model::Outcomes& outcomes,
                              const std::set<Fault>& alarms, const std::set<Fault>& timeouts,
                              const std::map<std::string, double>& slow) {
  const std::map<Fault, Halves> all = HalvesOf(left, outcomes, alarms);
  std::vector<std::pair<double, const Experiment*>> ranked;
  for (const Experiment& one : left)
    if (const double worth = WorthOf(one, all, timeouts); worth > 0)
      ranked.emplace_back(worth / slow.at(one.workload), &one);
  std::ranges::stable_sort(ranked, std::greater(),
                           [](const auto& one) { return std::pair(one.first, StrengthOf(one.second->dose)); });
  std::set<Fault> taken;
  std::vector<Experiment> leads;
  for (const auto& [worth, one] : ranked)
    if (taken.insert(one->fault).second) leads.push_back(*one);
  return leads;
}

}  // namespace csnake::campaign
