// soak/diagnose/functions.h — the functions to look at: those of the failing step, of samples, and of the retry. Pure.
#pragma once

#include <vector>

#include "soak/diagnose/observed.h"

namespace csnake::soak {

// The likeliest comes first. `diagnosis` has its shape, its node and its steps.
std::vector<model::NamedFunction> FunctionsOf(const Observed& failed, const Observed& twin,
                                              const model::Diagnosis& diagnosis);

}  // namespace csnake::soak
