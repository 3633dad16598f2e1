// soak/run/experiments.h — the experiments of a diagnosis: remedies, and the lifting of the stress.
//
// Errors: those of Laboratory. What was shown until then stays in the arguments.
#pragma once

#include <memory>
#include <optional>

#include "soak/run/laboratory.h"

namespace csnake::soak {

// An instance that has recovered, from the moment at which it was helped.
struct Helped {
  Observed instance;
  Period period;
};

// Where rounds overlap, their period tells nothing about the length of one.
inline int64_t PeriodNsOf(const model::Diagnosis& observed) { return observed.overlaps ? 0 : observed.period_ns; }

// Tries `diagnosis.remedies` in turn on `failed`, and each that works alone on a second instance. Fills in their results,
// `cure` and `untreated`, and drops those after the cure. Returns the second instance if there is a cure.
model::Result<std::optional<Helped>> FindCure(Laboratory& laboratory, std::unique_ptr<Instance> failed,
                                              model::Diagnosis& diagnosis);

// Takes the stress away from failed instances, until one recovers or two have stayed down for a full window.
// Returns the one that recovered.
model::Result<std::optional<Helped>> LiftStress(Laboratory& laboratory, int64_t period_ns, model::StayedDown& lifted);

}  // namespace csnake::soak
