// soak/diagnose/compare.h — compares a failed instance with its twins, and tells the shape of its outage.
//
//   repeats.h => rounds.h, overload.h, waits.h => the shape and its node => functions.h
//
// Pure. Cost: about linear in the steps of the instances.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "model/trials/trial_record.h"
#include "soak/diagnose/observed.h"
#include "soak/judge/measures.h"

namespace csnake::soak {

// What the trial of the failed instance tells besides.
struct Circumstances {
  std::string ended = {};       // The node whose process has ended by itself.
  std::string taken_away = {};  // The node that the trigger has removed. Its peers rightly keep calling it.
  std::string saturated = {};   // The node whose slowed device is in use nearly all the time.
};

// Fills in what was observed, and leaves the experiments alone. `twin` is healthy in its period `steady`. The most telling
// of `recoveries` come first.
void CompareWithTwins(const Observed& failed, const Observed& twin, std::span<const Recovery> recoveries,
                      const Circumstances& circumstances, model::Diagnosis& diagnosis);

// The share of the time that the slowed device or loop took. It is 0 without such a stress.
double StressShare(const Measures& measures, Span span);

// As model::Diagnosis::first_check.
std::optional<model::Fault> FirstDifferingCheck(const model::TrialRecord& failed, const model::TrialRecord& twin);

}  // namespace csnake::soak
