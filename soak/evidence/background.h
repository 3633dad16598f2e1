// soak/evidence/background.h — what a system does without any trigger, and what a trial has beyond that.
//
//   controls under one condition => BackgroundOf() => run/healthy.h: the records of later trials
//                                                  => Review(): trials that were judged before these controls
//
// A background task is known by its rate and not by its name, so an outage that has it far more often still shows. Pure.
#pragma once

#include <map>
#include <set>
#include <string_view>
#include <vector>

#include "soak/evidence/trials.h"

namespace csnake::soak {

struct Background {
  std::map<model::Fault, double> rates = {};  // A second, of failures and of work.
  double health = 0;                          // Of young systems; 0: there is no control, or it reports none.
  model::Dips dips = {};                      // That most controls have.
  std::set<model::Fault> failures = {};       // Of `rates`: those that a young system lacks.

  bool Explains(const model::Fault& failure, double per_second) const;
};

// From the healthy controls among `trials` that have grown oldest.
Background BackgroundOf(const Trials& trials);
inline constexpr std::string_view kHasOrdinary =
    "systems without a trigger begin to fail too, in good health, so these failures count as no sign of an outage; "
    "`csnake runs` lists them";

// Those that the background does not explain.
std::vector<model::Fault> FailuresOf(const model::Trial& trial, const Background& background);
// The outcome of `trial` without the dips and failures that the background explains.
model::Outcome Review(const model::Trial& trial, const Background& background);
// `trial` with that outcome.
model::Trial Reviewed(model::Trial trial, const Background& background);

}  // namespace csnake::soak
