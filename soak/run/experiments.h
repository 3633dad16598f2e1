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

// Tries `diagnosis.remedies` in turn on `failed`, and each that works alone on a second instance. Fills in their results,
// `cure` and `untreated`, and drops those after the cure. Returns the second instance if there is a cure.
// `failed` was seen to stay down for `untreated_ns`. It is null if it has recovered since. With `in_parallel` the
// restarts of nodes are tried meanwhile on another instance.
model::Result<std::optional<Helped>> FindCure(Laboratory& laboratory, std::unique_ptr<Instance> failed,
                                              int64_t untreated_ns, bool in_parallel, model::Diagnosis& diagnosis);

// Takes the stress away from failed instances, until one recovers or two have stayed down for a full window.
// Returns the one that recovered.
model::Result<std::optional<Helped>> LiftStress(Laboratory& laboratory, model::StayedDown& lifted);

}  // namespace csnake::soak
