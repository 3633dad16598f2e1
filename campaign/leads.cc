#include "campaign/leads.h"

#include <algorithm>
#include <tuple>

namespace csnake::campaign {
namespace {

using model::Experiment;
using model::Fault;

// The worth of a lead is 1 when nothing else has shown its half, and in the same test.
constexpr double kInOtherTest = 0.3;
constexpr double kOfError = 0.3;  // Beside a time-out, which a delay is far more likely to cause.
constexpr int kTestsEach = 4;     // In which a time-out is forced without a lead.

// What speaks for injecting one fault.
struct Halves {
  std::map<Fault, std::set<std::string>> open;  // The faults that cause it and that it has not caused, with the tests.
  std::set<Fault> causes;
  std::set<std::string> reached_in;
  int tried = 0;
};

std::map<Fault, Halves> HalvesOf(std::span<const Experiment> left, const model::Outcomes& outcomes,
                                 const std::set<Fault>& alarms) {
  std::map<Fault, Halves> all;
  for (const Experiment& one : left) all[one.fault].reached_in.insert(one.workload);
  for (const auto& [one, effects] : outcomes.rows()) {
    all[one.fault].reached_in.insert(one.workload);
    ++all[one.fault].tried;
    for (const auto& [effect, conclusion] : effects) {
      all[effect].causes.insert(one.fault);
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
  double worth = 0;
  for (const auto& [cause, tests] : own.open) {
    if (!all.at(cause).reached_in.contains(one.workload)) continue;
    worth += (tests.contains(one.workload) ? 1 : kInOtherTest) *
             (timeouts.contains(cause) || timeouts.contains(one.fault) ? 1 : kOfError) /
             static_cast<double>(own.causes.size());
  }
  if (timeouts.contains(one.fault) && own.tried < kTestsEach) worth += 1;
  return worth / (1 + own.tried);
}

}  // namespace

std::vector<Experiment> Leads(std::span<const Experiment> left, const model::Outcomes& outcomes,
                              const std::set<Fault>& alarms, const std::set<Fault>& timeouts,
                              const std::map<std::string, double>& slow) {
  const std::map<Fault, Halves> all = HalvesOf(left, outcomes, alarms);
  std::set<std::pair<Fault, std::string>> tried;  // A single error shows no more than many did.
  for (const auto& [one, effects] : outcomes.rows())
    if (one.dose.hits > 1) tried.emplace(one.fault, one.workload);
  std::vector<std::pair<double, const Experiment*>> ranked;
  for (const Experiment& one : left)
    if (const double worth = WorthOf(one, all, timeouts); worth > 0 && !tried.contains({one.fault, one.workload}))
      ranked.emplace_back(worth / slow.at(one.workload), &one);
  std::ranges::stable_sort(ranked, {}, [](const auto& one) {
    const model::Dose& dose = one.second->dose;
    return std::tuple(-one.first, -dose.hits, -dose.total_ns, dose.delay_ns);
  });
  std::set<Fault> taken;
  std::vector<Experiment> leads;
  for (const auto& [worth, one] : ranked)
    if (taken.insert(one->fault).second) leads.push_back(*one);
  return leads;
}

}  // namespace csnake::campaign
